import { readFileSync } from 'node:fs';
import path from 'node:path';
import { gzipSync } from 'node:zlib';
import { zipSync } from 'fflate';
import { describe, expect, test } from 'vitest';
import { encodeText } from '@/lib/data/values/bytes';
import { encoderOf, readValue } from '@/lib/data/values/read';
import { packerOf } from '@/lib/data/values/unpack';

const hex = (digits: string): Uint8Array => new Uint8Array(Buffer.from(digits.replace(/\s/g, ''), 'hex'));
const json = (text: string | null): unknown => JSON.parse(text ?? 'null');

/**
 * Written by the classes of Storm 2.6.2, Pulsar 3.0.0, BookKeeper 4.16.5, Flink 1.18.1 and Solr 8.11.2. The columns are
 * path, form, expected JSON and bytes.
 */
const samples = readFileSync(path.join(import.meta.dirname, 'samples.tsv'), 'utf8')
  .trimEnd()
  .split('\n')
  .map((line) => line.split('\t') as [string, string, string, string]);

test.each(samples)('%s is read as %s', async (at, form, said, digits) => {
  const bytes = hex(digits);
  const reading = await readValue(bytes, { path: at });
  expect(reading).toMatchObject({ form, layers: [] });
  expect(json(reading.text)).toEqual(json(said));
  const packed = await readValue(new Uint8Array(gzipSync(bytes)), { path: at });
  expect(packed).toMatchObject({ form, text: reading.text });
  // This Storm version writes a heartbeat number that is wider in the next version. Solr's responses are read-only.
  const isFixed = /workerbeats|overseer/.test(at);
  expect(encoderOf(reading, null, at)?.(reading.text!) ?? null).toEqual(isFixed ? null : bytes);
});

test('recognises a value at another path if its fields are distinctive', async () => {
  const sample = (part: string): Uint8Array => hex(samples.find(([at]) => at.includes(part))![3]);
  for (const [part, form] of [
    ['/storms/', 'storm'],
    ['/assignments/', 'storm'],
    ['/persistent/orders', 'pulsar'],
    ['/ledgers/00', 'bookkeeper'],
    ['/available/', 'bookkeeper'],
    // These have too few fields to identify the product.
    ['/credentials/', 'thrift'],
    ['/logconfigs/', 'thrift'],
  ] as const)
    expect(await readValue(sample(part), { path: '/copies/1' }), part).toMatchObject({ form });
});

describe('the state of a NiFi component', () => {
  const state = '01 00000003 01 0003 61 2e 62 01 0002 3432 01 0001 31 00 01 0002 c3a9 01 0000';

  test('is a map, in its own order, and can be edited', async () => {
    const reading = await readValue(hex(state));
    expect(reading).toMatchObject({ form: 'nifi' });
    expect(reading.text!.replace(/\s+/g, '')).toBe('{"a.b":"42","1":null,"é":""}');
    const encode = encoderOf(reading)!;
    expect(encode(reading.text!)).toEqual(hex(state));
    expect(encode('{"a.b": "7"}')).toEqual(hex('01 00000001 01 0003 61 2e 62 01 0001 37'));
    for (const wrong of [
      '{"a": 7}',
      '{"a": "1", "a": "2"}',
      '["a"]',
      '{"a"',
      '{"a": "1"} x',
      `{"a": "${'x'.repeat(70_000)}"}`,
    ])
      expect(encode(wrong), wrong.slice(0, 20)).toBeNull();
  });

  test('is recognised only by its path after it was cleared', async () => {
    const cleared = hex('01 00000000');
    expect(await readValue(cleared, { path: '/nifi/components/5f2c' })).toMatchObject({
      form: 'nifi',
      text: '{}',
    });
    for (const digits of ['01 00000000', '01 00000001 00 00', '01 00000001 01 0000 00'])
      expect(await readValue(hex(digits), { path: '/elsewhere' })).toMatchObject({ form: null });
  });
});

