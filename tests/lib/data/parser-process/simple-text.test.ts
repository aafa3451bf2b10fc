import { readFileSync } from 'node:fs';
import { deflateSync, gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { Matcher } from '@/lib/data/parser-process/match';
import { simpleTextOf } from '@/lib/data/parser-process/simple-text';
import { readValue } from '@/lib/data/values/read';
import { ZnodeFilter } from '@/server/tree/text-filter';
import { encodings } from '@/lib/base/encodings';
import { Random } from '../../../sim/random';

/** A search skips the parser for most values. It must not miss a text that the parser would find. */

const hex = (digits: string): Buffer => Buffer.from(digits, 'hex');

const products = readFileSync(new URL('../values/products/samples.tsv', import.meta.url), 'utf8')
  .trimEnd()
  .split('\n')
  .map((line) => line.split('\t'))
  .map(([path, , , digits]) => ({ path: path!, bytes: hex(digits!.replace(/\s/g, '')) }));

const others = [
  ...['', 'host=db-1', '{"name":"订单 \ufffd"}', 'x'.repeat(100), 'LZ4Block is a word', 'ended\0\0'].map(
    (text) => Buffer.from(text),
  ),
  Buffer.from('\ufeff系统维护', 'utf16le'),
  Buffer.from('plain words', 'utf16le'),
  Buffer.from('Größe der Straße', 'latin1'),
  // GBK, numbers, MessagePack, protobuf, a Java string, a Snappy block and Thrift
  ...['cfb5cdb3ceacbba4', '00000000000004d2', 'fffffffe', '81a4686f7374a464622d31', '0a0464622d31108a02'].map(
    hex,
  ),
  ...['aced000574000464622d31', '10086162632903', '0d08616263190003', '0b00010000000464622d3100'].map(hex),
].map((bytes) => ({ path: '/x', bytes }));

test('the fast path decodes values as the parser does, and the filter keeps every match', async () => {
  const random = new Random(49);
  const noise = (length: number) => Buffer.from(Array.from({ length }, () => random.int(0, 255)));
  const base64 = (bytes: Buffer) => Buffer.from(bytes.toString('base64'));
  const changes = [
    base64,
    base64,
    (bytes: Buffer) => gzipSync(bytes),
    (bytes: Buffer) => deflateSync(bytes),
    (bytes: Buffer) => Buffer.from(bytes.toString('hex')),
    (bytes: Buffer) => bytes.subarray(0, random.int(0, bytes.length)),
    (bytes: Buffer) => Buffer.concat([bytes, noise(random.int(1, 3))]),
    () => noise(random.pick([1, 2, 4, 8, 12, 30, 100])),
  ];
  const samples = [...products, ...others];
  const counts = { text: 0, none: 0, parser: 0, filtered: 0 };
  for (let round = 0; round < 3_000; round += 1) {
    const sample = samples[round % samples.length]!;
    let { bytes } = sample;
    for (let left = round < samples.length ? 0 : random.int(1, 3); left > 0; left -= 1)
      bytes = random.pick(changes)(bytes);
    const encoding = random.pick(encodings);
    const declared = simpleTextOf(bytes, encoding);
    const value = await readValue(bytes, { ...sample, encoding });
    if (declared !== undefined)
      expect([declared, declared === null], `${encoding} ${bytes.toString('hex')}`).toEqual([
        value.text,
        value.isUndecoded,
      ]);
    const text = simpleTextOf(bytes, 'utf-8');
    counts[text === undefined ? 'parser' : text === null ? 'none' : 'text'] += 1;
    const parsed = (await readValue(bytes, sample)).text;
    if (text !== undefined) expect(text, bytes.toString('hex')).toBe(parsed);
    const filterOf = (wanted: string) =>
      new ZnodeFilter({ text: wanted, matchCase: false, inName: false, inPath: false, kept: [] });
    const from = random.int(0, Math.max(0, (parsed ?? '').length - 1));
    if (parsed)
      expect(filterOf(parsed.slice(from, from + 9)).mayMatchValue(bytes), bytes.toString('hex')).toBe(true);
    if (!filterOf('absent').mayMatchValue(bytes)) counts.filtered += 1;
  }
  expect(Math.min(...Object.values(counts))).toBeGreaterThan(200);
});

test('the filter passes every name and path that matches as stored or as shown', () => {
  const paths = [
    '/App/Item-1.x',
    '/a/dubbo%3A%2F%2F10.0.0.1',
    '/rs,16020,1762160000000/a',
    '/a/\u212aelvin',
    '/a/(b)+',
  ];
  const texts = ['item-1.', 'app/', 'o://10', 'rs:16020', '2025-11', 'kelvin', '(b)+', 'Item', '\u212a'];
  let matches = 0;
  for (const path of paths)
    for (const text of texts)
      for (const [place, matchCase] of [
        ['name', false],
        ['name', true],
        ['path', false],
      ] as const) {
        if (new Matcher({ text, places: [place], matchCase }).simple(path, null, 'utf-8') === null) continue;
        const filter = new ZnodeFilter({
          text,
          matchCase,
          inName: place === 'name',
          inPath: place === 'path',
          kept: [],
        });
        expect(filter.mayMatchName(path, path.lastIndexOf('/') + 1), `${text} in ${path}`).toBe(true);
        matches += 1;
      }
  expect(matches).toBeGreaterThan(15);
});
