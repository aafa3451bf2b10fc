import { describe, expect, test } from 'vitest';
import { JuteReader } from '@/lib/jute/reader';
import { JuteWriter } from '@/lib/jute/writer';
import type { Stat } from '@/lib/protocol/data';
import { ops } from '@/lib/protocol/ops';
import { replyHeader, requestHeader } from '@/lib/protocol/proto';
import { CheckedRequests, type Operation } from './checked-requests';

/** A reply before it is encoded, so that a test can spoil one field. */
interface Reply {
  xid: number;
  err: number;
  path?: string;
  data?: Buffer;
  stat?: Stat;
}

const script: readonly (readonly [Operation, number])[] = [
  ['create', 0],
  ['create', 1],
  ['set', 0],
  ['set', 1],
  ['set', 0],
  ['get', 0],
  ['delete', 1],
];
const create = 1;
const lastSet = 4;
const get = 5;
const remove = 6;

function statOf(version: number, dataLength: number): Stat {
  const zxids = { czxid: 1n, mzxid: 2n, pzxid: 1n };
  const rest = { ctime: 1n, mtime: 2n, cversion: 0, aversion: 0, ephemeralOwner: 0n, numChildren: 0 };
  return { ...zxids, ...rest, version, dataLength };
}

/** Sends the script to a map of znodes. Returns the correct replies, and all values in the order that they were set. */
function exchange(): { requests: CheckedRequests; replies: Reply[]; values: Buffer[] } {
  const requests = new CheckedRequests('/p/n');
  const output = new JuteWriter();
  for (const [operation, znode] of script) requests.write(output, operation, znode);
  const frames = new JuteReader(output.view());
  const znodes = new Map<string, { data: Buffer; stat: Stat }>();
  const values: Buffer[] = [];
  const replies = script.map((): Reply => {
    const frame = new JuteReader(frames.buffer()!);
    const { xid, type } = requestHeader.read(frame);
    const path = frame.ustring()!;
    if (type === ops.create.code) return { xid, err: 0, path };
    if (type === ops.delete.code) return { xid, err: 0 };
    if (type === ops.getData.code) return { xid, err: 0, ...znodes.get(path) };
    const data = frame.buffer()!;
    const stat = statOf((znodes.get(path)?.stat.version ?? 0) + 1, data.length);
    znodes.set(path, { data, stat });
    values.push(data);
    return { xid, err: 0, stat };
  });
  return { requests, replies, values };
}

function encode(replies: readonly Reply[]): Buffer {
  const frames = new JuteWriter();
  for (const { xid, err, path, data, stat } of replies) {
    const frame = new JuteWriter();
    replyHeader.write(frame, { xid, zxid: 2n, err });
    if (path !== undefined) frame.ustring(path);
    if (data !== undefined) frame.buffer(data);
    if (stat !== undefined) ops.setData.response.write(frame, { stat });
    frames.buffer(frame.view());
  }
  return frames.copy();
}

test.each([1, 7, 1 << 16])('counts correct replies that arrive in a reused buffer of %i bytes', (size) => {
  const { requests, replies } = exchange();
  const bytes = encode(replies);
  const input = Buffer.alloc(size);
  for (let at = 0; at < bytes.length; at += size)
    requests.receive(input.subarray(0, bytes.copy(input, 0, at)));
  expect([requests.answered, requests.outstanding]).toEqual([script.length, 0]);
});

describe('a wrong reply is not counted, and ends the run', () => {
  const withLastByte = (value: Buffer): Buffer => Buffer.concat([value.subarray(0, -1), Buffer.from('?')]);
  const cases: readonly [string, number, (values: Buffer[]) => Partial<Reply>, string][] = [
    ['out of order', create, () => ({ xid: 3 }), 'create /p/n00000001 has the xid 3 instead of 2'],
    ['an error', remove, () => ({ err: -101 }), 'delete /p/n00000001 has the error -101'],
    ['another number', create, () => ({ path: '/p/n00000000' }), 'another path'],
    ['another parent', create, () => ({ path: '/q/n00000001' }), 'another path'],
    ['no Stat', lastSet, () => ({ stat: undefined }), 'a body of 0 bytes instead of 68'],
    ['a lost write', lastSet, () => ({ stat: statOf(1, 1024) }), 'the version 1 instead of 2'],
    ['a wrong length', lastSet, () => ({ stat: statOf(2, 100) }), 'the dataLength 100 instead of 1024'],
    ['a stale Stat', get, () => ({ stat: statOf(1, 1024) }), 'the version 1 instead of 2'],
    ['a stale value', get, (values) => ({ data: values[0] }), 'another value'],
    ['another znode’s value', get, (values) => ({ data: values[1] }), 'another value'],
    ['a damaged value', get, (values) => ({ data: withLastByte(values[2]!) }), 'another value'],
  ];

  test.each(cases)('%s', (_name, index, spoil, message) => {
    const { requests, replies, values } = exchange();
    Object.assign(replies[index]!, spoil(values));
    expect(() => requests.receive(encode(replies))).toThrow(message);
    expect(requests.answered).toBe(index);
  });

  test('a reply too many', () => {
    const { requests, replies } = exchange();
    expect(() => requests.receive(encode([...replies, replies[0]!]))).toThrow('a reply without a request');
  });
});
