import { gzipSync } from 'node:zlib';

/** Values and files that cost a parser much more than their size suggests. Each is generated once, on first use. */

const MiB = 1_048_576;
const lines = (count: number, line: (index: number) => string): string =>
  Array.from({ length: count }, (_, index) => line(index)).join('');

function made(makers: Record<string, () => string | Buffer>): Record<string, () => Buffer> {
  return Object.fromEntries(
    Object.entries(makers).map(([name, make]) => {
      let bytes: Buffer | undefined;
      return [name, () => (bytes ??= Buffer.from(make()))];
    }),
  );
}

/** Gzip members can be concatenated, so a large file needs almost no compression time. */
const packed = (before: string, text: string, mebibytes: number, after = ''): Buffer =>
  Buffer.concat([
    gzipSync(before),
    ...Array<Buffer>(mebibytes).fill(gzipSync(text.repeat(Math.floor(MiB / text.length)))),
    gzipSync(after),
  ]);

/** These fit into a znode. */
export const hostileValues = made({
  'wide.json': () => `{"nodes":[${lines(50_000, (n) => `{"port":${n}},`)}0]}`,
  'deep.json': () => '['.repeat(400_000) + ']'.repeat(400_000),
  'keys.yaml': () => lines(13_000, (n) => `k${n}: 1\n`),
  'deep.yaml': () => `a: ${'['.repeat(60_000)}`,
  'aliases.yaml': () =>
    `a0: &a0 [x]\n${lines(30, (n) => `a${n + 1}: &a${n + 1} [*a${n}, *a${n}, *a${n}]\n`)}`,
  'wide.xml': () => `<a>${'<b c="1"/>'.repeat(12_000)}</a>`,
  'open.xml': () => '<a '.repeat(40_000),
  'keys.properties': () => lines(9_000, (n) => `a.b.k${n}=1\n`),
  'letters.txt': () => 'a'.repeat(900_000),
  'blanks.txt': () => `a${' '.repeat(100_000)}b`,
  'zeros.gz': () => gzipSync(Buffer.alloc(15 * MiB)),
  'fields.gz': () => gzipSync(Buffer.alloc(2 * MiB, '\x08\x01')),
  'lists.gz': () => gzipSync(`[${'[],'.repeat(600_000)}0]`),
});

const backupHead = (root: string): string =>
  `${JSON.stringify({ format: 'zoodeck', version: 1, cluster: 'main', root })}\n`;

export const hostileFiles = {
  ...hostileValues,
  ...made({
    'objects.json.gz': () => packed('[', '{},', 60, '{}]'),
    'empty-lines.txt.gz': () => packed('', '\n', 30, 'a'),
    'cells.csv.gz': () => packed('path,value\n/a', ',', 30),
    'long-line.jsonl.gz': () => packed(backupHead('/'), 'a', 300),
    'acl.jsonl.gz': () => packed(`${backupHead('/')}{"path":"","data":null,"acl":[`, '1,', 20, '1]}\n'),
    'many.proto': () => `syntax = "proto3";\n${lines(30_000, (n) => `message M${n} { M${n} a = 1; }\n`)}`,
    'deep.proto': () => 'message A {'.repeat(50_000),
  }),
};
