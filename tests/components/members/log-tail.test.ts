import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { fileTail } from '@/components/members/member/log-tail';
import { logTailChars } from '@/lib/api/limits';

const encodings = {
  plain: (text: string) => Buffer.from(text),
  'UTF-8 with a byte order mark': (text: string) => Buffer.from(`\ufeff${text}`),
  'UTF-16': (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le'),
  gzip: (text: string) => gzipSync(text),
};

test.each(Object.entries(encodings))(
  'reads the last complete lines of a file encoded as %s',
  async (_, encode) => {
    const line = 'WARN 磁盘 is slow\n';
    const tail = (count: number) => fileTail(new Blob([new Uint8Array(encode(`${line.repeat(count)}last`))]));
    expect(await tail(2)).toBe(`${line}${line}last`);
    expect((await tail(300_000)) === `${line.repeat(Math.floor((logTailChars - 5) / line.length))}last`).toBe(
      true,
    );
  },
);
