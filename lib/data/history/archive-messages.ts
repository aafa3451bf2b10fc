import type { HistorySpan } from './spans';

/** The messages between the console and the process that builds an archive of data folders (server/recorder/archive-main.ts). */

export interface ArchiveTask {
  /** The recorder's `tree` folder. */
  readonly tree: string;
  readonly span: HistorySpan;
  readonly point: { readonly zxid: bigint } | { readonly timeMs: number };
  readonly ids: readonly string[];
  /** The new epoch is far above this zxid's. */
  readonly newestZxid: bigint;
  readonly nowMs: number;
  /** An empty folder on the recorder's disk. Only the archive remains in it. */
  readonly folder: string;
}

export const archiveFileName = 'archive.zip';

export interface ArchiveFailure {
  readonly kind: 'gone' | 'disk' | 'memory' | 'other';
  readonly message: string;
}

export type FromArchiver =
  | { readonly type: 'plan'; readonly plan: object }
  | { readonly type: 'written'; readonly bytes: number }
  | { readonly type: 'failed'; readonly failure: ArchiveFailure };
