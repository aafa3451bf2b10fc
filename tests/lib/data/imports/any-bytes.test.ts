import * as fc from 'fast-check';
import { strToU8, zipSync } from 'fflate';
import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { ApiError } from '@/lib/api/errors';
import { csvEnd, csvHead, csvRows } from '@/lib/services/bulk/transfer/export-csv';
import { parseImport } from '@/lib/data/imports/parse';

/** Any file is either parsed or rejected with a clear message. */

const tree = [
  { h: { path: '/a', data: 'aGk=', acl: [{ id: 'anyone', scheme: 'world', permissions: ['read'] }] }, t: [] },
];
const row = (path: string, text: string) =>
  csvRows({ path, data: Buffer.from(text), readable: true, stat: null });
const samples = [
  '# zkui\n/app=url=a=b\\nc\n-/app/old\n',
  'server.port=8080\n#---\nspring.config.activate.on-profile=dev\na=\\u00e4\\\n  b\n',
  'server: {port: 8080}\nlist: &a\n  - 1\n  - x: "y"\n---\nspring.profiles: dev\nb: *a\n',
  JSON.stringify(tree),
  '{"/a": {"content": "MQ==", "acls": [{"perms": 31, "scheme": "world", "id": "anyone"}]}}',
  csvHead('/a') + row('/a/b', "=1\n'x,") + row('/a/c', '007') + csvEnd,
].map((text) => Buffer.from(text));
samples.push(
  gzipSync(samples[0]!),
  Buffer.from(zipSync({ 'a/b.txt': strToU8('hello '.repeat(20)), 'a/c/': strToU8('') })),
);

const bytes = fc.uint8Array({ maxLength: 30 });
/** A sample with some bytes replaced or removed. */
const damaged = fc
  .record({
    sample: fc.constantFrom(...samples),
    at: fc.double({ min: 0, max: 1, noNaN: true }),
    drop: fc.nat(20),
    put: bytes,
  })
  .map(({ sample, at, drop, put }) => {
    const start = Math.floor(at * sample.length);
    return Buffer.concat([sample.subarray(0, start), put, sample.subarray(start + drop)]);
  });
const names = fc.constantFrom('', 'a.yml', 'a.properties', 'a.csv', 'a.json');

async function isClear(file: Buffer, name: string): Promise<void> {
  try {
    const { nodes } = await parseImport(file, { name });
    for (const { path } of nodes) expect(path).toMatch(/^(\/[^\0]|$)/);
  } catch (error) {
    expect(error).toBeInstanceOf(ApiError);
    expect((error as ApiError).code).toBe('BAD_REQUEST');
    expect((error as ApiError).message).toMatch(
      /^The file (cannot be imported|has an error in line \d+): .{3}/,
    );
  }
}

test('parses damaged files and random bytes, or rejects them with a clear message', async () => {
  await fc.assert(
    fc.property(
      fc.oneof(
        damaged,
        bytes.map((some) => Buffer.from(some)),
      ),
      names,
      isClear,
    ),
    { seed: 16, numRuns: 3_000 },
  );
});

test('does not hang or crash on long files that repeat one token', async () => {
  const long = 10_000;
  const units = [
    '[',
    '{"a":',
    '- ',
    'a:\n ',
    '"',
    '"a",',
    '\\',
    '/',
    '/*',
    '=',
    ',',
    "'",
    '\n',
    ' ',
    '\t',
    'a: &a [*a]\n',
    '/a=',
    '\\\n',
    '<',
  ];
  for (const unit of units) {
    const text = unit.repeat(Math.ceil(long / unit.length));
    for (const start of ['', '/a=b=', 'a: ', 'path,value\n/a,', 'a=', '['])
      for (const name of ['', 'a.yml']) await isClear(Buffer.from(start + text), name);
  }
});
