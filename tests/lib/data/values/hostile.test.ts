import * as fc from 'fast-check';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { deflateSync, gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { encodeText, joinByteArrays } from '@/lib/data/values/bytes';
import { isReadable } from '@/lib/base/readable';
import { readValueWithZstd } from '@/lib/data/parser-process/zstd';
import { encoderOf, readValue, textAs } from '@/lib/data/values/read';
import { forms, isEncoding, unpackedBytesMax } from '@/lib/data/values/decoded-value';
import { packerOf } from '@/lib/data/values/unpack';
import { encodeAs } from '@/lib/data/values/encode-text';

/** No malformed value may hang the reader or exceed the size limit. A hang fails the test by timeout. */

const hex = (digits: string): Uint8Array => Uint8Array.from(Buffer.from(digits, 'hex'));
/** Repeats the same bytes up to the largest size that ZooKeeper stores. */
const filled = (start: string, part: string): Uint8Array => {
  const bytes = new Uint8Array(1_000_000);
  const first = hex(start);
  const next = hex(part);
  for (let at = first.length; at < bytes.length; at += next.length)
    bytes.set(next.subarray(0, bytes.length - at), at);
  bytes.set(first);
  return bytes;
};

async function withinBounds(bytes: Uint8Array, at = ''): Promise<void> {
  const value = await readValueWithZstd(bytes, { path: at });
  expect(value.inner.length).toBeLessThanOrEqual(Math.max(bytes.length, unpackedBytesMax));
  expect(value.text?.length ?? 0).toBeLessThanOrEqual(4 * unpackedBytesMax);
  packerOf(value);
  encoderOf(value, null, at);
}

/** Paths at which values are decoded in a product-specific format. */
const places = [
  '/storm/storms/a',
  '/storm/assignments/a',
  '/storm/errors/a/b/c',
  '/nifi/components/a',
  '/hbase/peers/1',
  '/managed-ledgers/a/b/persistent/c',
  '/managed-ledgers/a/b/persistent/c/d',
  '/schemas/a/b/c',
  '/ledgers/available/a',
  '/rmstore/ZKRMStateRoot/RMAppRoot/a',
  '/flink/a/leader/b/connection_info',
];

const samples = [
  gzipSync('{"a":"text text text"}'),
  deflateSync('a: 1\nb: 2\n'),
  encodeText(gzipSync('packed twice').toString('base64')),
  hex(
    '28b52ffd0458c50100e40254686520717569636b2062726f776e20666f78206a756d70732e2020616761696e2c20616e64207472657374732e020048257f5fe618560e019a',
  ),
  hex(
    '04224d186440a738000000ff0c54686520717569636b2062726f776e20666f78206a756d70732e201b0006df20616761696e2c20616e6420742500006072657374732e00000000f520fdf7',
  ),
  hex('ff060000734e61507059000d0000000000001208616263150309 03'.replace(' ', '')),
  hex('82534e415050590000000001000000010000000912086162631503 0903'.replace(' ', '')),
  hex('ff0000000361626350425546 0a0b0a02683310947d1801100018 03'.replaceAll(' ', '')),
  hex(
    'aced0005737200136a6176612e7574696c2e41727261794c6973747881d21d99c7619d03000149000473697a65787000000002770400000002740001787400017978',
  ),
  hex('82a4686f7374a161a4706f727492cd0850c0'),
  ...['java', 'products'].flatMap((folder) => {
    const lines = readFileSync(path.join(import.meta.dirname, folder, 'samples.tsv'), 'utf8').trimEnd();
    return lines.split('\n').map((line) => hex(line.slice(line.lastIndexOf('\t') + 1)));
  }),
  ...['zipped', 'stored', 'nameless'].map((name) =>
    readFileSync(path.join(import.meta.dirname, 'products', `${name}.zip`)),
  ),
].map((bytes) => new Uint8Array(bytes));

test('reads random bytes and corrupted samples of every format within the size limit', async () => {
  const broken = fc
    .record({
      sample: fc.constantFrom(...samples),
      at: fc.nat(),
      removed: fc.nat({ max: 6 }),
      added: fc.uint8Array({ maxLength: 6 }),
    })
    .map(({ sample, at, removed, added }) => {
      const from = at % (sample.length + 1);
      return joinByteArrays([sample.subarray(0, from), added, sample.subarray(from + removed)]);
    });
  const bytes = fc.oneof(fc.uint8Array({ maxLength: 400 }), broken);
  const at = fc.constantFrom('', ...places);
  await fc.assert(fc.property(bytes, at, withinBounds), { numRuns: 1_500, seed: 21 });
});

test('never mistakes text for a product’s binary format, at any path', async () => {
  const letter = fc.constantFrom(
    ...'的一是在不了有和人这中大为上个国我以要他时来用们生到作地于出就分对成会可主发年动',
  );
  const names = fc
    .array(letter, { minLength: 4, maxLength: 60 })
    .map((letters) => `名称=${letters.join('')}\n`);
  const plain = fc.string({ unit: 'binary', minLength: 1, maxLength: 80 }).filter(isReadable);
  await fc.assert(
    fc.property(plain, names, fc.constantFrom('', ...places), async (text, name, at) => {
      expect(await readValue(encodeText(text), { path: at })).toMatchObject({
        form: 'utf-8',
        text,
        layers: [],
      });
      const { form } = await readValue(encodeAs(name, 'gbk')!, { path: at, encoding: 'gbk' });
      expect(form).toBe('gbk');
    }),
    { numRuns: 600, seed: 21 },
  );
});

test('never mistakes random bytes for a binary format', async () => {
  const bytes = fc.uint8Array({ minLength: 9, maxLength: 400 });
  await fc.assert(
    fc.property(bytes, fc.constantFrom('', ...places), async (value, at) => {
      const { form } = await readValue(value, { path: at });
      expect(form === null || form === 'escaped' || isEncoding(form)).toBe(true);
    }),
    { numRuns: 1_000, seed: 21 },
  );
});

test('decoding random bytes terminates in every format', async () => {
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 300 }), fc.constantFrom(...forms), (bytes, form) => {
      const text = textAs(bytes, form);
      expect(text === null || typeof text === 'string').toBe(true);
    }),
    { numRuns: 1_500, seed: 21 },
  );
});

