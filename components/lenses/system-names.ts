import type { System } from '@/lib/api/applications/systems';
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
export type SystemState = 'danger' | 'warn' | 'unread' | 'pending' | 'partial' | 'good';

/** Notes do not count as problems. A system without facts could not be read. */
export function systemStateOf({
  findings,
  facts,
  isPending,
  hasFailed,
  unread,
}: Pick<LensView, 'findings' | 'facts' | 'isPending' | 'hasFailed' | 'unread'>): SystemState {
  const [worst] = findings.map(({ tone }) => tone).sort((left, right) => ranks[left] - ranks[right]);
  if (worst !== undefined && worst !== 'note') return worst;
  if (facts.length === 0 || hasFailed) return 'unread';
  if (isPending) return 'pending';
  return unread.length > 0 ? 'partial' : 'good';
}

const states = { danger: 0, warn: 1, unread: 2, pending: 3, partial: 4, good: 5 } as const;
const worstFirst = (left: LensView, right: LensView): number =>
  states[systemStateOf(left)] - states[systemStateOf(right)];

/** Returns the worst state, and how many systems are in it. Both kinds of problem count together. */
export function summaryOf(lenses: readonly LensView[]) {
  const all = lenses
    .map(systemStateOf)
    .map((state) => (state === 'danger' || state === 'warn' ? 'wrong' : state));
  const state =
    (['wrong', 'unread', 'pending', 'partial'] as const).find((one) => all.includes(one)) ?? 'good';
  const count = all.filter((one) => one === state).length;
  const partly = lenses.filter(({ unread, hasFailed }) => hasFailed || unread.length > 0).length;
  return { state, counts: { count, total: all.length, partly } } as const;
}

/** The path of a ClickHouse table is often a UUID, so its name is shown too. */
export function systemLabelOf({ system, facts }: LensView): string {
  const table = facts.find(({ name }) => name === 'table');
  return table === undefined ? systemName(system) : `${systemName(system)} ${table.value}`;
}

/** The first sentence of a finding states the problem. The rest is advice. */
export const firstSentence = (text: string): string => /^.*?(?:。|\.(?= ))/.exec(text)?.[0] ?? text;

export const systemKeyOf = ({ system, root }: Pick<LensView, 'system' | 'root'>): string =>
  `${system} ${root}`;

/** Dubbo's other root, which has the instances of applications, is not a registry of interfaces. */
export const isRegistry = ({ system, facts }: LensView): boolean =>
  system === 'dubbo' && facts.some(({ name }) => name === 'interfaces');

/** Returns the registry with the most interfaces. A small one is usually for tests. */
export function mainRegistry(lenses: readonly LensView[]): LensView | undefined {
  const sizeOf = ({ facts }: LensView): number =>
    Number(facts.find(({ name }) => name === 'interfaces')!.value.replace(/\D/g, ''));
  return lenses.filter(isRegistry).sort((one, other) => sizeOf(other) - sizeOf(one))[0];
}

type Joinable = Pick<LensView, 'findings' | 'isPending' | 'hasFailed' | 'unread'>;

/** Both roots can report the outage of one application, or that a role covers only a part. The first root's finding stays. */
function distinctFindings([whole, ...parts]: readonly Joinable[]): LensView['findings'] {
  const keyOf = ({ target, text }: LensView['findings'][number]): string => target ?? text;
  const known = new Set(whole!.findings.map(keyOf));
  const others = new Map(parts.flatMap(({ findings }) => findings).map((one) => [keyOf(one), one]));
  return [...whole!.findings, ...[...others.values()].filter((one) => !known.has(keyOf(one)))];
}

/** Adds the findings and the gaps of a registry's instances to its own. */
export function withParts<System extends Joinable>(whole: System, parts: readonly System[]): System {
  const all = [whole, ...parts];
  return parts.length === 0
    ? whole
    : {
        ...whole,
        findings: distinctFindings(all).sort((one, other) => ranks[one.tone] - ranks[other.tone]),
        isPending: all.some(({ isPending }) => isPending),
        hasFailed: all.some(({ hasFailed }) => hasFailed),
        unread: all.flatMap(({ unread }) => unread),
      };
}

export const partsOf = ({ system, root }: LensView, all: readonly LensView[]): LensView[] =>
  system === 'dubbo' ? all.filter(({ partOf }) => partOf === root) : [];

/** Returns the systems as the pages list them: the worst first, and a Dubbo registry together with its instances. */
export const listedSystems = (all: readonly LensView[]): LensView[] =>
  all
    .filter(({ partOf }) => partOf === undefined)
    .map((one) => withParts(one, partsOf(one, all)))
    .sort(worstFirst);
