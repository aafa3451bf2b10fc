import type { currentLatency as source } from '../en/current-latency';
import type { Translation } from '../shape';

export const currentLatency: Translation<typeof source> = {
  columns: { read: '读延迟', write: '写延迟' },
  kinds: { read: '读', write: '写', sync: 'sync' },
  millis: '{value} ms',
  syncMark: '(sync)',
  full: {
    member:
      '截至 {time} 的 {period}内，该成员统计的 {count, number} 次{kind, select, read {读} other {写}}请求的平均值。',
    probe: '控制台在 {time} 的{kind, select, read {读} write {写} other { sync }}探测，不含网络往返时间。',
    pending:
      '此为下限：截至 {time}，控制台的{kind, select, read {读} write {写} other { sync }}探测尚未收到响应。',
  },
  syncInstead: '未测量到写请求。sync 不写入磁盘，因此即使写请求很慢，它也可能很快。',
  unmeasured: {
    notServing: '未测量：当前未处理任何请求。',
    probeOff: '未测量：延迟探测已关闭，且成员未上报此类请求。',
    probeFails: '未测量：延迟探测没有会话。原因见成员页面。',
    notRecently: '最近几次采样中未测量。',
  },
  trend: '最近 15 分钟的延迟（{kind}）',
  advice: {
    open: '测量写延迟',
    form: '要测量写延迟，请在<link>集群设置</link>中开启写探测。',
    file: '要测量写延迟，请在配置文件中为该集群设置 <code>writeProbe: true</code>{probes, select, off { 和 <code>latencyProbe: true</code>} other {}}。',
    environment:
      '要测量写延迟，请在启动控制台时设置 <code>ZOODECK_WRITE_PROBE=1</code>{probes, select, off { 和 <code>ZOODECK_LATENCY_PROBE=1</code>} other {}}。',
    ask: '要测量写延迟，请联系管理员为该集群开启写探测。',
    cost: '每次写探测会向事务日志追加一条小事务，不会更改任何节点。',
    readOnly:
      '控制台从不向只读集群发送写请求。从 ZooKeeper 3.6 起，成员会通过 mntr 或 AdminServer 上报其客户端的写延迟。',
  },
  member: {
    title: '延迟详情',
    noWrite: '未测量：该成员未上报写请求，且写探测未开启。',
    probeFault: '延迟探测没有会话：',
    network: '网络往返时间',
    networkHint: '控制台与该成员之间的往返时间。探测耗时已将其扣除。',
    sinceStart: '启动以来（平均 / 最大）',
    sinceStartHint: '该成员上报的、自启动或统计重置以来的全部请求。',
  },
};
