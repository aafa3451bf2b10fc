import type { Acl } from './data';

/**
 * The protocol in which a process on the console's machine serves its tree, over a socket file. One connection is one
 * reading of the tree as it was at one zxid. Paths are absolute.
 *
 * A frame has the lengths of its two parts, a small JSON message, and a binary body. Both ends run on one machine, so
 * numbers are in its byte order.
 */

/** Lets a walk leave out leaves that cannot match a search. Their number is added to an earlier sibling's `alike`. */
export interface TextFilter {
  readonly text: string;
  readonly matchCase: boolean;
  readonly inName: boolean;
  readonly inPath: boolean;
  /** Regular expressions for the absolute paths that are never left out, and that stand for no others. */
  readonly kept: readonly string[];
}

export interface CopyWalkOptions {
  readonly roots: readonly string[];
  /** Null for all levels. */
  readonly depth: number | null;
  readonly hasValues: boolean;
  /** Shows the owners that mark containers and TTL znodes, which members report as 0. */
  readonly hasKinds?: boolean;
  /** It also applies to values, if the walk has them. */
  readonly filter?: TextFilter | undefined;
}

export type CopyRequest =
  /** Begins the reading, if the tree contains every transaction up to `zxid`. */
  | { readonly type: 'open'; readonly zxid: string }
  | ({ readonly type: 'walk'; readonly walk: number } & CopyWalkOptions)
  /** `skipped` is the position in the walk of a znode whose remaining descendants are not wanted. */
  | { readonly type: 'next'; readonly walk: number; readonly skipped: number | null }
  | { readonly type: 'end'; readonly walk: number }
  /** Counts the znodes at these paths, and their descendants if `isDeep`. */
  | { readonly type: 'count'; readonly paths: readonly string[]; readonly isDeep: boolean };

/** The body has `count` rows, then the names in UTF-8, then the values. Znodes are in depth-first order. */
export interface CopyBatch {
  readonly count: number;
  readonly nameBytes: number;
  readonly acls: readonly (readonly Acl[])[];
  readonly isLast: boolean;
}

export interface CopyReplies {
  /** Null if the tree is not up to date. */
  readonly open: { readonly zxid: string | null };
  readonly walk: object;
  readonly next: CopyBatch;
  readonly end: object;
  readonly count: { readonly count: number };
}

/** A row starts with these longs. */
export const rowLong = { czxid: 0, mzxid: 1, ctime: 2, mtime: 3, pzxid: 4, ephemeralOwner: 5 } as const;
/** The positions of a row's ints. */
export const rowInt = {
  version: 12,
  cversion: 13,
  aversion: 14,
  /** −1 for null. */
  dataLength: 15,
  numChildren: 16,
  /** 0 for a root, whose name is its whole path. */
  depth: 17,
  /** An index into the batch's `acls`. */
  acl: 18,
  /** In UTF-16 units. */
  nameLength: 19,
  /** The number of leaves with the same parent and ACL that the filter left out after this one. */
  alike: 20,
} as const;
/** Even, so that the longs are aligned. */
export const rowInts = 22;

const headBytes = 8;

export function copyFrame(message: object, ...parts: readonly Uint8Array[]): Buffer {
  const json = Buffer.from(JSON.stringify(message));
  // The padding aligns the body's longs.
  const padding = Buffer.alloc(-json.length & 7, ' ');
  const bodyBytes = parts.reduce((sum, { length }) => sum + length, 0);
  const head = new Uint8Array(Uint32Array.of(json.length + padding.length, bodyBytes).buffer);
  return Buffer.concat([head, json, padding, ...parts]);
}

/** Splits a stream into frames. It copies each chunk, so the caller may reuse its buffer. */
export class CopyFrames<Message> {
  private readonly lengths = new Uint32Array(2);
  private readonly head = Buffer.from(this.lengths.buffer, 0, headBytes);
  private target: Buffer = this.head;
  private filled = 0;

  constructor(private readonly onFrame: (message: Message, body: Buffer) => void) {}

  push(chunk: Buffer): void {
    for (let at = 0; at < chunk.length;) {
      const { target } = this;
      const copied = chunk.copy(target, this.filled, at);
      at += copied;
      this.filled += copied;
      if (this.filled < target.length) return;
      this.filled = 0;
      const [jsonBytes = 0, bodyBytes = 0] = this.lengths;
      if (target === this.head) {
        if (jsonBytes === 0) throw new Error('a frame has no message');
        this.target = Buffer.allocUnsafeSlow(jsonBytes + bodyBytes);
      } else {
        this.target = this.head;
        this.onFrame(
          JSON.parse(target.toString('utf8', 0, jsonBytes)) as Message,
          target.subarray(jsonBytes),
        );
      }
    }
  }
}