test.each([
  ['gzip that expands far beyond the limit', gzipSync(Buffer.alloc(300_000_000))],
  ['gzip in gzip in gzip', gzipSync(gzipSync(gzipSync(Buffer.alloc(100_000_000))))],
  ['Zstandard, each block 128 KiB of one byte', filled('28b52ffd0058', '02001041')],
  ['LZ4 with endless length bytes', filled('04224d186440a700ffff00', 'ff')],
  ['Snappy with a length that jumps backwards', filled('ff060000734e6150705900ffff0000000000', 'fcf8ffffff')],
  ['MessagePack of lists that claim to be long', filled('', 'dd000fffff')],
  ['lists in lists', filled('', '91')],
  ['protobuf of empty fields', filled('', '0a00')],
  ['messages in messages', filled('', '0a7f')],
  ['Java objects with repeated back references', filled('aced00057a00000000', '71007e0000')],
  ['Thrift of empty structs', filled('0f00010c000fffff', '00')],
  ['Thrift of structs in structs', filled('', '0c0001')],
  ['a Java stream of small blocks', filled('aced0005', '770100')],
  ['a Java stream of nested arrays', filled('aced000575720013', '7571007e0000')],
  ['NiFi state with empty entries', filled('0100ffffff', '00')],
  ['empty Pulsar ledgers', filled('', '0a020800')],
  ['Base64 characters', new Uint8Array(1_000_000).fill(0x41)],
  ['brackets', new Uint8Array(1_000_000).fill(0x5b)],
])('stays within the size limit: %s', async (_, bytes) => {
  await withinBounds(new Uint8Array(bytes));
});

test('rejects Avro with a huge number of zero-size records', () => {
  const schema = '"null"';
  const about = [2, 22, ...encodeText('avro.schema'), 2 * schema.length, ...encodeText(schema), 0];
  const count = [0xfe, 0xff, 0xff, 0xff, 0xff, 0xff, 0x3f];
  const bytes = [0x4f, 0x62, 0x6a, 1, ...about, ...new Uint8Array(16), ...count, 0, ...new Uint8Array(16)];
  expect(textAs(Uint8Array.from(bytes), 'avro')).toBeNull();
});
