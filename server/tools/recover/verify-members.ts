import { memberName, type Member } from '@/lib/base/connection-string';
import { formatList } from '@/lib/base/format';
import { replyKind } from '@/lib/services/core/command-output/refusals';
import { parseSrvr } from '@/lib/services/core/command-output/state';
import { askFourLetterWord } from '../ask';

/** Checks members by their four-letter words. Only `srvr` is needed, which every release allows by default. */

const timeoutMs = 5_000;

export type Keys = Parameters<typeof askFourLetterWord>[4];

export interface MemberStatus {
  readonly member: string;
  readonly serves: boolean;
  /** Why it does not serve. */
  readonly reason: string | null;
  readonly mode: string | null;
  readonly zxid: string | null;
  readonly znodes: number | null;
}

const ask = ({ host, port }: Member, word: string, keys: Keys): Promise<string> =>
  askFourLetterWord(host, port, word, timeoutMs, keys);

export async function statusOf(member: Member, keys: Keys): Promise<MemberStatus> {
  const down = { member: memberName(member), serves: false, mode: null, zxid: null, znodes: null };
  let text: string;
  try {
    text = await ask(member, 'srvr', keys);
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    return { ...down, reason: code === 'ECONNREFUSED' ? 'it refuses connections' : message || String(code) };
  }
  if (replyKind(text) === 'notServing')
    return { ...down, reason: 'it is running, but has not joined a quorum' };
  if (replyKind(text) === 'refused') return { ...down, serves: true, reason: null };
  const { mode, zxid, nodeCount: znodes, readOnly } = parseSrvr(text);
  if (mode === null)
    return {
      ...down,
      reason: 'it does not answer srvr. Check the port, or pass --client-configuration for TLS',
    };
  const reason = readOnly || mode === 'read-only' ? 'it is read-only, because it has no quorum' : null;
  return { member: down.member, serves: reason === null, reason, mode, zxid, znodes };
}

export const namesOf = (members: readonly MemberStatus[]): string =>
  formatList(
    members.map(({ member }) => member),
    'en',
  );

export function roleProblems(serving: readonly MemberStatus[]): string[] {
  const withMode = (mode: string): MemberStatus[] => serving.filter((one) => one.mode === mode);
  const leaders = withMode('leader');
  const standalone = withMode('standalone');
  const suffix = 'so the members are not one ensemble.';
  return [
    ...(leaders.length > 1 ? [`There are several leaders (${namesOf(leaders)}), ${suffix}`] : []),
    ...(standalone.length > 0 && serving.length > 1
      ? [`Standalone mode is used by ${namesOf(standalone)}, ${suffix} Check the server.N lines in zoo.cfg.`]
      : []),
  ];
}

/** Counts include hidden znodes. A count belongs to a zxid only if a second reading has the same two numbers. */
export async function countProblems(members: readonly Member[], keys: Keys): Promise<string[]> {
  const readAll = (): Promise<MemberStatus[]> => Promise.all(members.map((one) => statusOf(one, keys)));
  const before = await readAll();
  const after = await readAll();
  const steady = after.filter(
    ({ zxid, znodes }, at) => zxid !== null && zxid === before[at]!.zxid && znodes === before[at]!.znodes,
  );
  return [...Map.groupBy(steady, ({ zxid }) => zxid)].flatMap(([zxid, same]) => {
    if (new Set(same.map(({ znodes }) => znodes)).size === 1) return [];
    const each = same.map(({ member, znodes }) => `${member} has ${znodes}`).join(', ');
    return `The members have different numbers of znodes at ${zxid}: ${each}.`;
  });
}

export interface DigestCheck {
  readonly zxid: string;
  readonly isSame: boolean;
}

/** From 3.6, `hash` lists the digest of the whole tree after every 128th transaction. Null if none is common to all. */
export async function compareDigests(members: readonly Member[], keys: Keys): Promise<DigestCheck | null> {
  const lists = await Promise.all(
    members.map(async (member) => {
      const text = await ask(member, 'hash', keys).catch(() => '');
      const lines = [...text.matchAll(/^(?:0x)?([0-9a-f]{1,16}): ?(\S+)/gm)];
      return new Map(lines.map(([, zxid, digest]) => [`0x${zxid}`, digest]));
    }),
  );
  const zxid = [...lists[0]!.keys()].findLast((one) => lists.every((list) => list.has(one)));
  return zxid === undefined
    ? null
    : { zxid, isSame: new Set(lists.map((list) => list.get(zxid))).size === 1 };
}
