import 'server-only';
import type { ComparedSide, ComparisonView } from '@/lib/api/comparisons';
import type { ClusterSettings } from '@/lib/config/settings';
import type { SideName } from '@/lib/data/compare/pair-scope';
import type { SideNode, SortedChunk } from '@/lib/data/compare/store/records';
import type { SortedSide } from '@/lib/data/compare/store/sorted-side';
import type { TreeSource } from '@/lib/data/subtree/source';
import { absolutePath } from '@/lib/protocol/path';
import type { SideMasks } from './masks';

/** One side of a comparison, which is validated before anything is read. */

export type SideState = { -readonly [Key in keyof ComparisonView['left']]: ComparisonView['left'][Key] };

export interface Side {
  readonly state: SideState;
  /** The cluster whose session it uses, or null for a file. */
  readonly cluster: ClusterSettings | null;
  /** Null for a file that the requester has uploaded, and so already has. */
  readonly masks: SideMasks | null;
  /** Whether the requester may see a znode on this side, and its whole subtree. */
  readonly sees: (path: string) => boolean;
  readonly seesBelow: (path: string) => boolean;
  /** False outside the saved paths of a file. Valid after reading. */
  readonly covers: (path: string) => boolean;
  /** Whether it is a file of settings, whose values are UTF-8 wherever they came from. Valid after reading. */
  readonly holdsText?: () => boolean;
  readonly read: (into: SideWriter) => Promise<void>;
  /** Reads one subtree at two points in time. The values of unchanged znodes are equal, so they are not read. */
  readonly readWith?: (other: Side, into: SideWriter, otherInto: SideWriter) => Promise<void>;
}

export type Sides = Readonly<Record<SideName, Side>>;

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
  isMissing: false,
  read: 0,
  expected: null,
  changed: 0,
  hasAcls: true,
  file: null,
  source: null,
  zxid: null,
});

/** The path of a side's root in the cluster that it comes from. For a file, it is valid after reading. */
export const rootOf = ({ side, file }: SideState): string => absolutePath(file?.root ?? '/', side.path);

/** Names a side in an error. */
export function sideText(state: SideState): string {
  const { side, file } = state;
  const time = side.kind === 'tree' && side.at !== undefined ? ` at ${new Date(side.at).toISOString()}` : '';
  return `${rootOf(state)} in ${side.kind === 'tree' ? side.cluster : file?.name}${time}`;
}

export function isOneTreeAtTwoTimes(left: ComparedSide, right: ComparedSide): boolean {
  if (left.kind !== 'tree' || right.kind !== 'tree' || left.at === right.at) return false;
  return left.cluster === right.cluster && left.path === right.path;
}
