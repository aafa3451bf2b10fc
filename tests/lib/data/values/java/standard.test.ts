import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { readValue } from '@/lib/data/values/read';

/**
 * Each line has a name, the expected output (what Java prints, or our JSON) and the bytes. JavaSamples.java generated
 * the first file.
 */
const samples = ['samples.tsv', 'guava.tsv'].flatMap((file) =>
  readFileSync(path.join(import.meta.dirname, file), 'utf8')
    .trimEnd()
    .split('\n')
    .map((line) => line.split('\t') as [string, string, string]),
);

test.each(samples)('%s: %s', async (_, printed, hex) => {
  const { text, form } = await readValue(new Uint8Array(Buffer.from(hex, 'hex')));
  expect(form).toBe('javaObject');
  if (/^[[{"]/.test(printed)) expect(JSON.parse(text!)).toEqual(JSON.parse(printed));
  else expect(text!.replace(/^"(.*)"$/, '$1')).toBe(printed);
});
