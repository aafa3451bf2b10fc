import { createContext } from 'react';
import { isWithin } from '@/lib/protocol/path';

/** ZooKeeper moves a znode by creating a copy and deleting it. A list must not show that as a deletion. */

/** A move or a rename that this tab has started. */
export interface OwnMove {
  readonly from: string;
  /** The new path of a rename. Null for a move to another parent. */
  readonly renamedTo: string | null;
  readonly isRunning: boolean;
}

export const OwnMovesContext = createContext<readonly OwnMove[]>([]);

/** Whether a znode that is missing has only just moved. */
export const isMoving = (moves: readonly OwnMove[], path: string): boolean =>
  moves.some(({ from, isRunning }) => isRunning && isWithin(path, from));
