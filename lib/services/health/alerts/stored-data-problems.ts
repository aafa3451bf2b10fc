import 'server-only';
import type { Problem, ProblemOf } from '@/lib/api/problems';
import { shortened } from '@/lib/api/errors';
import { reloader } from '@/lib/config/reloader';
import { storedClusterState } from '@/lib/services/core/clusters/stored-cluster-state';
import { metricsAreDurable } from '@/lib/services/core/databases/database';
import { journalAccess, journalIsDurable } from '@/lib/services/core/databases/journal-database';
import { trackedPeriods } from '../periods/tracked-periods';
import { damagedDatabases } from '../tasks/database-checks';
import { noCluster } from './notices';

/** The console's problems with stored data that it cannot use. */

const common = { member: null, value: 1, against: null, isCertain: true } as const;
const namedMax = 10;
const filesNamedMax = 3;
const secretsTarget = 'secrets';

/** A partial database is caused by a full disk, which is the problem then. */
function databasesInMemory(): string[] {
  return [
    ...(journalIsDurable() || journalAccess() === 'partial' ? [] : ['changes.db']),
    ...(metricsAreDurable() ? [] : ['metrics.db']),
  ];
}

export function databaseProblems(): ProblemOf<'databaseDamaged'>[] {
  const inMemory = databasesInMemory();
  const damaged = damagedDatabases().filter(({ name, how }) => how !== 'missing' || !inMemory.includes(name));
  const unopened = inMemory
    .filter((name) => !damaged.some((one) => one.name === name))
    .map((name) => ({ name, how: 'unopened', since: trackedPeriods(noCluster).startedAt }));
  return [...damaged, ...unopened].map(({ name, how, since }) => ({
    ...common,
    kind: 'databaseDamaged',
    // The others have the users, the schedules and the data for undo.
    tone: name === 'metrics.db' ? 'warn' : 'danger',
    target: name,
    since,
    words: { target: name, how, what: name.replace('.db', '') },
  }));
}

const storedFileProblems = (): ProblemOf<'clusterFileLost'>[] =>
  storedClusterState().lostFiles.map(({ name, since }) => ({
    ...common,
    kind: 'clusterFileLost',
    tone: 'warn',
    target: name,
    since,
    words: { target: name, what: name === 'clusters.key' ? 'key' : 'list' },
  }));

/** A volume may take hundreds of secret files with it, so they are one problem. */
function secretFileProblems(): ProblemOf<'clusterFileLost'>[] {
  const { missingSecrets = [] } = reloader().status;
  if (missingSecrets.length === 0) return [];
  const named = missingSecrets.slice(0, filesNamedMax).map(({ file }) => shortened(file, 300));
  const files = [...named, ...(missingSecrets.length > filesNamedMax ? ['…'] : [])].join(', ');
  return [
    {
      ...common,
      kind: 'clusterFileLost',
      tone: 'warn',
      target: secretsTarget,
      since: Math.min(...missingSecrets.map(({ since }) => since)),
      value: missingSecrets.length,
      words: { target: files, what: missingSecrets.length > 1 ? 'secrets' : 'secret' },
    },
  ];
}

export const clusterFileProblems = (): ProblemOf<'clusterFileLost'>[] => [
  ...storedFileProblems(),
  ...secretFileProblems(),
];

/** The names of secret files may reveal clusters that a user cannot see. */
export const withoutSecretFileNames = (problem: Problem): Problem =>
  problem.target === secretsTarget
    ? { ...problem, value: 1, words: { target: secretsTarget, what: 'unnamed' } }
    : problem;

/** Returns the problem with only the accepted clusters, or null if it has none of them. */
export function disabledAmong<One extends Problem>(
  problem: One,
  accepts: (cluster: string) => boolean,
): One | null {
  const sources = (problem.sources ?? []).filter(({ cluster }) => accepts(cluster));
  if (sources.length === 0) return null;
  const ids = sources.map(({ cluster }) => cluster);
  const clusters = [...ids.slice(0, namedMax), ...(ids.length > namedMax ? ['…'] : [])].join(', ');
  const words = { ...problem.words, clusters, several: ids.length > 1 ? 'yes' : 'no' };
  return { ...problem, value: ids.length, sources, words };
}

/** A lost key disables hundreds of clusters at once, so each reason is one problem. */
export function disabledClusterProblems(): ProblemOf<'clustersDisabled'>[] {
  return [...Map.groupBy(storedClusterState().disabled, ({ reason }) => reason)].flatMap(
    ([reason, disabled]) => {
      const problem: ProblemOf<'clustersDisabled'> = {
        ...common,
        kind: 'clustersDisabled',
        tone: 'danger',
        target: reason,
        since: Math.min(...disabled.map(({ since }) => since)),
        words: { why: reason },
        sources: disabled.map(({ id }) => ({ cluster: id, path: '/' })),
      };
      return disabledAmong(problem, () => true) ?? [];
    },
  );
}
