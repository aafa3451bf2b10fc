import 'server-only';
import type { CheckedMember } from '@/lib/api/managed-clusters';
import { type Member, memberName, membersMax } from '@/lib/base/connection-string';
import { addressesOf } from '@/lib/services/core/clusters/addresses';
import { parseSrvr } from '@/lib/services/core/command-output/state';
import { WordError } from '@/lib/services/core/four-letter/send';
import { sendVerifiedWord } from '@/lib/services/core/four-letter/verified';
import {
  areDisjoint,
  type EnsembleConfig,
  parseEnsembleConfig,
} from '@/lib/services/core/probes/membership/ensemble-config';
import { isHostAllowed } from './hosts';
import type { TestedMember } from './member-test';
import { type MemberAddress, type UnlistedServer, unlistedServersOf } from './other-members';
import { type TestContext, testSession } from './session-test';

/**
 * Finds out who answers at the addresses of the members that the user has not named. A member or a guess chose these
 * addresses, so they get `srvr` and a session without credentials, and nothing else.
 */

const checkedMax = 16;
const srvrOptions = { timeoutMs: 2_000, bytesMax: 16_384 };

async function stateAt(
  { cluster, dialer }: TestContext,
  config: EnsembleConfig,
  id: string,
  member: Member,
): Promise<CheckedMember['state']> {
  const isDirect = cluster.ssh === null;
  if (!(await isHostAllowed(member.host, isDirect))) return 'notAllowed';
  if (isDirect && (await addressesOf(member.host)).length === 0) return 'unresolved';
  try {
    const { mode } = parseSrvr((await sendVerifiedWord(member, 'srvr', { ...srvrOptions, dialer })).text);
    if (mode === null) return 'unconfirmed';
    if (mode === 'standalone') return 'foreign';
  } catch (error) {
    if (!(error instanceof WordError)) throw error;
    return error.kind === 'foreign' ? 'foreign' : 'noAnswer';
  }
  const anonymous = { ...cluster, chroot: '', credentials: [], sasl: null };
  const own = (await testSession({ cluster: anonymous, dialer }, member)).config;
  const lines = parseEnsembleConfig(own?.text ?? '');
  if (lines === null) return 'unconfirmed';
  // A session id has room for only one byte of the member's id.
  const hasId = own!.serverId === String(BigInt.asUintN(8, BigInt(id)));
  return hasId && !areDisjoint(config, lines) ? 'confirmed' : 'foreign';
}

async function checkServer(
  context: TestContext,
  config: EnsembleConfig,
  { id, address, neighbour }: UnlistedServer,
): Promise<CheckedMember> {
  const check = async (at: MemberAddress): Promise<CheckedMember> => ({
    id,
    member: memberName(at),
    isGuessed: at.isPortGuessed,
    state: await stateAt(context, config, id, at),
  });
  const listed = address && (await check(address));
  if (listed?.state === 'confirmed' || listed?.state === 'unconfirmed') return listed;
  const guessed = neighbour && (await check(neighbour));
  if (guessed?.state === 'confirmed') return guessed;
  return listed ?? guessed ?? { id, member: null, isGuessed: false, state: 'unknown' };
}

export async function checkOtherMembers(
  context: TestContext,
  tested: readonly TestedMember[],
): Promise<CheckedMember[]> {
  const { members, tls } = context.cluster;
  const unlisted = unlistedServersOf(tls !== null, tested);
  if (unlisted === null) return [];
  const taken = new Set(members.map(memberName));
  /** Keeps an address for the first server that has it, so that any choice is a valid connection string. */
  const claim = (address: MemberAddress | null): MemberAddress | null => {
    if (address === null || taken.has(memberName(address))) return null;
    taken.add(memberName(address));
    return address;
  };
  const servers = unlisted.servers
    .toSorted((one, other) => Number(one.id) - Number(other.id))
    .slice(0, membersMax - members.length)
    .map(({ id, address, neighbour }, index) =>
      index < checkedMax
        ? { id, address: claim(address), neighbour: claim(neighbour) }
        : { id, address: null, neighbour: null },
    );
  const checked = await Promise.all(servers.map((server) => checkServer(context, unlisted.config, server)));
  // An address that failed the test may be any of those that do not answer.
  return unlisted.unidentified === 0 ? checked : checked.filter(({ state }) => state === 'confirmed');
}
