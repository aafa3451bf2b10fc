import type { SourceFacts, SourceNote } from '@/lib/api/snapshots';

/** The messages between the console and the process of an opened snapshot (server/snapshot/main.ts). */

/** The largest value or list of children that is served. The original limit is not in the files. */
export const snapshotValueBytesMax = 64 << 20;

export interface SourceRequest {
  /** Absolute paths. */
  readonly path: string;
  readonly logDir?: string | undefined;
  /** The original name of an uploaded file. Such a file is not trusted, so its memory is limited. */
  readonly uploadedAs?: string | undefined;
  readonly at?: { readonly zxid: string } | { readonly timeMs: number } | undefined;
}

export type SnapshotTask = { readonly source: SourceRequest } & (
  | {
      readonly type: 'serve';
      /** Each connection must begin with it. */
      readonly token: string;
      /** For scans. It is in a private folder of its own. */
      readonly copySocket: string;
      /** The folder to delete if the console is killed. */
      readonly leftover: string;
    }
  | { readonly type: 'seed'; readonly dataDirs: readonly string[]; readonly leftover: string }
  | { readonly type: 'history'; readonly folder: string; readonly lastZxid: string }
);

export interface LoadProgress {
  readonly file: string;
  readonly znodes: number;
  readonly transactions: number;
}

export type FromSnapshot =
  | ({ readonly type: 'progress' } & LoadProgress)
  | { readonly type: 'loaded'; readonly facts: SourceFacts; readonly port: number }
  | { readonly type: 'written'; readonly transactions: number; readonly notes: readonly SourceNote[] }
  | { readonly type: 'refused'; readonly reason: string };
