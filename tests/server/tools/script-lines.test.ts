import { Readable } from 'node:stream';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { encodings, type Encoding } from '@/lib/base/encodings';
import { encodeAs } from '@/lib/data/values/encode-text';
import { scriptLines } from '@/server/tools/cli/input-lines';

function linesOf(bytes: Uint8Array, declared: Encoding, chunkBytes = 1): Promise<string[]> {
  const chunks = Array.from({ length: Math.ceil(bytes.length / chunkBytes) }, (_, at) =>
    Buffer.from(bytes.subarray(at * chunkBytes, (at + 1) * chunkBytes)),
  );
  return Array.fromAsync(scriptLines(Readable.from(chunks), declared, 'Stopped.'));
}

test('a script has the same lines in every encoding, however it is cut into chunks', async () => {
  // U+4E0A, U+4E0D and U+0A0D have the bytes of LF and CR in UTF-16.
  const line = fc.array(fc.constantFrom(...'a 上不\u0a0d表ä\u2028\ufffd😀'), { minLength: 1 });
  const scripts = fc.record({
    lines: fc.array(line, { maxLength: 5 }),
    end: fc.constantFrom('\n', '\r\n', '\r'),
    encoding: fc.constantFrom(...encodings),
    isMarked: fc.boolean(),
    chunkBytes: fc.integer({ min: 1, max: 40 }),
  });
  await fc.assert(
    fc.asyncProperty(scripts, async ({ lines, end, encoding, isMarked, chunkBytes }) => {
      const texts = lines.map((chars) => `x${chars.filter((char) => encodeAs(char, encoding)).join('')}`);
      const mark = isMarked && encoding.startsWith('utf') && texts.length > 0 ? '\ufeff' : '';
      const bytes = encodeAs(mark + texts.join(end), encoding)!;
      expect(await linesOf(bytes, mark === '' ? encoding : 'gbk', chunkBytes)).toEqual(texts);
    }),
  );
});

test.each<[Encoding, string, string]>([
  ['utf-8', 'ls /\r\n\r\nset /a \xb6\xa9', 'Line 3 is not UTF-8. Stopped.'],
  ['gbk', 'ls /\nset /a \xb6\nls /', 'Line 2 is not GBK. Stopped.'],
  ['utf-8', '\xff\xfea\0\n\0b', 'Line 2 is not UTF-16LE. Stopped.'],
])('names the line that is not %s, and the option', async (declared, bytes, message) => {
  await expect(linesOf(Buffer.from(bytes, 'latin1'), declared)).rejects.toThrow(
    new RegExp(`^${message} .* --encoding`),
  );
});
