import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { makePool } from '@/lib/data/protobuf/pool';
import { encodeText, joinByteArrays } from '@/lib/data/values/bytes';
import { ruleFinder } from '@/lib/data/values/path-rules';
import { openSchemas, schemaOf } from '@/lib/data/values/proto/schemas';
import { encoderOf, readValue } from '@/lib/data/values/read';
import { nodeBytes, orderBytes, shopFiles, textFile } from '../../../support/protobuf';

/** Decoding protobuf with message definitions that users provide. */

const registry = openSchemas(makePool(shopFiles).set);
const order = schemaOf(registry, 'shop.v1.Order')!;
const node = schemaOf(registry, 'shop.next.Node')!;
const hex = (digits: string): Uint8Array => new Uint8Array(Buffer.from(digits, 'hex'));
const json = (text: string | null): unknown => JSON.parse(text ?? 'null');

test('shows field names, enums, maps, timestamps, nested messages and exact 64-bit numbers', () => {
  expect(json(order.read(orderBytes))).toEqual({
    order_id: 'A-17',
    customer: '9007199254740993',
    state: 'STATE_PAID',
    lines: [{ sku: 'tea', count: 2, price: { currency: 'EUR', cents: '450', rate: { factor: 1.5 } } }],
    gifts: { Ada: { sku: 'cup' } },
    history: { '1700000000000': 'STATE_SENT' },
    placed_at: '2026-12-23T16:46:20.250Z',
    ratings: [-1, 5, 300],
    weights: [0.5, 1],
    discount: 0.1,
    serial: '18446744073709551615',
  });
});

test('protobuf editions keep explicit zeros, groups and unpacked repeated numbers', () => {
  expect(json(node.read(nodeBytes))).toEqual({ id: 0, next: { id: 7, codes: [1, -2] } });
  expect(node.write(node.read(nodeBytes)!)).toEqual(nodeBytes);
});

test('shows unknown fields by number and makes the value read-only', async () => {
  const newer = joinByteArrays([orderBytes, hex('a206036e6577')]);
  expect(json(order.read(newer))).toMatchObject({ order_id: 'A-17', 100: 'new' });
  const reading = await readValue(newer, { schema: order });
  expect(reading.form).toBe('schema');
  expect(encoderOf(reading, order)).toBeNull();
});

describe('a value that can be written back', () => {
  test('is edited as JSON, and numbers without quotes keep all digits', async () => {
    const reading = await readValue(orderBytes, { schema: order });
    const encode = encoderOf(reading, order)!;
    expect(encode(reading.text!)).toEqual(orderBytes);
    const edited = encode(reading.text!.replace('"9007199254740993"', '9007199254740995'))!;
    expect(json(order.read(edited))).toMatchObject({ customer: '9007199254740995' });
  });

  test('names an invalid enum value or unknown field in the error', () => {
    expect(() => order.write('{"state": "STOLEN"}')).toThrow(/STOLEN/);
    expect(() => order.write('{"colour": 1}')).toThrow(/colour/);
  });
});

test('values that do not match the schema are read as usual', async () => {
  for (const [bytes, form] of [
    [encodeText('{"order_id": "A-17"}'), 'utf-8'],
    [encodeText('ready'), 'utf-8'],
    [hex('fffefdfc00'), null],
  ] as const)
    expect(await readValue(bytes, { schema: order })).toMatchObject({ form });
});

test('the rule with the most specific path wins', () => {
  const rules = ['/', '/shop', '/*/orders', '/shop/orders', '/shop/orders/old'].map((path) => ({
    path,
    message: `for ${path}`,
  }));
  const pathFor = (path: string) => ruleFinder(rules)(path)?.path;
  expect(pathFor('/shop/orders/17')).toBe('/shop/orders');
  expect(pathFor('/shop/orders/old/3')).toBe('/shop/orders/old');
  expect(pathFor('/depot/orders/17')).toBe('/*/orders');
  expect(pathFor('/shop/ordersome')).toBe('/shop');
  expect(pathFor('/')).toBe('/');
  expect(ruleFinder(rules.slice(1))('/other')).toBeNull();
});

test('the reader never hangs or throws on a malformed value', async () => {
  const broken = fc
    .record({
      sample: fc.constantFrom(orderBytes, nodeBytes),
      at: fc.nat(),
      removed: fc.nat({ max: 6 }),
      added: fc.uint8Array({ maxLength: 6 }),
    })
    .map(({ sample, at, removed, added }) => {
      const from = at % (sample.length + 1);
      return joinByteArrays([sample.subarray(0, from), added, sample.subarray(from + removed)]);
    });
  await fc.assert(
    fc.property(fc.oneof(fc.uint8Array({ maxLength: 300 }), broken), (bytes) => {
      for (const schema of [order, node]) {
        const text = schema.read(bytes);
        expect(text === null || typeof json(text) === 'object').toBe(true);
      }
    }),
    { numRuns: 3_000, seed: 21 },
  );
});

test.each([
  ['a million empty messages', '2200'],
  ['messages in messages', '13'],
  ['unknown messages in messages', 'a2067f'],
  ['a list of small numbers', '52ffff3f01'],
  ['empty map entries', '2a00'],
])('stays within the size limit: %s', (_, part) => {
  const one = hex(part);
  const bytes = new Uint8Array(1_000_000);
  for (let at = 0; at < bytes.length; at += one.length) bytes.set(one.subarray(0, bytes.length - at), at);
  for (const schema of [order, node]) expect(schema.read(bytes)?.length ?? 0).toBeLessThan(5_000_000);
});

test('names such as constructor and toString work as ordinary names', () => {
  const text = 'message constructor { optional int32 toString = 1; optional constructor valueOf = 2; }';
  const { set, faults } = makePool([textFile('odd.proto', text)]);
  expect(faults).toEqual([]);
  const odd = schemaOf(openSchemas(set), 'constructor')!;
  expect(odd.read(hex('080112020802'))).toContain('"toString": 2');
});
