import { fileHeaderBytes, fileVersion, logMagic } from '@/lib/protocol/txn';

/**
 * The transaction log format, identical to Apache's (FileTxnLog):
 *
 *   file    int magic "ZKLG" | int version 2 | long dbid 0 | entry … | zeros
 *   entry   long adler32(payload) | int length | payload | byte 'B'
 *   payload TxnHeader (clientId, cxid, zxid, time, type) | body | [TxnDigest]
 *
 * Files are preallocated, so they normally end in zeros.
 */

/** The checksum and length before each payload. */
export const entryHeadBytes = 12;
/** 'B', the last byte of an entry. An entry without it is incomplete. */
export const entryMarker = 0x42;
/** clientId and cxid precede the zxid in a TxnHeader. */
export const zxidOffsetInPayload = 12;

export function logHeader(): Buffer {
  const bytes = Buffer.alloc(fileHeaderBytes);
  bytes.writeInt32BE(logMagic, 0);
  bytes.writeInt32BE(fileVersion, 4);
  return bytes;
}

/** Returns an entry's start offset, given its payload and end offset. */
export function entryStart(payload: Buffer, endOffset: number): number {
  return endOffset - 1 - payload.length - entryHeadBytes;
}
