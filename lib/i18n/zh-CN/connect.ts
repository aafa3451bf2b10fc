import type { connect as source } from '../en/connect';
import type { Translation } from '../shape';

export const connect: Translation<typeof source> = {
  title: '连接 ZooKeeper',
  own: '连接已有集群',
  another: '连接其他集群',
  exists: '这个地址已经添加过：<link></link>',
  local: {
    title: '发现本机正在运行 ZooKeeper{count, plural, =1 {} other { 集群}}',
    open: '打开数据树',
    roles: {
      leader: '{count, plural, other {#}} 台 Leader',
      follower: '{count, plural, other {#}} 台 Follower',
      observer: '{count, plural, other {#}} 台 Observer',
      standalone: '单机模式',
      readOnly: '只读模式',
    },
    znodes: '{count, plural, other {#}} 个节点',
    separator: '，',
    notServing: '本机的 ZooKeeper 暂未提供服务',
    notServingNext: '可能还在启动，或者集群不足多数派。请启动集群中的其他服务器。',
    check: '重新检测',
  },
  bundled: {
    title: '试用内置{kind, select, single {服务器} other {集群}}',
    isStopped: '内置{kind, select, single {服务器} other {集群}}已停止',
    keptData: '数据已保留。',
    whereToStart: '前往“添加集群”启动',
    onFreePorts: '启动后有 1 台 Leader、2 台 Follower 和 1 台 Observer，自动选用空闲端口。',
    onPorts:
      '{kind, select, single {单机模式} other {启动后有 1 台 Leader、2 台 Follower 和 1 台 Observer}}，地址为 <where></where>',
    start: '启动',
    starting: '正在启动…',
    running: '内置{kind, select, single {服务器} other {集群}}正在运行',
    open: '打开',
    stop: '停止',
    stopNamed: '停止内置{kind, select, single {服务器} other {集群}}',
    stopTitle: '停止内置{kind, select, single {服务器} other {集群}}？',
    stopText:
      '已连接的客户端会断开，数据保留。重启控制台后也不会自动启动，需要时可在“添加集群”页面再次启动。',
    stopped: '内置{kind, select, single {服务器} other {集群}}已停止',
    failures: {
      portTaken: '端口 {port} 已被其他程序占用，而内置集群的端口不能更改。请停止占用端口的程序后重试。',
      folderInUse: '另一台服务器（进程 {pid}）正在使用目录 {folder}。请先停止该进程再重试。',
    },
  },
};
