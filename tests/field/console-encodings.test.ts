import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import * as declarations from '@/app/api/clusters/[cluster]/encodings/route';
import { encodings, type Encoding } from '@/lib/base/encodings';
import { openAcl } from '@/lib/protocol/data';
import { Random } from '../sim/random';
import { callRoute, cluster } from '../support/console-host';
import { exported, plan, run, upload } from '../support/import-jobs';
import { serviceScene } from '../support/service-scene';

/** Takes random text in each encoding through the exports and the import. Python's codecs are the judge. */

const scene = serviceScene('console-encodings', (port) => [cluster('c', [port])]);

const syntax = [...' \n\t"\'\\#:,;=[{|&*019ax'];
const letters = [
  [0xc0, 0x17f],
  [0x410, 0x44f],
  [0x3041, 0x3093],
  [0x4e00, 0x9fa5],
  [0xac00, 0xd7a3],
  [0x1f600, 0x1f640],
] as const;

/** Drops the characters that the encoding lacks. */
const judge = `import json, sys
codec = sys.argv[1]
encoded = [text.encode(codec, 'ignore') for text in json.loads(sys.stdin.buffer.read())]
print(json.dumps([{'text': one.decode(codec), 'hex': one.hex()} for one in encoded]))`;
/** Python's Big5 has kana where the standard has none, and its EUC-JP has letters that browsers only read. */
const codecs: Partial<Record<Encoding, string>> = { 'euc-kr': 'cp949' };
const rangesOf = (encoding: Encoding) =>
  encoding === 'big5' ? letters.slice(3) : encoding === 'euc-jp' ? letters.slice(1, 3) : letters;

function encodedByPython(texts: readonly string[], encoding: Encoding) {
  const input = JSON.stringify(texts);
  const output = execFileSync('/usr/bin/python3', ['-c', judge, codecs[encoding] ?? encoding], { input });
  const found = JSON.parse(output.toString()) as { text: string; hex: string }[];
  return found.map(({ text, hex }) => ({ text, bytes: Buffer.from(hex, 'hex') }));
}

function randomValues(seed: number, encoding: Encoding) {
  const random = new Random(seed);
  const character = (): string => {
    const [first, last] = random.pick(rangesOf(encoding));
    return random.chance(0.15) ? random.pick(syntax) : String.fromCodePoint(random.int(first, last));
  };
  const text = (): string => Array.from({ length: random.int(0, 40) }, character).join('');
  return encodedByPython(Array.from({ length: 20 }, text), encoding);
}

const valuesAt = (top: string, count: number) =>
  Promise.all(
    Array.from({ length: count }, async (_, at) => (await scene.client.getData(`${top}/v${at}`)).value.data),
  );

test.each(encodings)('text in %s keeps its characters and its bytes', async (encoding) => {
  const values = randomValues(encodings.indexOf(encoding) + 1, encoding);
  const stored = values.map(({ bytes }) => bytes);
  const inUtf8 = values.map(({ text }) => Buffer.from(text));
  const top = `/${encoding}`;
  await callRoute(declarations.PUT, 'PUT', 'c', { body: { path: top, encoding } });
  for (const path of [top, `${top}/source`]) await scene.client.create(path, null, openAcl, 'persistent');
  for (const [at, bytes] of stored.entries())
    await scene.client.create(`${top}/source/v${at}`, bytes, openAcl, 'persistent');

  for (const format of ['csv', 'properties', 'yaml', 'json', 'zip', 'backup']) {
    const { id } = await upload(await exported(`${top}/source`, format));
    const request = { kind: 'import', upload: id, overwrite: true } as const;
    expect(await plan({ ...request, path: `${top}/source` }), format).toMatchObject({ items: 0, left: [] });
    const elsewhere = format === 'zip' || format === 'backup' ? stored : inUtf8;
    for (const [path, wanted] of [
      [`${top}/${format}`, stored],
      [`/plain-${encoding}-${format}`, elsewhere],
    ] as const) {
      await run(await plan({ ...request, path }));
      expect(await valuesAt(path, values.length), path).toEqual(wanted);
    }
  }

  const json = JSON.stringify(Object.fromEntries(values.map(({ text }, at) => [`/v${at}`, text])));
  const file = encodedByPython([json], encoding)[0]!.bytes.toString('base64');
  await run(await plan({ kind: 'import', path: `/read-${encoding}`, file, encoding, overwrite: true }));
  expect(await valuesAt(`/read-${encoding}`, values.length)).toEqual(inUtf8);
});
