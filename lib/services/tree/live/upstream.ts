import type { WatchMode, WatchTarget } from '@/lib/api/live';
import type { WatchEvent } from '@/lib/client/session-client';
import type { Stat } from '@/lib/protocol/data';

/** One znode that streams subscribe to, and how the console learns of its changes. */
export interface Upstream {
  readonly path: string;
  readonly wants: Record<WatchMode, number>;
  /** Its recursive watch replaces single watches below it, in addition to serving its own subscribers. */
  isCover: boolean;
  /** It has its own watch on the member, or one is being set. */
  hasOwnWatch: boolean;
  /** Null if it is not watched. `covered`: by an ancestor's recursive watch. `recorded`: by a recorder. */
  watchKind: 'persistent' | 'persistentRecursive' | 'oneTime' | 'covered' | 'recorded' | null;
  /** The modes that a recorder reports. */
  recorded: ReadonlySet<WatchMode>;
  reason: string | null;
  arming: Promise<void> | null;
  release: NodeJS.Timeout | null;
  /** The last Stat seen, to detect changes after a lost connection. Null if the znode does not exist. */
  stat: Stat | null | undefined;
  /** The Stat at which the one-time watches were last set. */
  armed: Stat | null | undefined;
  /** A one-time watch has fired and has not been set again yet. */
  fired: boolean;
  settingAgain: boolean;
}

export function newUpstream(path: string): Upstream {
  return {
    path,
    wants: { node: 0, subtree: 0 },
    isCover: false,
    hasOwnWatch: false,
    watchKind: null,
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

/** Returns the events that must have happened between two Stats of a znode. */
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
