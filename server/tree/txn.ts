import { text } from '@/lib/jute/codec';
import { JuteError } from '@/lib/jute/error';
import { JuteReader } from '@/lib/jute/reader';
import type { JuteWriter } from '@/lib/jute/writer';
import { openAcl, readAcl, writeAcl, type Acl } from '@/lib/protocol/data';
import { checkAllOpsHandled, ops, type CreateCode, type WriteCode } from '@/lib/protocol/ops';
import * as records from '@/lib/protocol/txn';
import { getInt, getLong, highInt, longNumber, putInt } from '@/lib/base/ints';
import { containerOwner, isTtlMs, ttlOwner } from '@/lib/protocol/owners';
import { treeDigestVersion } from './tree-digest';

/**
 * A transaction in memory. All types have the same shape, so the hot path stays monomorphic. It is created by prep, or
 * read from a log or a proposal. `writeTxn` and `readTxn` convert it to and from the bytes of TxnHeader, body and
 * TxnDigest (see lib/protocol/txn for the layouts).
 */
export class Txn {
  path = '';
  data: Buffer | null = null;
  acl: readonly Acl[] = openAcl;
  ephemeral = false;
  parentCVersion = 0;
  /** The new version (setData), aversion (setACL), or the expected one plus 1 (check). */
  version = 0;
  ttl = 0n;
  err = 0;
  timeoutMs = 0;
  /** closeSession's ephemerals, or null if the body is empty (before 3.6). */
  paths: readonly string[] | null = null;
  /** The operations of a multi. Each has the same header, with its own type. */
  txns: readonly Txn[] = noTxns;

  /**
   * Prep's results for apply, valid only if `prepared`. A slot is −1 if the node was not in the tree yet. Applying a
   * setData always sets `slot`, for the reply.
   */
  prepared = false;
  slot = -1;
  parentSlot = -1;
  nodeCrc = 0;
  parentCrc = 0;

  /** The tree's digest after this txn, as two halves. Valid only if `hasDigest` is set. */
  hasDigest = false;
  digestHigh = 0;
  digestLow = 0;

  constructor(
    public type: WriteCode,
    readonly clientId: bigint,
    readonly cxid: number,
    readonly zxid: bigint,
    readonly zxidHigh: number,
    readonly zxidLow: number,
    readonly timeMs: number,
  ) {}

  part(type: WriteCode): Txn {
    return new Txn(type, this.clientId, this.cxid, this.zxid, this.zxidHigh, this.zxidLow, this.timeMs);
  }
}

const noTxns: readonly Txn[] = [];

/** Returns the owner field of the znode that a create makes, or 0 for a plain znode. */
export function ownerOf(txn: Txn): bigint {
  if (txn.type === ops.createContainer.code) return containerOwner;
  if (txn.type === ops.createTTL.code) return ttlOwner(txn.ttl);
  return txn.ephemeral ? txn.clientId : 0n;
}

export const isCreateType = (type: number): type is CreateCode =>
  type === ops.create.code ||
  type === ops.create2.code ||
  type === ops.createContainer.code ||
  type === ops.createTTL.code;

function writeHeader(writer: JuteWriter, txn: Txn): void {
  writer.long(txn.clientId);
  const at = writer.reserve(24);
  const target = writer.target;
  putInt(target, at, txn.cxid);
  putInt(target, at + 4, txn.zxidHigh);
  putInt(target, at + 8, txn.zxidLow);
  putInt(target, at + 12, highInt(txn.timeMs));
  putInt(target, at + 16, txn.timeMs | 0);
  putInt(target, at + 20, txn.type);
}

function writeBody(writer: JuteWriter, txn: Txn): void {
  const { type } = txn;
  switch (type) {
    case ops.create.code:
    case ops.create2.code:
      writeNode(writer, txn);
      writer.boolean(txn.ephemeral);
      return writer.int(txn.parentCVersion);
    case ops.createContainer.code:
      writeNode(writer, txn);
      return writer.int(txn.parentCVersion);
    case ops.createTTL.code:
      writeNode(writer, txn);
      writer.int(txn.parentCVersion);
      return writer.long(txn.ttl);
    case ops.delete.code:
    case ops.deleteContainer.code:
      return writer.ustring(txn.path);
    case ops.setData.code:
    case ops.reconfig.code:
      writer.ustring(txn.path);
      writer.buffer(txn.data);
      return writer.int(txn.version);
    case ops.setACL.code:
      writer.ustring(txn.path);
      writeAcl(writer, txn.acl);
      return writer.int(txn.version);
    case ops.check.code:
      writer.ustring(txn.path);
      return writer.int(txn.version);
    case ops.createSession.code:
      return writer.int(txn.timeoutMs);
    case ops.closeSession.code:
      if (txn.paths !== null) records.closeSessionTxn.write(writer, { paths2Delete: [...txn.paths] });
      return;
    case ops.error.code:
      return writer.int(txn.err);
    case ops.multi.code:
      return writeParts(writer, txn);
    default:
      checkAllOpsHandled(type);
      throw new Error(`a txn of type ${txn.type} cannot be written`);
  }
}

