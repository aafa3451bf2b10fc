import { providerHosts, providerPath, serviceOf, springConfig } from '../e2e/everyday-data';
import { below, type Tree } from './lens-tree';
import { kafkaOf, topicOf } from './lens-trees/kafka';

const numbered = (name: string, count: number): string[] =>
  Array.from({ length: count }, (_, index) => `${name}${index}`);

const dubboService = (name: string): Tree =>
  Object.fromEntries([
    ...providerHosts.map((host) => [providerPath(name, host), { owner: 1n, data: host }]),
    ...['configurators', 'consumers', 'routers'].map((list) => [`/dubbo/${serviceOf(name)}/${list}`, '']),
  ]) as Tree;

/** A company's Dubbo, Kafka and Spring data. Each unit of `size` has about 200 znodes. */
export function companyTree(size: number): Tree {
  const partitions = Array.from({ length: 6 }, () => [1, 2, 3]);
  const topics = numbered('topic', size * 2).map((name) => topicOf(name, { partitions }));
  return Object.assign(
    { '/app/state': '0' },
    ...numbered('Order', size * 6).map(dubboService),
    below('/kafka', kafkaOf([1, 2, 3], topics)),
    springConfig('/config', numbered('service', size * 12)),
  ) as Tree;
}
