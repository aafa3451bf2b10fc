import { isKeeperError } from '@/lib/protocol/errors';
import type { TextFilter } from '@/lib/protocol/tree-copy';
import { walkTree, type TreeReader, type TreeWalkOptions, type WalkedZnode } from './walk';

/** Where a result was read. */
export interface TreeOrigin {
  readonly source: 'recorder' | 'members';
  /** The one transaction that the whole result reflects, in hex. Null for members, whose tree may change meanwhile. */
  readonly zxid: string | null;
}

export interface SourceWalkOptions extends TreeWalkOptions {
  /** A copy may then leave out leaves that cannot match. `kept` must cover every path that `isMasked` may hide. */
  readonly filter?: TextFilter;
  /** A copy then shows containers and TTL znodes in `ephemeralOwner`. Members always report these as persistent. */
  readonly kinds?: boolean;
}

export interface SourceZnode extends WalkedZnode {
  /** The number of its siblings that the filter left out. They are as readable as this one. */
  readonly alike?: number;
}

/** A tree to read in bulk. Both sources give the same results for the same tree. Paths are relative to the chroot. */
export interface TreeSource {
  readonly origin: TreeOrigin;
  /** Yields the roots and their descendants in batches, parents first. Skips roots that do not exist. */
  walk(roots: readonly string[], options: SourceWalkOptions): AsyncGenerator<readonly SourceZnode[]>;
  /** Returns the names of a znode's children, or null if it does not exist. Throws NOAUTH as a member does. */
  children(path: string): Promise<readonly string[] | null>;
  /** Counts a znode and all its descendants, whatever their ACLs, for a progress bar. Only a copy can do that cheaply. */
  count?(path: string): Promise<number>;
  /** Must be called, because a copy keeps the earlier state of each changed znode until then. */
  close(): void;
}

export function membersSource(reader: TreeReader): TreeSource {
  return {
    origin: { source: 'members', zxid: null },
    walk: (roots, options) => walkTree(reader, roots, options),
    async children(path) {
      await reader.reads.wait(1);
      try {
        return (await reader.run((client) => client.getChildren(path))).value.children;
      } catch (error) {
        if (isKeeperError(error, 'NONODE')) return null;
        throw error;
      }
    },
    close() {},
  };
}
