import { zxidNone } from '@/lib/protocol/zxid';
import type { Notification } from '@/server/election/notification';
import type { QuorumConfig, ServerId } from '@/server/quorum/contract';
import { findVoterLists, nameServers } from '@/server/quorum/voter-lists';

/**
 * `db.initializeWhenAllEmpty`: decides whether a member with an empty folder may begin with an empty tree, and so get a
 * vote. It uses the election messages, which have the members' TLS and SASL. Silence never counts as "empty", so the
 * setting is harmless at every later start. The server decides this, because hooks and init containers run again, and
 * cannot distinguish a new ensemble from a damaged one. Pure.
 */

export interface FirstStartVerdict {
  readonly mayInitialize: boolean;
  /** For the log. */
  readonly sentence: string;
}

/** A member that has just initialized votes with zxid 0 and epoch 0. A damaged one has no zxid, but has an epoch. */
const isEmpty = ({ zxid, peerEpoch }: Notification): boolean => zxid <= 0n && peerEpoch <= 0n;

/** `heard` has the last message of each member. Returns null if there is a leader, or if the others can elect one. */
export function judgeFirstStart(
  self: ServerId,
  config: QuorumConfig,
  heard: ReadonlyMap<ServerId, Notification>,
): FirstStartVerdict | null {
  if (!config.voters.has(self)) return null;
  const others = [...config.voters].filter((id) => id !== self);
  const answers = others.flatMap((id) => heard.get(id) ?? []);
  if (answers.some(({ state }) => state !== 'LOOKING')) return null;
  const silent = others.filter((id) => !heard.has(id));
  const empty = others.filter((id) => heard.has(id) && isEmpty(heard.get(id)!));
  const withData = others.filter((id) => !silent.includes(id) && !empty.includes(id));
  if (empty.length === others.length)
    return { mayInitialize: true, sentence: 'No voter has data, so this is a new ensemble.' };
  if (withData.length === 0)
    return {
      mayInitialize: false,
      sentence: `This member has no data. It starts a new ensemble only after every voter has reported that it has none either. Waiting for ${nameServers(silent)}. If this ensemble had data, do not delete more volumes: see docs/operate/recovery.md.`,
    };
  // With safeResizeEnabled, the others count a member that is being added, although it has no vote.
  const lists = withData.map((id) => findVoterLists(heard.get(id)!.config) ?? []);
  if (lists.some(([first]) => first?.includes(self) === false)) return null;
  const wasLarger = lists.flat().some((list) => list.length > 2);
  // Of two voters, each has every committed write, and neither can be elected without the other.
  if (
    others.length === 1 &&
    !wasLarger &&
    answers[0]!.zxid !== zxidNone &&
    !config.hasQuorum(new Set([self]))
  )
    return { mayInitialize: true, sentence: `The only other voter, ${nameServers(others)}, has the data.` };
  if (config.hasQuorum(new Set([...withData, ...silent]))) return null;
  return {
    mayInitialize: false,
    sentence: `No leader can be elected: there is no data on ${nameServers([self, ...empty])}. Keep the volume of ${nameServers(withData)}. Stop all members, run "zkData recover inspect" on that volume, and follow docs/operate/recovery.md.`,
  };
}
