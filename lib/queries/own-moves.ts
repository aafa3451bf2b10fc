import { createContext } from 'react';
import { isWithin, joinPath, nodeName, parentPath } from '@/lib/protocol/path';
import type { LingeringList } from './deleted-children';

/** ZooKeeper moves a znode by creating a copy and deleting it. A list must not show that as a deletion. */

/** A move or a rename that this tab has started. */
export interface OwnMove {
  readonly from: string;
  /** The new path of a rename. Null for a move to another parent. */
  readonly renamedTo: string | null;
  readonly isRunning: boolean;
}

export const OwnMovesContext = createContext<readonly OwnMove[]>([]);

/** Returns a list in which a renamed child has one row at all times, and a moved one leaves without a trace. */
export function withoutMoved(parent: string, list: LingeringList, moves: readonly OwnMove[]): LingeringList {
  const exists = (path: string): boolean =>
    parentPath(path) === parent && !list.deleted.has(nodeName(path)) && list.names.includes(nodeName(path));
  const isMoved = (path: string): boolean =>
    moves.some(
      ({ from, renamedTo }) =>
        // The second case is the undo of a rename.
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

/** Whether a znode that is missing has only just moved. */
export const isMoving = (moves: readonly OwnMove[], path: string): boolean =>
  moves.some(({ from, isRunning }) => isRunning && isWithin(path, from));
