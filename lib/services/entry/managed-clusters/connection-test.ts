import 'server-only';
import { ApiError } from '@/lib/api/errors';
import type { ConnectionTestQuery, ConnectionTestResponse } from '@/lib/api/managed-clusters';
import { formatConnectionString, type Member, memberName } from '@/lib/base/connection-string';
import type { LocalizedText } from '@/lib/base/localized-text';
import { dialerOver } from '@/lib/client/dialer';
import type { ClusterSettings } from '@/lib/config/settings';
import { singleton } from '@/lib/config/singleton';
import { fingerprintOf } from '@/lib/connect/tunnel/known-hosts';
import { Tunnels } from '@/lib/connect/tunnel/tunnels';
import { localize } from '@/lib/i18n/localize';
import { currentAuditContext } from '@/lib/services/core/audit/context';
import { allowedDirectly, allowedThrough } from '@/lib/services/core/clusters/allowed-hosts';
import { tlsOf } from '@/lib/services/core/clusters/dialer';
import { requirePath } from '@/lib/services/core/clusters/views';
import { checkedRequest, type ClusterInput, noteAudit, withStoredSecrets } from './changes';
import { formClusterSettings } from './cluster-settings';
import { addressesOf } from '@/lib/services/core/clusters/addresses';
import { isHostAllowed } from './hosts';
import { type TestedMember, testMember } from './member-test';
import { mismatchesOf } from './mismatches';
import { otherMembersOf } from './other-members';
import { checkOtherMembers } from './other-members-test';
import type { TestContext } from './session-test';
import { clusterStore } from './store';

/** Tests a cluster from the form without saving it. It opens one short session on each member, and only reads. */

const testsMax = 4;
const concurrentMembers = 10;
/** No further member is begun after this time. */
const beginWithinMs = 15_000;

const runningTests = singleton('connectionTests', () => ({ count: 0 }));

async function testMembers(context: TestContext): Promise<TestedMember[]> {
  const until = performance.now() + beginWithinMs;
  const waiting = context.cluster.members.entries();
  const tested: TestedMember[] = [];
  const work = async (): Promise<void> => {
    for (const [index, member] of waiting)
      tested[index] = await testMember(context, member, performance.now() > until);
  };
  await Promise.all(Array.from({ length: concurrentMembers }, work));
  return tested;
}

/** Keeps the members whose hosts are allowed and resolve. A jump host resolves names itself. */
async function usable<Found extends Member>(
  { ssh }: ClusterSettings,
  found: readonly Found[],
): Promise<Found[]> {
  const isUsable = async ({ host }: Member) =>
    (await isHostAllowed(host, ssh === null)) && (ssh !== null || (await addressesOf(host)).length > 0);
  const results = await Promise.all(found.map(isUsable));
  return found.filter((_, index) => results[index]);
}

/** Names the members behind a shared address, if the console can use the addresses of all. */
async function sharedWarning(
  cluster: ClusterSettings,
  { member, config }: TestedMember,
): Promise<{ readonly text: LocalizedText; readonly namesMembers: boolean }> {
  // The address is not that of the member that issued the session.
  const anyone = { member, config: config && { ...config, serverId: '' } };
  const { found, count } = otherMembersOf({ ...cluster, members: [] }, [anyone]);
  const members = await usable(cluster, found);
  const address = memberName(member);
  const namesMembers = members.length > 1 && members.length === count;
  const text = namesMembers
    ? localize('connectionTest.mismatch.sharedBy', { address, members: members.map(memberName).join(',') })
    : localize('connectionTest.mismatch.shared', { address });
  return { text, namesMembers };
}

async function resultOf(context: TestContext, checksOthers: boolean): Promise<ConnectionTestResponse> {
  const { cluster } = context;
  const tested = await testMembers(context);
  const shared = await Promise.all(
    tested.filter(({ isShared }) => isShared).map((one) => sharedWarning(cluster, one)),
  );
  const warnings = shared.length > 0 ? shared.map(({ text }) => text) : mismatchesOf(tested);
  // Until the addresses belong together, it is unknown which ensemble is meant.
  const sources = warnings.length === 0 ? tested : [];
  const { found, count } = otherMembersOf(cluster, sources);
  const [others, checkedMembers] = await Promise.all([
    usable(cluster, found),
    checksOthers ? checkOtherMembers(context, sources) : [],
  ]);
  const key = tested.find(({ hostKey }) => hostKey !== null)?.hostKey ?? null;
  return {
    ok: tested.every(({ view }) => view.ok),
    members: tested.map(({ view }) => view),
    otherMembers: others.map(memberName),
    isPortGuessed: others.some(({ isPortGuessed }) => isPortGuessed),
    missingMembers: Math.max(0, count - others.length),
    checkedMembers,
    warnings,
    ...(tested.length === 1 && shared[0]?.namesMembers === false && { isOnlyAddress: true }),
    suggestedConnect:
      others.length === 0
        ? null
        : formatConnectionString({ ...cluster, members: [...cluster.members, ...others] }),
    hostKey:
      key === null
        ? null
        : { key, fingerprint: fingerprintOf(Buffer.from(key.split(' ').at(-1)!, 'base64')) },
  };
}

async function run(request: ClusterInput, query: ConnectionTestQuery): Promise<ConnectionTestResponse> {
  const { path } = query;
  if (path !== undefined) requirePath(path);
  const split = await checkedRequest(request, request.id ?? 'test');
  const stored = clusterStore().find(request.id);
  currentAuditContext().cluster = stored?.stored.entry.id ?? null;
  const cluster = formClusterSettings(withStoredSecrets(split, stored));
  const direct = allowedDirectly(cluster);
  const tunnels = cluster.ssh === null ? null : new Tunnels(cluster, direct);
  const transport = tunnels === null ? direct : allowedThrough(cluster, tunnels.transport);
  const dialer = dialerOver(transport, { tls: tlsOf(cluster) });
  try {
    const result = await resultOf({ cluster, dialer, path }, query.checkOthers === 'true');
    noteAudit({ ok: result.ok });
    return result;
  } finally {
    tunnels?.close();
  }
}

export async function testConnection(
  request: ClusterInput,
  query: ConnectionTestQuery,
): Promise<ConnectionTestResponse> {
  const running = runningTests();
  if (running.count >= testsMax)
    throw new ApiError(
      'TOO_MANY',
      `${testsMax} connection tests are already running; wait for one to finish.`,
    );
  running.count += 1;
  try {
    return await run(request, query);
  } finally {
    running.count -= 1;
  }
}
