import { ByteReader } from '../byte-reader';
import { ByteWriter } from '../byte-writer';
import { encodeText, startsWith } from '../bytes';
import { defineMessages } from '../definitions';
import type { Plain } from '../plain';
import { readMessage } from '../protobuf';
import { writeMessage } from '../protobuf-write';
import { ValueFormatError } from '../decoded-value';
import { readProductMessage, writeProductMessage, type ProductMessages } from './product-messages';

/** Apache BookKeeper's binary values: ledger metadata (format version 3), and the service info of bookies. */

const message = defineMessages(`
  State = - OPEN IN_RECOVERY CLOSED
  Digest = - CRC32 HMAC CRC32C DUMMY
  Segment: 1 ensembleMember text*, 2 firstEntryId int!
  LedgerMetadata: 1 quorumSize int!, 2 ensembleSize int!, 3 length int!, 4 lastEntryId int, 5 state State!, 6 segment Segment*, 7 digestType Digest, 8 password bytes, 9 ackQuorumSize int, 10 ctime int, 11 customMetadata bytes%, 12 cToken int
  Endpoint: 1 id text!, 2 port int!, 3 host text!, 4 protocol text!, 5 auth text*, 6 extensions text*
  BookieServiceInfo: 6 endpoints Endpoint*, 7 properties text%
`);

const bookie: ProductMessages = {
  byPath: [[/\/available\/(readonly\/)?[^/]+$/, message('BookieServiceInfo')]],
  byFields: [[message('BookieServiceInfo'), (found) => found.has('endpoints')]],
};

/** Versions 1 and 2 are plain text. */
const ledgerMark = encodeText('BookieMetadataFormatVersion\t3\n');

export const isLedger = (bytes: Uint8Array): boolean => startsWith(bytes, ledgerMark);

export function readBookkeeper(bytes: Uint8Array, path: string): Plain {
  if (!isLedger(bytes)) return readProductMessage(bytes, path, bookie);
  const reader = new ByteReader(bytes.subarray(ledgerMark.length));
  const ledger = reader.take(reader.count());
  if (reader.left > 0) throw new ValueFormatError('something follows');
  return readMessage(ledger, message('LedgerMetadata'));
}

export function writeBookkeeper(value: Plain, before: Uint8Array, path: string): Uint8Array {
  if (!isLedger(before)) return writeProductMessage(value, before, path, bookie);
  const ledger = writeMessage(value, message('LedgerMetadata'));
  return new ByteWriter().raw(ledgerMark).varint(BigInt(ledger.length)).raw(ledger).finish();
}
