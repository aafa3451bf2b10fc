/** The systems that have a lens (lib/lenses). Each name is also a kind of problem. */
export const systems = [
  'clickhouse',
  'kafka',
  'curator',
  'dubbo',
  'springcloud',
  'solr',
  'hbase',
  'hadoop',
  'patroni',
  'pulsar',
  'bookkeeper',
  'nifi',
  'druid',
  'flink',
] as const;
export type System = (typeof systems)[number];

export const isSystem = (name: string): name is System => systems.some((system) => system === name);
