import { zstdCompressSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { unpackZstd } from '@/lib/data/parser-process/zstd';

const text = 'hello world '.repeat(50);
const first = zstdCompressSync(text);
const second = zstdCompressSync('second');
const skippable = Buffer.from('502a4d1802000000aabb', 'hex');

const unpacked = async (parts: readonly Uint8Array[], bytesMax = 1_000): Promise<string> =>
  Buffer.from(await unpackZstd(Buffer.concat(parts), bytesMax)).toString();

test('joins the frames of a value, and omits skippable ones', async () => {
  expect(await unpacked([first, skippable, second, skippable])).toBe(`${text}second`);
});

test('the limit applies to all frames together', async () => {
  expect(await unpacked([first, second], 606)).toBe(`${text}second`);
  for (const bytesMax of [605, 600, 599, 1])
    await expect(unpacked([first, second], bytesMax)).rejects.toThrow(/large/);
});

test('rejects a value that is cut off at any byte', async () => {
  const whole = Buffer.concat([first, second]);
  const accepted: number[] = [];
  for (let length = 1; length < whole.length; length += 1)
    if ((await unpacked([whole.subarray(0, length)]).catch(() => null)) !== null) accepted.push(length);
  expect(accepted).toEqual([first.length]);
});

test.each(['\0', 'garbage!'])('rejects %j after the last frame', async (rest) => {
  await expect(unpacked([first, Buffer.from(rest)])).rejects.toThrow(/frame|Zstandard|end of file/i);
});
