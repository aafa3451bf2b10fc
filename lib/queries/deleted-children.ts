import { useContext, useEffect, useMemo, useRef, useState } from 'react';
import { isWithin, joinPath, nodeName, parentPath } from '@/lib/protocol/path';
import { OwnMovesContext, type OwnMove } from './own-moves';

/** Keeps deleted children in their lists for a moment, so that the user sees which rows are about to go. */

const lingerMs = 4_000;
/** Per list. More would bury the children of a busy queue. */
const lingeringMax = 20;
/** Longer lists are read in pages, so a missing name does not prove a deletion. */
const comparedMax = 20_000;

type Lists = ReadonlyMap<string, readonly string[]>;

export interface LingeringList {
  /** The children, with the deleted ones in their old places. */
  readonly names: readonly string[];
  /** For each deleted name, the number of the update that removed it. */
  readonly deleted: ReadonlyMap<string, number>;
}

/** Applies a new list of children. Deleted names stay if their update is later than `expired`. */
export function nextLingering(
  before: LingeringList,
  names: readonly string[],
  update: number,
  expired: number,
): LingeringList {
  const deleted = new Map<string, number>();
  if (Math.max(before.names.length, names.length) > comparedMax) return { names, deleted };
  const present = new Set(names);
  // Deleted names, by the nearest earlier name that still exists. No child has the empty name.
  const after = new Map<string, string[]>();
  let anchor = '';
  for (const name of before.names) {
    const since = before.deleted.get(name) ?? update;
    if (present.has(name)) anchor = name;
    else if (since > expired && deleted.size < lingeringMax) {
      deleted.set(name, since);
      after.set(anchor, [...(after.get(anchor) ?? []), name]);
    }
  }
  if (deleted.size === 0) return { names, deleted };
  return {
    names: [...(after.get('') ?? []), ...names.flatMap((name) => [name, ...(after.get(name) ?? [])])],
    deleted,
  };
}

/**
 * Hides the rows that this tab's moves leave behind,
 * so that a renamed child never has two rows and a moved one never looks deleted.
 */
export function withoutMoved(parent: string, list: LingeringList, moves: readonly OwnMove[]): LingeringList {
  const exists = (path: string): boolean =>
    parentPath(path) === parent && !list.deleted.has(nodeName(path)) && list.names.includes(nodeName(path));
  const isMoved = (path: string): boolean =>
    moves.some(
      ({ from, renamedTo }) =>
        // The second condition covers the undo of a rename, after which the new name is deleted and the old one exists again.
        isWithin(path, from) || (path === renamedTo && exists(from)),
    );
  const hidden = new Set([
    ...[...list.deleted.keys()].filter((name) => isMoved(joinPath(parent, name))),
    ...moves.flatMap(({ from, renamedTo, isRunning }) =>
      isRunning && renamedTo !== null && exists(renamedTo) ? [nodeName(from)] : [],
    ),
  ]);
  if (hidden.size === 0) return list;
  return {
    names: list.names.filter((name) => !hidden.has(name)),
    deleted: new Map([...list.deleted].filter(([name]) => !hidden.has(name))),
  };
}

interface State {
  readonly scope: unknown;
  readonly lists: Lists;
  readonly update: number;
  readonly expired: number;
  readonly shown: ReadonlyMap<string, LingeringList>;
}

function nextState(before: State, lists: Lists, expired: number): State {
  const update = before.update + 1;
  const shown = new Map<string, LingeringList>();
  for (const [path, names] of lists) {
    const old = before.shown.get(path) ?? { names, deleted: new Map() };
    shown.set(path, old.names === names ? old : nextLingering(old, names, update, expired));
  }
  return { scope: before.scope, lists, update, expired, shown };
}

const firstState = (scope: unknown, lists: Lists, update: number): State =>
  nextState({ scope, lists, update, expired: 0, shown: new Map() }, lists, 0);

/**
 * Returns the lists by parent path, with their recently deleted children. `lists` must be stable, and hold only
 * complete lists. Lists of different scopes, such as points in time, are not compared.
 */
export function useLingeringLists(scope: unknown, lists: Lists): ReadonlyMap<string, LingeringList> {
  const [stored, setState] = useState(() => firstState(scope, lists, 0));
  const state =
    stored.scope !== scope
      ? firstState(scope, lists, stored.update)
      : stored.lists !== lists
        ? nextState(stored, lists, stored.expired)
        : stored;
  if (state !== stored) setState(state);
  const newest = useMemo(
    () => Math.max(0, ...[...state.shown.values()].flatMap(({ deleted }) => [...deleted.values()])),
    [state.shown],
  );
  // Each deletion has its own timer, so that later ones do not keep earlier rows.
  const timers = useRef(new Set<ReturnType<typeof setTimeout>>());
  useEffect(() => {
    if (newest === 0) return;
    const timer = setTimeout(() => {
      timers.current.delete(timer);
      setState((now) => nextState(now, now.lists, Math.max(now.expired, newest)));
    }, lingerMs);
    timers.current.add(timer);
  }, [newest]);
  useEffect(() => {
    const running = timers.current;
    return () => running.forEach(clearTimeout);
  }, []);
  const moves = useContext(OwnMovesContext);
  return useMemo(
    () => new Map([...state.shown].map(([path, list]) => [path, withoutMoved(path, list, moves)])),
    [state.shown, moves],
  );
}
