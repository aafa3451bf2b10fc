import type { WatchMode, WatchTarget } from '@/lib/api/live';
import type { WatchEvent } from '@/lib/client/session-client';
import type { Stat } from '@/lib/protocol/data';

/** One znode that streams want to hear of, and how the console hears of it. */
export interface Upstream {
  readonly path: string;
  readonly wants: Record<WatchMode, number>;
  /** It stands for single watches below it, besides what is wanted of it. */
  isCover: boolean;
  /** A watch of its own is at the member, or about to be. */
  hasOwnWatch: boolean;
  /** Null where nobody tells of it. `covered`: a recursive watch further up does; `recorded`: a recorder does. */
  standing: 'persistent' | 'persistentRecursive' | 'oneTime' | 'covered' | 'recorded' | null;
  /** What a recorder tells of it. */
  recorded: ReadonlySet<WatchMode>;
  reason: string | null;
  arming: Promise<void> | null;
  release: NodeJS.Timeout | null;
  /** The Stat last seen, to recognise after a lost connection what changed meanwhile; null where there is no node. */
  stat: Stat | null | undefined;
  /** The Stat that one-time watches were last set at. */
  armed: Stat | null | undefined;
  /** A one-time watch fired and was not set again yet. */
  fired: boolean;
  settingAgain: boolean;
}

export function newUpstream(path: string): Upstream {
  return {
    path,
    wants: { node: 0, subtree: 0 },
    isCover: false,
    hasOwnWatch: false,
    standing: null,
    recorded: new Set(),
    reason: null,
    arming: null,
    release: null,
    stat: undefined,
    armed: undefined,
    fired: false,
    settingAgain: false,
  };
}

export function targetsOf({ path, wants }: Upstream): WatchTarget[] {
  return (['node', 'subtree'] as const).flatMap((mode) => (wants[mode] > 0 ? [{ path, mode }] : []));
}

/** What must have happened between two Stats of a znode. */
export function eventsBetween(path: string, before: Stat | null, now: Stat | null): WatchEvent[] {
  const created = now !== null && before?.czxid !== now.czxid;
  const event = (type: WatchEvent['type'], zxid: bigint | null): WatchEvent => ({ type, path, zxid });
  const deleted =
    before !== null && (now === null || created) ? [event('NodeDeleted', null)] : ([] as WatchEvent[]);
  if (now === null) return deleted;
  if (created) return [...deleted, event('NodeCreated', now.czxid)];
  return [
    ...(before!.mzxid === now.mzxid ? [] : [event('NodeDataChanged', now.mzxid)]),
    ...(before!.pzxid === now.pzxid ? [] : [event('NodeChildrenChanged', now.pzxid)]),
  ];
}

export function isNewer(left: Stat | null, right: Stat | null): boolean {
  if (left === null || right === null) return left !== right;
  return left.mzxid > right.mzxid || left.pzxid > right.pzxid || left.czxid > right.czxid;
}
