import type { allWatches as source } from '../en/all-watches';
import type { Translation } from '../shape';

export const allWatches: Translation<typeof source> = {
  title: '所有用户的监听',
  about: '监听相同节点时开销只产生一次，但每行都显示完整开销。',
  path: '路径',
  owner: '所有者',
  everyone: '所有人',
  script: '{streams, plural, =0 {脚本，已断开} other {脚本，# 个连接}}',
  target: '发送到 {target}',
  znodes: '节点数',
  bytes: '数据大小',
  readsPerMinute: '每分钟读取次数',
  notCounted: '未统计：监听未运行、超出上限，或由记录器提供变更。',
  actions: '操作',
  none: '此集群没有监听',
  noneNext: '用户的监听和脚本的变更流会显示在这里。',
  endOf: '终止 {path} 的监听（{owner}）',
  end: '终止监听',
  endTitle: '终止 {path} 的监听？',
  endText: '所有者（{owner}）将不再收到此监听的变更，但可以重新添加。已记录的变更仍保留在历史中。',
  endScript: '脚本的连接会断开。如果不删除令牌，脚本重连后会重新开始监听。',
};
