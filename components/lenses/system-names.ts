import type { System } from '@/lib/base/systems';
import type { LensView } from '@/lib/api/lenses';

/** The official spellings. */
const names: Readonly<Record<System, string>> = {
  clickhouse: 'ClickHouse',
  kafka: 'Kafka',
  curator: 'Curator',
  dubbo: 'Dubbo',
  springcloud: 'Spring Cloud',
  solr: 'Solr',
  hbase: 'HBase',
  hadoop: 'Hadoop',
  patroni: 'Patroni',
  pulsar: 'Pulsar',
  bookkeeper: 'BookKeeper',
  nifi: 'NiFi',
  druid: 'Druid',
  flink: 'Flink',
};
export const systemNames = Object.values(names);
export const systemName = (system: string): string => names[system as System] ?? system;

const ranks = { danger: 0, warn: 1, note: 2 } as const;
export type SystemState = 'danger' | 'warn' | 'unread' | 'good';

/** Notes do not count as problems. A system without facts could not be read. */
export function systemStateOf({ findings, facts }: LensView): SystemState {
  if (facts.length === 0) return 'unread';
  const [worst] = findings.map(({ tone }) => tone).sort((left, right) => ranks[left] - ranks[right]);
  return worst === undefined || worst === 'note' ? 'good' : worst;
}

const states = { danger: 0, warn: 1, unread: 2, good: 3 } as const;
export const worstFirst = (left: LensView, right: LensView): number =>
  states[systemStateOf(left)] - states[systemStateOf(right)];

/** The path of a ClickHouse table is often a UUID, so its name is shown too. */
export function systemLabelOf({ system, facts }: LensView): string {
  const table = facts.find(({ name }) => name === 'table');
  return table === undefined ? systemName(system) : `${systemName(system)} ${table.value}`;
}

/** The first sentence of a finding states the problem. The rest is advice. */
export const firstSentence = (text: string): string => /^.*?(?:。|\.(?= ))/.exec(text)?.[0] ?? text;

export const systemKeyOf = ({ system, root }: Pick<LensView, 'system' | 'root'>): string =>
  `${system} ${root}`;