function writeNode(writer: JuteWriter, txn: Txn): void {
  writer.ustring(txn.path);
  writer.buffer(txn.data);
  writeAcl(writer, txn.acl);
}

/** Each operation is a length-prefixed buffer. It is written in place, and the length is patched in. */
function writeParts(writer: JuteWriter, txn: Txn): void {
  writer.int(txn.txns.length);
  for (const part of txn.txns) {
    writer.int(part.type);
    const lengthAt = writer.size;
    writer.int(0);
    writeBody(writer, part);
    writer.patchInt(lengthAt, writer.size - lengthAt - 4);
  }
}

/** Writes TxnHeader, body and optional TxnDigest: the payload of a log entry and of a proposal. */
export function writeTxn(writer: JuteWriter, txn: Txn): void {
  writeHeader(writer, txn);
  writeBody(writer, txn);
  if (!txn.hasDigest) return;
  const at = writer.reserve(12);
  putInt(writer.target, at, treeDigestVersion);
  putInt(writer.target, at + 4, txn.digestHigh);
  putInt(writer.target, at + 8, txn.digestLow);
}

function readBody(reader: JuteReader, txn: Txn): void {
  const { type } = txn;
  switch (type) {
    case ops.create.code:
    case ops.create2.code:
      readNode(reader, txn);
      txn.ephemeral = reader.boolean();
      // Logs of 3.3 and earlier end here. −1 makes apply compute the value.
      txn.parentCVersion = reader.remaining >= 4 ? reader.int() : -1;
      return;
    case ops.createContainer.code:
      readNode(reader, txn);
      txn.parentCVersion = reader.int();
      return;
    case ops.createTTL.code:
      readNode(reader, txn);
      txn.parentCVersion = reader.int();
      txn.ttl = reader.long();
      // Apache 3.8.0 logs such a TTL, crashes on it, and then cannot start again.
      if (!isTtlMs(txn.ttl)) throw new JuteError(`a TTL of ${txn.ttl} ms is not valid`, reader.offset);
      return;
    case ops.delete.code:
    case ops.deleteContainer.code:
      txn.path = text.read(reader);
      return;
    case ops.setData.code:
    case ops.reconfig.code:
      txn.path = text.read(reader);
      txn.data = reader.buffer();
      txn.version = reader.int();
      return;
    case ops.setACL.code:
      txn.path = text.read(reader);
      txn.acl = readAcl(reader);
      txn.version = reader.int();
      return;
    case ops.createSession.code:
      txn.timeoutMs = reader.int();
      return;
    case ops.closeSession.code:
      if (!bodyIsEmpty(reader)) txn.paths = records.closeSessionTxn.read(reader).paths2Delete;
      return;
    case ops.error.code:
      txn.err = reader.int();
      return;
    case ops.multi.code:
      txn.txns = readParts(reader, txn);
      return;
    // Only in a multi: see `readParts`.
    case ops.check.code:
      break;
    default:
      checkAllOpsHandled(type);
  }
  throw new JuteError(`transaction type ${txn.type} is not known`, reader.offset);
}

/** Whether a closeSession lacks its list (before 3.6, or disabled). Then only a digest, or nothing, follows. */
function bodyIsEmpty(reader: JuteReader): boolean {
  if (reader.remaining === 0) return true;
  return (
    reader.remaining === records.txnDigest.bytesMin &&
    reader.bytes.readInt32BE(reader.offset) === treeDigestVersion
  );
}

function readNode(reader: JuteReader, txn: Txn): void {
  txn.path = text.read(reader);
  txn.data = reader.buffer();
  txn.acl = readAcl(reader);
}

/** An operation is `int type`, then a buffer with its body. */
const partBytesMin = 8;

function readParts(reader: JuteReader, multi: Txn): Txn[] {
  const count = reader.vectorLength(partBytesMin);
  const parts: Txn[] = [];
  for (let index = 0; index < count; index += 1) {
    const part = multi.part(reader.int() as WriteCode);
    const body = reader.buffer();
    if (body === null) throw new JuteError('a part of multi has no body', reader.offset);
    const partReader = new JuteReader(body);
    if (part.type === ops.check.code) {
      part.path = text.read(partReader);
      part.version = partReader.int();
    } else {
      readBody(partReader, part);
    }
    parts.push(part);
  }
  return parts;
}

/** Reads a payload from `writeTxn`. Data fields are views of `payload`. Throws JuteError for an unknown type. */
export function readTxn(payload: Buffer): Txn {
  const reader = new JuteReader(payload);
  reader.need(records.txnHeaderBytes);
  const txn = new Txn(
    getInt(payload, 28) as WriteCode,
    getLong(payload, 0),
    getInt(payload, 8),
    getLong(payload, 12),
    getInt(payload, 12),
    getInt(payload, 16),
    longNumber(getInt(payload, 20), getInt(payload, 24)),
  );
  readBody(reader, txn);
  if (reader.remaining >= 12 && reader.int() === treeDigestVersion) {
    txn.hasDigest = true;
    txn.digestHigh = reader.int();
    txn.digestLow = reader.int();
  }
  return txn;
}
