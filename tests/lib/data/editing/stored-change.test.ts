import { expect, test } from 'vitest';
import { reviewStored } from '@/lib/data/editing/review/stored-change';
import { unpackZstd } from '@/lib/data/parser-process/zstd';
import { encodeAs } from '@/lib/data/values/encode-text';

const gbk = (text: string) => encodeAs(text, 'gb18030')!;

async function linesOf(before: Uint8Array, after: Uint8Array) {
  const { value } = await reviewStored({ path: '/db', before, after }, unpackZstd);
  return value.changes.map((change) => `${change.before} → ${change.after}`);
}

test('a review names a change of the encoding first, and none for ASCII', async () => {
  const old = gbk('name=订单服务\nx=1');
  expect(await linesOf(old, Buffer.from('name=订单服务\nx=2'))).toEqual(['GBK → UTF-8', '1 → 2']);
  expect(await linesOf(old, Buffer.from('name=订单服务\nx=1'))).toEqual(['GBK → UTF-8']);
  expect(await linesOf(old, gbk('name=订单服务\nx=2'))).toEqual(['1 → 2']);
  expect(await linesOf(old, Buffer.from('name=orders\nx=1'))).toEqual(['订单服务 → orders']);
});

test('a review shows carriage returns only if the line ends change', async () => {
  const old = Buffer.from('# old\r\nx=1\r\n');
  expect(await linesOf(old, Buffer.from('# new\r\nx=1\r\n'))).toEqual(['# old → # new']);
  expect((await linesOf(old, Buffer.from('# new\nx=1\n'))).join()).toContain('\r');
});
