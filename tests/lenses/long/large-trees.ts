import { isUtf8 } from 'node:buffer';
import type { System } from '@/lib/api/applications/systems';
import type { Planted, Tree } from '../../support/lens-tree';
import { replicaOf, tableOf } from '../../support/lens-trees/clickhouse';
import { exampleTree } from '../../support/lens-trees/examples';
import { kafkaOf, topicOf } from '../../support/lens-trees/kafka';

const times = <T>(count: number, make: (index: number) => T): T[] =>
  Array.from({ length: count }, (_, index) => make(index));

/** The healthy tree of a system, with `count` copies of every znode whose path contains `name`. */
function copies(system: System, name: string, count: number): Tree {
  const tree = exampleTree(system, 'healthy');
  const named = Object.entries(tree).filter(([path]) => path.includes(name));
  if (named.length === 0) throw new Error(`No path of ${system} has ${name}`);
  const more = times(count - 1, (index) =>
    named.map(([path, { data, owner }]): [string, Planted] => {
      const renamed = (text: string): string => text.replaceAll(name, `${name}${index}`);
      const isJson = isUtf8(data) && data[0] === 0x7b;
      return [renamed(path), { owner, data: isJson ? renamed(Buffer.from(data).toString()) : data }];
    }),
  );
  return { ...tree, ...Object.fromEntries(more.flat()) };
}

const table = (root: string): Tree => tableOf(root, [replicaOf(root, 'r1'), replicaOf(root, 'r2')]);
const partitions = times(500, (id) => [(id % 3) + 1, ((id + 1) % 3) + 1]);

export const largeTrees: Readonly<Record<System, () => Tree>> = {
  clickhouse: () =>
    Object.assign({}, ...times(400, (index) => table(`/clickhouse/tables/01/t${index}`))) as Tree,
  kafka: () =>
    kafkaOf(
      [1, 2, 3],
      times(100, (index) => topicOf(`topic-${index}`, { partitions })),
    ),
  curator: () => copies('curator', 'search', 499),
  dubbo: () => copies('dubbo', 'Stock', 500),
  springcloud: () => copies('springcloud', 'search', 500),
  solr: () => copies('solr', 'orders', 500),
  hbase: () => copies('hbase', 'localhost', 500),
  hadoop: () => copies('hadoop', 'prod', 50),
  patroni: () => copies('patroni', 'batman', 200),
  pulsar: () => copies('pulsar', 'orders', 1_000),
  bookkeeper: () => copies('bookkeeper', ':3181', 499),
  nifi: () => copies('nifi', '7f3a1c52', 1_000),
  druid: () => copies('druid', 'data1', 498),
  flink: () => copies('flink', 'default', 200),
};
