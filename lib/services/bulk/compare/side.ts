import 'server-only';
import type { ComparedSide, ComparisonView } from '@/lib/api/comparisons';
import type { ClusterSettings } from '@/lib/config/settings';
import type { SideNode, SortedChunk } from '@/lib/data/compare/store/records';
import type { SortedSide } from '@/lib/data/compare/store/sorted-side';
import type { TreeSource } from '@/lib/data/subtree/source';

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

/** Receives the znodes of one side, and counts them. */
export class SideWriter {
  constructor(
    private readonly side: SortedSide,
    private readonly state: SideState,
    /** The tree to read, or null for a file. */
    readonly tree: TreeSource | null,
    readonly cancelled: () => boolean,
  ) {}

  add(nodes: readonly SideNode[]): Promise<void> {
    this.state.read += nodes.length;
    return this.side.add(nodes);
  }

  addChunk(chunk: SortedChunk): Promise<void> {
    this.state.read += chunk.count;
    return this.side.addChunk(chunk);
  }

  /** Replaces a znode that was read, or removes it. */
  replace(path: string, node: SideNode | null): Promise<void> {
    return node === null ? this.side.remove(path) : this.side.add([node]);
  }
}

export const newSideState = (side: ComparedSide): SideState => ({
  side,
  read: 0,
  expected: null,
  changed: 0,
  hasAcls: true,
  file: null,
  source: null,
  zxid: null,
});

export function isOneTreeAtTwoTimes(left: ComparedSide, right: ComparedSide): boolean {
  if (left.kind !== 'tree' || right.kind !== 'tree' || left.at === right.at) return false;
  return left.cluster === right.cluster && left.path === right.path;
}
