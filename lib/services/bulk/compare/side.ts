import 'server-only';
import { ApiError } from '@/lib/api/errors';
import {
  comparedBytesMax,
  comparedNodesMax,
  type ComparedSide,
  type ComparisonView,
} from '@/lib/api/comparisons';
import type { ClusterSettings } from '@/lib/config/settings';
import type { Pairs, SideName, SideNode } from './pairs';

/** One side of a comparison, checked before anything is read, and where its znodes go. */

export type SideState = { -readonly [Key in keyof ComparisonView['left']]: ComparisonView['left'][Key] };

export interface Side {
  readonly state: SideState;
  /** Whose session it uses; null for a file. */
  readonly cluster: ClusterSettings | null;
  /** Whether whoever asked may see a znode there. */
  readonly sees: (path: string) => boolean;
  readonly read: (into: Reading) => Promise<void>;
  /** Reads two moments of one subtree together: the values of znodes that did not change are equal, and are not read. */
  readonly readWith?: (other: Side, into: Reading, otherInto: Reading) => Promise<void>;
}

/** Where the znodes of a side go. */
export class Reading {
  constructor(
    private readonly pairs: Pairs,
    readonly name: SideName,
    private readonly state: SideState,
    readonly cancelled: () => boolean,
  ) {}

  add(nodes: readonly SideNode[]): void {
    const { pairs, name, state } = this;
    pairs.add(name, nodes);
    state.read += nodes.length;
    if (state.read > comparedNodesMax) throw tooLarge(name, `${comparedNodesMax} znodes`);
    if (pairs.bytesOf(name) > comparedBytesMax) throw tooLarge(name, `${comparedBytesMax} bytes of values`);
  }

  /** Puts another znode in the place of one that was read, or none. */
  replace(path: string, node: SideNode | null): void {
    if (node === null) this.pairs.remove(this.name, path);
    else this.pairs.add(this.name, [node]);
  }
}

export function tooLarge(name: SideName, limit: string): ApiError {
  return new ApiError('TOO_MANY', `The ${name} side has more than ${limit}. Compare a smaller part of it.`);
}

export const newState = (side: ComparedSide): SideState => ({
  side,
  read: 0,
  expected: null,
  changed: 0,
  hasAcls: true,
  file: null,
});

/** A path below the root of a side, as its cluster has it. */
export const placeBelow = (root: string, path: string): string =>
  path === '/' ? root : root === '/' ? path : `${root}${path}`;

/** The other way round, for a path at or below the root. */
export const placeWithin = (root: string, path: string): string =>
  root === '/' ? path : path === root ? '/' : path.slice(root.length);

/** Whether both are one subtree at two moments. */
export function areMoments(left: ComparedSide, right: ComparedSide): boolean {
  if (left.kind !== 'tree' || right.kind !== 'tree' || left.at === right.at) return false;
  return left.cluster === right.cluster && left.path === right.path;
}
