import { Fifo } from '@/lib/base/fifo';
import { getInt, putInt } from '@/lib/base/ints';
import type { JuteWriter } from '@/lib/jute/writer';
import { statBytes } from '@/lib/protocol/data';
import { FrameReader } from '@/server/net/frame-reader';
import type { RequestTemplate } from '../load-connection';
import { createTemplate, deleteTemplate, getTemplate, pathDigits, setTemplate } from '../requests';

/**
 * Writes the requests of one session, and checks each reply. No other session changes its znodes, so it knows the
 * version and the value that every reply must have. Pure: it has no socket and no clock.
 */

export type Operation = 'create' | 'delete' | 'set' | 'get';

export const createdBytes = 100;
export const valueBytes = 1024;
/** A value begins with its znode's number and its version, so a stale value or that of another znode differs. */
const stampBytes = 8;
const value = Buffer.alloc(valueBytes, 'abcdefg');

/** The offsets in a ReplyHeader, in a Stat, and in a request with its length field. */
const errorAt = 12;
const headerBytes = 16;
const versionAt = 32;
const dataLengthAt = 52;
const requestXidAt = 4;

interface Sent {
  readonly operation: Operation;
  readonly xid: number;
  readonly znode: number;
  readonly version: number;
}

export class CheckedRequests {
  /** The number of correct replies. */
  answered = 0;
  private readonly sent = new Fifo<Sent>();
  private readonly replies = new FrameReader(1 << 20);
  private readonly templates: Readonly<Record<Operation, RequestTemplate>>;
  /** The version of each znode that was set, after all requests so far. */
  private readonly versions: number[] = [];
  private readonly prefixBytes: Buffer;

  /** A znode's path is `prefix` and its number. */
  constructor(private readonly prefix: string) {
    this.prefixBytes = Buffer.from(prefix);
    this.templates = {
      create: createTemplate(prefix, value.subarray(0, createdBytes)),
      delete: deleteTemplate(prefix),
      set: setTemplate(prefix, 10 ** pathDigits, value),
      get: getTemplate(prefix, 10 ** pathDigits),
    };
  }

  get outstanding(): number {
    return this.sent.size;
  }

  /** Appends a request to `output`. A znode must be set before its first get. */
  write(output: JuteWriter, operation: Operation, znode: number): void {
    const { frame, patch } = this.templates[operation];
    const xid = this.answered + this.sent.size + 1;
    const at = output.size;
    output.raw(frame);
    patch(output.target, at, znode);
    putInt(output.target, at + requestXidAt, xid);
    if (operation === 'set') this.stamp(output, znode);
    this.sent.push({ operation, xid, znode, version: this.versions[znode] ?? 0 });
  }

  /** The value is followed only by the expected version, which is an int. */
  private stamp(output: JuteWriter, znode: number): void {
    const version = (this.versions[znode] ?? 0) + 1;
    const at = output.size - 4 - valueBytes;
    this.versions[znode] = version;
    putInt(output.target, at, znode);
    putInt(output.target, at + 4, version);
  }

  /** Checks the replies that `chunk` completes, and throws at the first wrong one. The caller may then reuse `chunk`. */
  receive(chunk: Buffer): void {
    const { replies } = this;
    replies.push(chunk);
    while (replies.next()) {
      const sent = this.sent.shift();
      if (sent === undefined) throw new Error('the server sent a reply without a request');
      const problem = this.problemOf(sent, replies.bytes, replies.start, replies.end);
      if (problem !== null) throw new Error(`the reply to ${this.describe(sent)} has ${problem}`);
      this.answered += 1;
    }
    if (replies.errorMessage !== null) throw new Error(replies.errorMessage);
  }

  private describe({ operation, znode }: Sent): string {
    return `${operation} ${this.prefix}${String(znode).padStart(pathDigits, '0')}`;
  }

  private problemOf(sent: Sent, bytes: Buffer, start: number, end: number): string | null {
    if (end - start < headerBytes) return 'no header';
    const xid = getInt(bytes, start);
    if (xid !== sent.xid) return `the xid ${xid} instead of ${sent.xid}`;
    const error = getInt(bytes, start + errorAt);
    if (error !== 0) return `the error ${error}`;
    const body = start + headerBytes;
    const expected = this.bodyBytes(sent.operation);
    if (end - body !== expected) return `a body of ${end - body} bytes instead of ${expected}`;
    switch (sent.operation) {
      case 'create':
        return this.isPathOf(sent, bytes, body) ? null : 'another path';
      case 'delete':
        return null;
      case 'set':
        return statProblem(sent, bytes, body);
      case 'get':
        return isValueOf(sent, bytes, body) ? statProblem(sent, bytes, end - statBytes) : 'another value';
    }
  }

  private bodyBytes(operation: Operation): number {
    switch (operation) {
      case 'create':
        return 4 + this.prefixBytes.length + pathDigits;
      case 'delete':
        return 0;
      case 'set':
        return statBytes;
      case 'get':
        return 4 + valueBytes + statBytes;
    }
  }

  private isPathOf({ znode }: Sent, bytes: Buffer, at: number): boolean {
    const { prefixBytes } = this;
    const digitsAt = at + 4 + prefixBytes.length;
    return (
      getInt(bytes, at) === prefixBytes.length + pathDigits &&
      prefixBytes.every((byte, index) => bytes[at + 4 + index] === byte) &&
      readDigits(bytes, digitsAt) === znode
    );
  }
}

/** Returns NaN unless all are digits. */
function readDigits(bytes: Buffer, from: number): number {
  let number = 0;
  for (let at = from; at < from + pathDigits; at += 1) {
    const digit = bytes[at]! - 48;
    if (digit < 0 || digit > 9) return NaN;
    number = number * 10 + digit;
  }
  return number;
}

function isValueOf({ znode, version }: Sent, bytes: Buffer, at: number): boolean {
  const from = at + 4;
  return (
    getInt(bytes, at) === valueBytes &&
    getInt(bytes, from) === znode &&
    getInt(bytes, from + 4) === version &&
    value.compare(bytes, from + stampBytes, from + valueBytes, stampBytes) === 0
  );
}

function statProblem({ version }: Sent, bytes: Buffer, at: number): string | null {
  const found = getInt(bytes, at + versionAt);
  if (found !== version) return `the version ${found} instead of ${version}`;
  const length = getInt(bytes, at + dataLengthAt);
  return length === valueBytes ? null : `the dataLength ${length} instead of ${valueBytes}`;
}
