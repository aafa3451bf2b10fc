import type { whyUnchecked as source } from '../../en/server/why-unchecked';
import type { Translation } from '../../shape';

export const whyUnchecked: Translation<typeof source> = {
  notYet: '控制台还没有读到最新数据',
  notDiagnosed: '控制台目前无法监控此集群',
  overloaded: '控制台负载过高',
  replaced: '另一个控制台已接管',
  withheld: '控制台读不到所需的部分数据',
  metric: '服务器不再上报该指标',
  settings: '服务器没有返回配置信息',
  sessions: '控制台没有最新的会话列表',
  comparedData: '无法比对各服务器的数据',
  comparison: '对比无法执行，或有节点读不到',
  notJudged: '这项检查未能检查到 {path}',
  onlyCounted: '未通过这项检查的节点超过 {max, number} 个',
  hidden: '控制台无权读取 {path}',
  tooLong: '{path} 的子节点过多，无法列出',
  notListed: '控制台无法列出 {path} 的子节点',
};
