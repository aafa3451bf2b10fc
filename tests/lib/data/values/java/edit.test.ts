import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { encoderOf, encodingErrorOf, readValue } from '@/lib/data/values/read';

/** Strings and numbers in serialized Java objects are replaced in place. */

const lines = readFileSync(path.join(import.meta.dirname, 'samples.tsv'), 'utf8')
  .trimEnd()
  .split('\n');
const opened = async (name: string) => {
  const hex = lines.find((line) => line.startsWith(`${name}\t`))!.split('\t')[2]!;
  const reading = await readValue(new Uint8Array(Buffer.from(hex, 'hex')));
  return { reading, encode: encoderOf(reading)! };
};
const said = async (bytes: Uint8Array | null): Promise<unknown> =>
  bytes === null ? null : JSON.parse((await readValue(bytes)).text!);

test.each([
  ['record', '"port": 80', '"port": 8443', { port: 8443 }],
  ['record', 'w3.example', 'another-host.example', { host: 'another-host.example', port: 80 }],
  ['HashMap', '"a": 1', '"a": 9007199254740993', { b: 2 }],
  ['ArrayList', '"b"', '"é😀"', ['é😀', 'a']],
  ['URI', 'nn1', 'nn2', 'hdfs://nn2.example:8020/flink/ha?x=1#y'],
  ['array of doubles', '0.5', '2.25', [2.25, 'NaN']],
] as const)('%s: %s becomes %s', async (name, from, to, wanted) => {
  const { reading, encode } = await opened(name);
  expect(encode(reading.text!)).toEqual(reading.inner);
  const edited = encode(reading.text!.replace(from, to));
  const now = await said(edited);
  if (typeof wanted === 'string') expect(now).toBe(wanted);
  else expect(now).toMatchObject(wanted);
});

test('rejects structural edits with a reason', async () => {
  const { reading, encode } = await opened('ArrayList');
  for (const text of ['["b"]', '["b", "a", "c"]', '["b", 1]', '{"b": "a"}', '["b", "a"'])
    expect(encode(text), text).toBeNull();
  expect(encodingErrorOf('["b"]', reading, '')).toBe('only strings and numbers can be changed here');
});

test('a collection whose order depends on its strings is read-only', async () => {
  expect((await opened('TreeSet')).encode).toBeNull();
});
