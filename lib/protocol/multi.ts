import { JuteError } from '@/lib/jute/error';
import type { JuteReader } from '@/lib/jute/reader';
import type { JuteWriter } from '@/lib/jute/writer';
import { text, type RecordCodec, type RecordOf } from '@/lib/jute/codec';
import { readRequestedAcl, type RequestedAcl, type Stat } from './data';
import { errorName, type ErrorName } from './errors';
import { ops } from './ops';
import type { NodeKind } from './owners';
import * as proto from './proto';

/**
 * The format of multi's bodies: pairs of MultiHeader and record, ended by a header with `done` set.
 *
 *   request: { MultiHeader(type, false, -1), the op's own request record }… MultiHeader(-1, true, -1)
 *   reply:   { MultiHeader(type, false, err), the result's record }… MultiHeader(-1, true, -1)
 *
 * In replies, createTTL and createContainer appear as create2. A failed transaction returns one error per operation: 0
 * before the failed operation, the error code for the failed one, and RUNTIMEINCONSISTENCY after it.
 */

type CreateFields<Request extends { acl: unknown }> = Omit<Request, 'acl'> & {
  readonly acl: readonly RequestedAcl[];
};

export type MultiOp =
  | ({ readonly op: 'create' | 'create2' | 'createContainer' } & CreateFields<
      RecordOf<typeof proto.createRequest>
    >)
  | ({ readonly op: 'createTTL' } & CreateFields<RecordOf<typeof proto.createTtlRequest>>)
  | ({ readonly op: 'delete' } & RecordOf<typeof proto.deleteRequest>)
  | ({ readonly op: 'setData' } & RecordOf<typeof proto.setDataRequest>)
  | ({ readonly op: 'check' } & RecordOf<typeof proto.checkVersionRequest>);

export type MultiResult =
  | { readonly op: 'create'; readonly path: string }
  | { readonly op: 'create2'; readonly path: string; readonly stat: Stat }
  | { readonly op: 'setData'; readonly stat: Stat }
  | { readonly op: 'delete' | 'check' }
  | { readonly op: 'error'; readonly code: number };

const codes: Readonly<Record<MultiOp['op'], number>> = {
  create: ops.create.code,
  create2: ops.create2.code,
  createContainer: ops.createContainer.code,
  createTTL: ops.createTTL.code,
  delete: ops.delete.code,
  setData: ops.setData.code,
  check: ops.check.code,
};
const opOfCode = new Map<number, MultiOp['op']>(
  Object.entries(codes).map(([name, code]) => [code, name as MultiOp['op']]),
);

export function writePartHeader(writer: JuteWriter, type: number, err: number): void {
  writer.int(type);
  writer.boolean(false);
  writer.int(err);
}

export function writeMultiEnd(writer: JuteWriter): void {
  writer.int(-1);
  writer.boolean(true);
  writer.int(-1);
}

export function writeMultiRequest(writer: JuteWriter, operations: readonly MultiOp[]): void {
  for (const operation of operations) {
    writePartHeader(writer, ops[operation.op].code, -1);
    // The table row has the codec for exactly this operation, but the compiler cannot see that.
    (ops[operation.op].request as RecordCodec<unknown>).write(writer, operation);
  }
  writeMultiEnd(writer);
}

/** Reads operations up to the end header; an operation that multi does not allow is a JuteError. */
export function readMultiRequest(reader: JuteReader): MultiOp[] {
  const operations: MultiOp[] = [];
  for (;;) {
    const at = reader.offset;
    const type = reader.int();
    const done = reader.boolean();
    reader.int();
    if (done) return operations;
    const op = opOfCode.get(type);
    if (op === undefined) throw new JuteError(`operation ${type} is not allowed in multi`, at);
    operations.push(readOperation(reader, op));
  }
}

/** Reads the records of `ops` field by field for speed: a transaction may contain thousands. */
function readOperation(reader: JuteReader, op: MultiOp['op']): MultiOp {
  const path = text.read(reader);
  switch (op) {
    case 'create':
    case 'create2':
    case 'createContainer':
      return { op, path, data: reader.buffer(), acl: readRequestedAcl(reader), flags: reader.int() };
    case 'createTTL':
      return {
        op,
        path,
        data: reader.buffer(),
        acl: readRequestedAcl(reader),
        flags: reader.int(),
        ttl: reader.long(),
      };
    case 'setData':
      return { op, path, data: reader.buffer(), version: reader.int() };
    case 'delete':
    case 'check':
      return { op, path, version: reader.int() };
  }
}

function resultCode(result: MultiResult): number {
  return result.op === 'error' ? ops.error.code : ops[result.op].code;
}

export function writeMultiReply(writer: JuteWriter, results: readonly MultiResult[]): void {
  for (const result of results) {
    const err = result.op === 'error' ? result.code : 0;
    writePartHeader(writer, resultCode(result), err);
    if (result.op === 'error') proto.errorResponse.write(writer, { err: result.code });
    else if (result.op === 'create') proto.createResponse.write(writer, result);
    else if (result.op === 'create2') proto.create2Response.write(writer, result);
    else if (result.op === 'setData') proto.setDataResponse.write(writer, result);
  }
  writeMultiEnd(writer);
}

export function readMultiReply(reader: JuteReader): MultiResult[] {
  const results: MultiResult[] = [];
  for (;;) {
    const at = reader.offset;
    const header = proto.multiHeader.read(reader);
    if (header.done) return results;
    results.push(readResult(reader, header.type, at));
  }
}

function readResult(reader: JuteReader, type: number, at: number): MultiResult {
  switch (type) {
    case -1:
      return { op: 'error', code: proto.errorResponse.read(reader).err };
    case ops.create.code:
      return { op: 'create', ...proto.createResponse.read(reader) };
    case ops.create2.code:
      return { op: 'create2', ...proto.create2Response.read(reader) };
    case ops.setData.code:
      return { op: 'setData', ...proto.setDataResponse.read(reader) };
    case ops.delete.code:
      return { op: 'delete' };
    case ops.check.code:
      return { op: 'check' };
    default:
      throw new JuteError(`result ${type} is not valid in a multi`, at);
  }
}

/** Returns the operation that made a transaction fail: the first one with a non-zero error code. */
export function failureOf(results: readonly MultiResult[]): { index: number; name: ErrorName } | null {
  const index = results.findIndex((result) => result.op === 'error' && result.code !== 0);
  const failed = results[index];
  return failed?.op === 'error' ? { index, name: errorName(failed.code) ?? 'SYSTEMERROR' } : null;
}

/** Returns the create of a container or TTL znode. Any other kind becomes persistent. */
export function createOperation(
  fields: Omit<Extract<MultiOp, { op: 'createTTL' }>, 'op' | 'flags' | 'ttl'>,
  kind: NodeKind | undefined,
): MultiOp {
  const { container, persistent, persistentWithTtl } = proto.createFlags;
  if (kind?.kind === 'container') return { op: 'createContainer', ...fields, flags: container };
  if (kind?.kind !== 'ttl') return { op: 'create', ...fields, flags: persistent };
  return { op: 'createTTL', ...fields, flags: persistentWithTtl, ttl: BigInt(kind.ttlMs) };
}
