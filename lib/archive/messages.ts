/** The messages between the console and the process that builds an encrypted archive. The console asks for each chunk. */

/** The console must still be able to write while a copy takes up its disk. */
export const reservedBytes = 32 * 1_048_576;

/** The sizes of an archive's files before compression. */
export interface ArchiveContent {
  readonly totalBytes: number;
  readonly largestBytes: number;
  /** The most that the copies in the staging folder needed at one time. */
  readonly copyBytes: number;
}

export interface ArchiveOrder {
  readonly dataDir: string;
  /** An empty folder for the copy of one database at a time. */
  readonly staging: string;
  readonly key: string;
}

export type ToArchiveWriter = ArchiveOrder | 'next';

export type FromArchiveWriter =
  | { readonly type: 'chunk'; readonly bytes: Buffer }
  | { readonly type: 'end'; readonly content: ArchiveContent }
  | { readonly type: 'failed'; readonly message: string };
