import 'server-only';
import { ApiError } from '@/lib/api/errors';
import {
  comparedBytesMax,
  comparedNodesMax,
  type ComparedSide,
  type ComparisonView,
} from '@/lib/api/comparisons';
import type { ClusterSettings } from '@/lib/config/settings';
import type { ComparisonStore, SideName, SideNode } from './pairs';

/** One side of a comparison, which is validated before anything is read. */

export type SideState = { -readonly [Key in keyof ComparisonView['left']]: ComparisonView['left'][Key] };

export interface Side {
  readonly state: SideState;
  /** The cluster whose session it uses, or null for a file. */
  readonly cluster: ClusterSettings | null;
  /** Whether the requester may see a znode on this side. */
  readonly sees: (path: string) => boolean;
  readonly read: (into: SideWriter) => Promise<void>;
  /** Reads one subtree at two points in time. The values of unchanged znodes are equal, so they are not read. */
  readonly readWith?: (other: Side, into: SideWriter, otherInto: SideWriter) => Promise<void>;
}

/** Receives the znodes of one side, and enforces the size limits. */
export class SideWriter {
  constructor(
    private readonly pairs: ComparisonStore,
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

  /** Replaces a znode that was read, or removes it. */
  replace(path: string, node: SideNode | null): void {
    if (node === null) this.pairs.remove(this.name, path);
    else this.pairs.add(this.name, [node]);
  }
}

export function tooLarge(name: SideName, limit: string): ApiError {
  return new ApiError('TOO_MANY', `The ${name} side has more than ${limit}. Compare a smaller part of it.`);
}

export const newSideState = (side: ComparedSide): SideState => ({
  side,
  read: 0,
  expected: null,
  changed: 0,
  hasAcls: true,
  file: null,
});

/** Converts a path relative to the root of a side to the cluster's path. */
export const absolutePathOf = (root: string, path: string): string =>
  path === '/' ? root : root === '/' ? path : `${root}${path}`;

/** The inverse of `absolutePathOf`, for a path at or below the root. */
export const relativePathOf = (root: string, path: string): string =>
  root === '/' ? path : path === root ? '/' : path.slice(root.length);

export function isOneTreeAtTwoTimes(left: ComparedSide, right: ComparedSide): boolean {
  if (left.kind !== 'tree' || right.kind !== 'tree' || left.at === right.at) return false;
  return left.cluster === right.cluster && left.path === right.path;
}
