import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { DerError, DerReader, flags, integer, octets, text, time } from '@/lib/sasl/kerberos/der';
import { randomKey } from '@/lib/sasl/kerberos/encryption';
import { GssError, unframed } from '@/lib/sasl/kerberos/gss';
import { Initiator } from '@/lib/sasl/kerberos/initiator';
import { keytabBytes, readKeytab } from '@/lib/sasl/kerberos/keytab';
import * as records from '@/lib/sasl/kerberos/messages';
import { readTicketCache } from '@/lib/sasl/kerberos/ticket-cache';
import { entryOf, principal, ticketOf } from '../../../support/kerberos-tickets';

/** Untrusted input and damaged files are either parsed or rejected with an expected error. */

const seed = 4120;

test('DER values round-trip', async () => {
  const whole = fc.integer({ min: -(2 ** 31), max: 2 ** 32 - 1 });
  const bytes = fc.uint8Array({ maxLength: 300 }).map((value) => Buffer.from(value));
  await fc.assert(
    fc.property(whole, bytes, fc.string(), fc.nat(2 ** 32 - 1), (number, data, words, seconds) => {
      expect(new DerReader(integer(number)).integer()).toBe(number);
      expect(new DerReader(octets(data)).octets()).toEqual(data);
      expect(new DerReader(text(words)).text()).toBe(words);
      expect(new DerReader(time(seconds)).time()).toBe(seconds);
      expect(new DerReader(flags(seconds)).flags()).toBe(seconds);
    }),
    { seed },
  );
});

test('integers are encoded in their shortest form', () => {
  const written = [0, 127, 128, -1, -129, 2 ** 31].map((value) => integer(value).toString('hex'));
  expect(written).toEqual(['020100', '02017f', '02020080', '0201ff', '0202ff7f', '02050080000000']);
});

const entries = [entryOf('zookeeper/zk1', 300), entryOf('ann', 2, randomKey(19))];

test('a keytab round-trips, and deleted entries are skipped', () => {
  const bytes = keytabBytes(entries);
  expect(readKeytab(bytes)).toEqual(entries);
  const hole = Buffer.from('fffffffc01020304', 'hex');
  expect(readKeytab(Buffer.concat([bytes.subarray(0, 2), hole, bytes.subarray(2)]))).toEqual(entries);
  expect(readKeytab(bytes.subarray(0, -1))).toBe('it is cut off or damaged');
  expect(readKeytab(Buffer.from('[libdefaults]'))).toBe('it is not a keytab');
});

const token = new Initiator(ticketOf({ entry: entries[0]! })).token();
const ask = records.kdcRequestBodyRecord({
  options: 0,
  client: principal('ann'),
  service: principal('krbtgt/EXAMPLE.COM'),
  till: 2_000_000_000,
  renewTill: null,
  nonce: 1,
  types: [18],
});
const readers: readonly [Buffer, (bytes: Buffer) => unknown][] = [
  [token, (bytes) => records.readApRequest(unframed(bytes).message)],
  [records.kdcRequest(10, [], ask), (bytes) => records.readKdcReply(bytes, 11)],
  [ask, (bytes) => records.readError(bytes)],
  [ask, (bytes) => records.readGrant(bytes)],
  [ask, (bytes) => records.readTicketContent(bytes)],
  [ask, (bytes) => records.readAuthenticator(bytes)],
  [ask, (bytes) => records.readKeyHints(bytes)],
];

test('corrupted messages are either parsed or rejected with DerError or GssError', async () => {
  const change = fc.record({ at: fc.nat(), to: fc.nat(255) });
  await fc.assert(
    fc.property(
      fc.constantFrom(...readers),
      fc.array(change, { maxLength: 4 }),
      fc.nat(),
      ([whole, read], changes, cut) => {
        const bytes = Buffer.from(whole);
        for (const { at, to } of changes) bytes[at % bytes.length] = to;
        try {
          read(cut % 3 === 0 ? bytes.subarray(0, cut % bytes.length) : bytes);
        } catch (error) {
          expect(error instanceof DerError || error instanceof GssError).toBe(true);
        }
      },
    ),
    { seed, numRuns: 3000 },
  );
});

test('reading a corrupted keytab or ticket cache never throws', async () => {
  const files = fc.constantFrom(
    keytabBytes(entries),
    Buffer.concat([Buffer.from('05040000', 'hex'), Buffer.alloc(200, 1)]),
  );
  await fc.assert(
    fc.property(files, fc.nat(), fc.nat(255), (file, at, to) => {
      const bytes = Buffer.from(file);
      bytes[at % bytes.length] = to;
      readKeytab(bytes);
      readTicketCache(bytes);
    }),
    { seed, numRuns: 2000 },
  );
});
