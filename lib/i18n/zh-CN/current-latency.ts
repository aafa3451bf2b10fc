import type { currentLatency as source } from '../en/current-latency';
import type { Translation } from '../shape';

export const currentLatency: Translation<typeof source> = {
  columns: { read: '读延迟', write: '写延迟' },
  kinds: { read: '读', write: '写', sync: 'sync' },
  millis: '{value} ms',
  syncMark: '（sync）',
  full: {
    member:
      '服务器统计的平均耗时：{time} 之前的 {period}内，共 {count, number} 次{kind, select, read {读} other {写}}请求。',
    probe:
      '控制台在 {time} 的{kind, select, read {读} write {写} other { sync }}探测耗时，不含网络往返时间。',
    pending:
      '实际耗时不低于此值：截至 {time}，控制台的{kind, select, read {读} write {写} other { sync }}探测仍未收到响应。',
  },
  point: {
    member: '图中 {time} 的数据点：服务器统计的{kind, select, read {读} other {写}}请求平均耗时。',
    probe:
      '图中 {time} 的数据点：控制台的{kind, select, read {读} write {写} other { sync }}探测耗时，不含网络往返时间。',
  },
  unknown: { title: '写延迟未知', short: '未知' },
  unmeasured: {
    notServing: '未测量：当前没有对外提供服务。',
    probeOff: '未测量：延迟探测已关闭，服务器也没有上报这类请求。',
    probeFails: '未测量：延迟探测没有可用的会话，原因见服务器详情页。',
    noWrites:
      '最近没有测到写请求。不开启写探测时，需要 ZooKeeper 3.6 及以上版本、开放 mntr，且有客户端在写入。',
    notRecently: '最近几次采样没有测到。',
  },
  trend: '最近 15 分钟的延迟（{kind}）',
  advice: {
    form: '如需测量写延迟，请在<link>集群设置</link>中开启写探测。',
    file: '如需测量写延迟，请在配置文件中为此集群设置 <code>writeProbe: true</code>{probes, select, off { 和 <code>latencyProbe: true</code>} other {}}。',
    environment:
      '如需测量写延迟，请在启动控制台时设置 <code>ZOODECK_WRITE_PROBE=1</code>{probes, select, off { 和 <code>ZOODECK_LATENCY_PROBE=1</code>} other {}}。',
    ask: '如需测量写延迟，请联系管理员为此集群开启写探测。',
    cost: '每次写探测会在事务日志中追加一条很小的事务，不会修改任何节点。',
    readOnly:
      '控制台不会向只读集群发送写请求。ZooKeeper 3.6 起，服务器会通过 mntr 或 AdminServer 上报客户端的写延迟。',
  },
  member: {
    title: '延迟明细',
    noWrite: '未测量：服务器没有上报写请求，写探测也未开启。',
    probeFault: '延迟探测没有可用的会话：',
    network: '网络往返时间',
    networkHint: '控制台到这台服务器的往返时间，已从探测耗时中扣除。',
    sinceStart: '启动以来（平均 / 最大）',
    sinceStartHint: '由服务器上报，涵盖启动或重置统计以来的所有请求。',
  },
};
