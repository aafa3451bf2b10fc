import type { DriftGroup, DriftRow } from '@/lib/api/members';
import type { MemberFacts } from './member-facts';

/** Compares the members' settings, and marks differences in those that must be equal across an ensemble. */

/** Settings that normally differ between members: addresses, folders and current sizes. */
const own = new Set([
  'clientPort',
  'secureClientPort',
  'clientPortAddress',
  'clientAddress',
  'dataDir',
  'dataLogDir',
  'dataDirSize',
  'dataLogSize',
  'serverId',
  'electionPort',
  'quorumPort',
  'peerType',
  'quorumAddress',
  'electionAddress',
  'host.name',
  'admin.serverPort',
  'admin.serverAddress',
  'metricsProvider.httpPort',
  'metricsProvider.httpHost',
  'dynamicConfigFile',
  'zookeeper.admin.serverPort',
  'zookeeper.log.dir',
  'zookeeper.log.file',
]);

const runtime = /^(java|os|user)\./;

function groupOf(name: string): DriftGroup {
  if (name === 'version') return 'version';
  if (own.has(name)) return 'own';
  return runtime.test(name) ? 'runtime' : 'config';
}

/** Sorts servers by number, followed by groups, weights and the version. */
function byMembershipKey(left: string, right: string): number {
  const rank = (key: string) => ['server', 'group', 'weight', 'version'].indexOf(key.split('.')[0] ?? '');
  const number = (key: string) => Number(key.split('.')[1] ?? 0);
  return rank(left) - rank(right) || number(left) - number(right);
}

function rowOf(group: DriftGroup, name: string, values: (string | null)[]): DriftRow {
  const reported = values.filter((value) => value !== null);
  return { group, name, values, differs: group !== 'own' && new Set(reported).size > 1 };
}

export interface MemberConfiguration {
  readonly version: string | null;
  readonly facts: MemberFacts | null;
}

/**
 * Returns one row per setting, with each member's value in the given order, or null if it is not reported. Differing
 * rows come first in their group. A missing server line counts as a difference; a missing setting does not.
 */
export function driftRows(members: readonly MemberConfiguration[]): DriftRow[] {
  const names = new Set(members.flatMap(({ facts }) => [...(facts?.settings.keys() ?? [])]));
  const settings = [...names].sort().map((name) =>
    rowOf(
      groupOf(name),
      name,
      members.map(({ facts }) => facts?.settings.get(name) ?? null),
    ),
  );
  const order: readonly DriftGroup[] = ['version', 'config', 'servers', 'runtime', 'own'];
  const version = rowOf(
    'version',
    'version',
    members.map((member) => member.version),
  );
  return [version, ...settings, ...serverRows(members)].sort(
    (left, right) =>
      order.indexOf(left.group) - order.indexOf(right.group) || Number(right.differs) - Number(left.differs),
  );
}

function serverRows(members: readonly MemberConfiguration[]): DriftRow[] {
  const keys = new Set(members.flatMap(({ facts }) => [...(facts?.membership.keys() ?? [])]));
  return [...keys].sort(byMembershipKey).map((key) => {
    const values = members.map(({ facts }) => {
      if (facts === null || facts.membership.size === 0) return null;
      // AdminServer's voting_view, which has no version, omits observers. A line that it lacks is unknown, not absent.
      return facts.membership.get(key) ?? (facts.membership.has('version') ? '' : null);
    });
    return rowOf('servers', key, values);
  });
}
