import { deflateSync, gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { readValue } from '@/lib/data/values/read';

function field(number: number, content: Uint8Array | string): Buffer {
  const bytes = Buffer.from(content);
  const length: number[] = [];
  for (let left = bytes.length; left > 0 || length.length === 0; left >>>= 7)
    length.push((left & 127) | (left > 127 ? 128 : 0));
  return Buffer.concat([Buffer.from([number * 8 + 2, ...length]), bytes]);
}
const entry = (...packed: Uint8Array[]) =>
  Buffer.concat([field(1, 'app:cart'), ...packed.map((bytes) => field(3, bytes))]);
const shown = async (bytes: Uint8Array): Promise<unknown> => JSON.parse((await readValue(bytes)).text!);

test('a compressed field shows its text or its message, and names the compression', async () => {
  expect(await shown(entry(gzipSync(field(2, '/shop/cart'))))).toEqual({
    1: 'app:cart',
    3: { gzip: { 2: '/shop/cart' } },
  });
  expect(await shown(entry(deflateSync('{"port": 80}')))).toMatchObject({ 3: { zlib: '{"port": 80}' } });
});

test('a damaged field and fields beyond the size limit stay compressed', async () => {
  const damaged = gzipSync('some text of a field').subarray(0, -1);
  expect(await shown(entry(damaged))).toMatchObject({ 3: `0x${damaged.toString('hex')}` });
  const large = gzipSync('a'.repeat(1_500_000));
  const { 3: fields } = (await shown(entry(large, large, large))) as { 3: unknown[] };
  expect(fields.map((one) => typeof one)).toEqual(['object', 'string', 'string']);
});
