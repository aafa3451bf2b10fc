import { defineMessages } from '../definitions';
import type { Plain } from '../plain';
import type { ProductMessages } from './product-messages';

/** Apache Pulsar's protobuf values: the ledgers of topics, the cursors of subscriptions, and schema locators. */

const message = defineMessages(`
  Position: 1 ledgerId int!, 2 entryId int!
  KeyValue: 1 key text!, 2 value text!
  LongProperty: 1 name text!, 2 value int!
  StringProperty: 1 name text!, 2 value text!
  Driver: 1 name text!, 2 properties KeyValue*
  OffloadSegment: 1 uidMsb int, 2 uidLsb int, 3 complete bool, 4 assignedTimestamp int, 5 offloadedTimestamp int, 6 endEntryId int, 7 driverMetadata Driver
  Offload: 1 uidMsb int, 2 uidLsb int, 3 complete bool, 4 bookkeeperDeleted bool, 5 timestamp int, 6 driverMetadata Driver, 7 offloadSegment OffloadSegment*
  LedgerInfo: 1 ledgerId int!, 2 entries int, 3 size int, 4 timestamp int, 5 offloadContext Offload, 6 properties KeyValue*
  ManagedLedgerInfo: 1 ledgerInfo LedgerInfo*, 2 terminatedPosition Position, 3 properties KeyValue*
  Range: 1 lowerEndpoint Position!, 2 upperEndpoint Position!
  BatchIndex: 1 position Position!, 2 deleteSet int*
  ManagedCursorInfo: 1 cursorsLedgerId int!, 2 markDeleteLedgerId int, 3 markDeleteEntryId int, 4 individualDeletedMessages Range*, 5 properties LongProperty*, 6 lastActive int, 7 batchedEntryDeletionIndexInfo BatchIndex*, 8 cursorProperties StringProperty*
  IndexEntry: 1 version int!, 2 position Position!, 3 hash bytes!
  SchemaLocator: 1 info IndexEntry!, 2 index IndexEntry*
`);

const time = { from: Date.UTC(2010, 0), to: Date.UTC(2100, 0) };

/** A closed ledger has a timestamp. */
function hasTime(found: ReadonlyMap<string, Plain>): boolean {
  const ledgers = (found.get('ledgerInfo') ?? []) as readonly ReadonlyMap<string, Plain>[];
  return ledgers.some((ledger) => {
    const at = Number(ledger.get('timestamp') ?? 0);
    return at > time.from && at < time.to;
  });
}

export const pulsar: ProductMessages = {
  byPath: [
    [/\/managed-ledgers\/.*\/(non-)?persistent\/[^/]+$/, message('ManagedLedgerInfo')],
    [/\/managed-ledgers\/.*\/(non-)?persistent\/[^/]+\/[^/]+$/, message('ManagedCursorInfo')],
    [/\/schemas\/.+$/, message('SchemaLocator')],
  ],
  byFields: [
    [message('ManagedLedgerInfo'), hasTime],
    [message('SchemaLocator'), () => true],
  ],
};
