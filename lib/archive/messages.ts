/** The messages between the console and the process that builds an encrypted archive. The console asks for each chunk. */

export interface ArchiveOrder {
  readonly dataDir: string;
  /** An empty folder for the copy of one database at a time. */
  readonly staging: string;
  readonly key: string;
}

export type ToArchiveWriter = ArchiveOrder | 'next';

export type FromArchiveWriter =
  | { readonly type: 'chunk'; readonly bytes: Buffer }
  | { readonly type: 'end' }
  | { readonly type: 'failed'; readonly message: string };