test('decodes Flink’s leader information', async () => {
  const id =
    '7372000e6a6176612e7574696c2e55554944bc9903f7986d852f0200024a000c6c65617374536967426974734a000b6d6f7374536967426974737870fffffffffffffffe0000000000000001';
  const bytes = hex(`aced0005 77 06 0004 68743a31 ${id}`);
  const leader = { leaderAddress: 'ht:1', leaderSessionID: '00000000-0000-0001-ffff-fffffffffffe' };
  for (const at of ['/flink/default/leader/dispatcher/connection_info', '/flink/c1/leader/rest_server_lock'])
    expect(json((await readValue(bytes, { path: at })).text)).toEqual(leader);
  expect(json((await readValue(bytes)).text)).toEqual(Object.values(leader));
});

test('the state of YARN, HBase and HDFS can be edited too', async () => {
  for (const [at, digits, said] of [
    ['/yarn-leader-election/c1/ActiveBreadCrumb', '0a026331 1203726d31', { clusterId: 'c1', rmId: 'rm1' }],
    ['/rmstore/ZKRMStateRoot/EpochNode', '0807', { epoch: 7 }],
    ['/hbase/table/t', 'ff00000003616263504255460801', { state: 'DISABLED' }],
    ['/hbase/rs/h1,16020,1', '5042554608b47d', { info_port: 16052 }],
  ] as const) {
    const reading = await readValue(hex(digits), { path: at });
    expect(json(reading.text), at).toEqual(said);
    expect(encoderOf(reading, null, at)!(reading.text!)).toEqual(hex(digits));
  }
});

describe('product-specific compression', () => {
  const ledger = hex('0a 0e 08e724 10d08603 2080eae0aaa433');
  const at = '/managed-ledgers/shop/eu/persistent/orders';
  const said = { ledgerInfo: [{ ledgerId: 4711, entries: 50_000, timestamp: 1_762_100_000_000 }] };

  test('decompresses Pulsar metadata that uses LZ4 or Snappy after a header', async () => {
    const size = ledger.length.toString(16);
    for (const [method, packed] of [
      ['01', `f001 ${Buffer.from(ledger).toString('hex')}`],
      ['04', `${size} 3c ${Buffer.from(ledger).toString('hex')}`],
    ] as const) {
      const value = await readValue(hex(`4778 00000004 08${method} 10${size} ${packed}`), { path: at });
      expect(value, method).toMatchObject({ layers: [{ packing: 'pulsar' }], form: 'pulsar' });
      expect(json(value.text)).toEqual(said);
    }
  });

  test('lists the files of a zip that has several', async () => {
    const files = { 'conf/a.xml': encodeText('<a/>'), 'b.bin': new Uint8Array(300) };
    const bytes = zipSync(files, { mtime: new Date(2025, 10, 3, 9, 30) });
    const { form, layers, text } = await readValue(bytes);
    expect([form, layers]).toEqual(['archive', []]);
    expect(json(text)).toEqual([
      { name: 'conf/a.xml', size: 4, modified: '2025-11-03 09:30:00' },
      { name: 'b.bin', size: 300, modified: '2025-11-03 09:30:00' },
    ]);
  });

  // Made by zip, by zip -0, and by Java's ZipOutputStream for an entry without a name.
  const zips = ['zipped', 'stored', 'nameless'] as const;
  test.each(zips)('a zip of one file is unpacked, and packed again: %s', async (name) => {
    const bytes = new Uint8Array(readFileSync(path.join(import.meta.dirname, `${name}.zip`)));
    const value = await readValue(bytes);
    expect(value).toMatchObject({
      layers: [{ packing: 'zip' }],
      text: '{"host":"a.example","host2":"a.example"}\n',
    });
    const pack = packerOf(value)!;
    expect(pack(value.inner)).toEqual(bytes);
    const edited = pack(encodeText('another, longer text than before: 0123456789 0123456789'));
    expect(await readValue(edited)).toMatchObject({ text: expect.stringContaining('another, longer') });
  });
});
