import type { Readable } from 'node:stream';
import type { Id } from '@/lib/protocol/data';

export interface ServerActions {
  /** Returns the ids that an Authorization header proves, or null if authentication fails. */
  authenticate(scheme: string, auth: string | null, caller: AdminCaller): readonly Id[] | null;
  /** Whether these ids hold every permission on the root. */
  ownsRoot(ids: readonly Id[]): boolean;
  /** Takes a snapshot now; resolves when it is on disk. */
  snapshot(): Promise<{ readonly path: string; readonly zxid: bigint }>;
  /** Replaces the server's data with the uploaded snapshot. Null if this server cannot restore. */
  readonly restore: ((content: Readable) => Promise<bigint>) | null;
  /** Closes about this share (0 to 1) of the client connections, and returns their number. */
  shedConnections(share: number): number;
}

export interface AdminCaller {
  readonly remoteAddress: string;
  readonly certificate: Buffer | null;
}

/** The uploaded snapshot was rejected. Nothing has changed. */
export class SnapshotRejectedError extends Error {}
