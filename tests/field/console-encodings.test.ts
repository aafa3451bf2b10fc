import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import * as declarations from '@/app/api/clusters/[cluster]/encodings/route';
import * as one from '@/app/api/clusters/[cluster]/searches/[id]/route';
import * as searches from '@/app/api/clusters/[cluster]/searches/route';
import { openValue } from '@/components/node/value/open-value';
import type { SearchView } from '@/lib/api/searches';
import { encodings, type Encoding } from '@/lib/base/encodings';
import { openAcl } from '@/lib/protocol/data';
import { Random } from '../sim/random';
import { compare, tree } from '../support/comparisons';
import { callRoute, cluster } from '../support/console-host';
import { exported, plan, run, upload } from '../support/import-jobs';
import { serviceScene } from '../support/service-scene';
import { until } from '../support/wait';

/** Takes random text in each encoding through the editor, search, Replace, sync, exports and imports. Python's codecs are the judge. */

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

function randomValues(seed: number, encoding: Encoding, ascii = syntax) {
  const random = new Random(seed);
  const character = (): string => {
    const [first, last] = random.pick(rangesOf(encoding));
    return random.chance(0.15) ? random.pick(ascii) : String.fromCodePoint(random.int(first, last));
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

async function search(path: string, text: string, previews: boolean): Promise<SearchView> {
  const body = { path, text, matchCase: true, places: ['value'], previews } as const;
  const params = { id: (await callRoute(searches.POST, 'POST', 'c', { body })).body.id };
  return until('the search ends', async () => {
    const view = (await callRoute(one.GET, 'GET', 'c', { params })).body as SearchView;
    return view.state === 'running' ? undefined : view;
  });
}

async function sync(from: string, to: string): Promise<void> {
  const sides = { left: tree('c', from), right: tree('c', to) };
  const { id } = await compare(sides, {}, 'c');
  await run(await plan({ kind: 'bringOver', path: to, comparison: id, lists: ['left'], paths: [] }));
  expect((await compare(sides, {}, 'c')).counts).toMatchObject({ left: 0, different: 0, undecoded: 0 });
}

test.each(encodings)('text in %s is edited, found, replaced and synced', async (encoding) => {
  const generated = randomValues(100 + encodings.indexOf(encoding), encoding, [...' abdx']);
  const used = generated.flatMap(({ text }) => text.match(/\P{ASCII}/gu) ?? []);
  const wanted = used[0]!;
  const replacement = `${used.at(-1)}z`;
  const texts = generated.map(({ text }) => text);
  const top = `/edited-${encoding}`;
  const source = `${top}/source`;
  await callRoute(declarations.PUT, 'PUT', 'c', { body: { path: top, encoding } });
  for (const path of [top, source]) await scene.client.create(path, null, openAcl, 'persistent');
  for (const [at, { bytes }] of generated.entries())
    await scene.client.create(`${source}/v${at}`, bytes, openAcl, 'persistent');

  const replaced = texts.map((text) => text.replaceAll(wanted, replacement));
  const expected = encodedByPython(replaced, encoding).map(({ bytes }) => bytes);
  for (const [at, { text, bytes }] of generated.entries()) {
    const open = await openValue(bytes, { encoding });
    expect([open.text, Buffer.from(open.encode!(replaced[at]!)!)]).toEqual([text, expected[at]]);
  }

  // An ASCII letter can also be the second byte of a character.
  for (const text of [wanted, 'a', 'd'])
    for (const previews of [false, true]) {
      const { results, undecoded } = await search(source, text, previews);
      const paths = texts.flatMap((value, at) => (value.includes(text) ? `${source}/v${at}` : []));
      expect([results.map(({ path }) => path).sort(), undecoded], text).toEqual([paths.sort(), 0]);
    }

  const { results } = await search(source, wanted, true);
  const znodes = results.map(({ path, preview }) => ({
    path,
    version: preview!.version,
    czxid: preview!.czxid,
  }));
  await run(await plan({ kind: 'replaceText', text: wanted, matchCase: true, replacement, znodes }));
  expect(await valuesAt(source, texts.length)).toEqual(expected);

  await sync(source, `/synced-${encoding}`);
  expect(await valuesAt(`/synced-${encoding}`, texts.length)).toEqual(
    replaced.map((text) => Buffer.from(text)),
  );
  await sync(`/synced-${encoding}`, `${top}/back`);
  expect(await valuesAt(`${top}/back`, texts.length)).toEqual(expected);
});
