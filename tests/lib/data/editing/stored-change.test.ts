import { expect, test } from 'vitest';
import { reviewStored } from '@/lib/data/editing/review/stored-change';
import { unpackZstd } from '@/lib/data/parser-process/zstd';
import { encodeAs } from '@/lib/data/values/encode-text';
import type { Encoding } from '@/lib/base/encodings';

const gbk = (text: string) => encodeAs(text, 'gb18030')!;

async function linesOf(before: Uint8Array, after: Uint8Array, encoding: Encoding = 'utf-8') {
  const { value } = await reviewStored({ path: '/db', encoding, before, after }, unpackZstd);
  return value.changes.map((change) => `${change.before} → ${change.after}`);
}

test('a review reads both values in the declared encoding', async () => {
  const old = gbk('name=订单服务\nx=1');
  expect(await linesOf(old, gbk('name=订单服务\nx=2'), 'gbk')).toEqual(['1 → 2']);
  expect(await linesOf(old, Buffer.from('name=orders\nx=1'), 'gbk')).toEqual(['订单服务 → orders']);
  expect(await linesOf(gbk('系统'), gbk('状态'), 'gbk')).toEqual(['系统 → 状态']);
});

test('a review shows carriage returns only if the line ends change', async () => {
  const old = Buffer.from('# old\r\nx=1\r\n');
  expect(await linesOf(old, Buffer.from('# new\r\nx=1\r\n'))).toEqual(['# old → # new']);
  expect((await linesOf(old, Buffer.from('# new\nx=1\n'))).join()).toContain('\r');
});
