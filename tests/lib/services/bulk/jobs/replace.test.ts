import { gzipSync } from 'node:zlib';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import * as job from '@/app/api/clusters/[cluster]/jobs/[id]/route';
import * as jobs from '@/app/api/clusters/[cluster]/jobs/route';
import * as one from '@/app/api/clusters/[cluster]/searches/[id]/route';
import * as searches from '@/app/api/clusters/[cluster]/searches/route';
import type { JobView } from '@/lib/api/jobs';
import type { SearchView } from '@/lib/api/searches';
import { expandReplacement, type SearchPattern } from '@/lib/base/search-pattern';
import { openAcl } from '@/lib/protocol/data';
import { callRoute, cluster, type BodyOf } from '../../../../support/console-host';
import { toLegacy } from '../../../../support/legacy-encodings';
import { asUser, rulesWith } from '../../../../support/people';
import { serviceScene } from '../../../../support/service-scene';
import { until } from '../../../../support/wait';

const encodings = [
  { path: '/encodings', encoding: 'gbk' },
  { path: '/encodings/latin', encoding: 'iso-8859-1' },
] as const;
const scene = serviceScene(
  'replace',
  (port) => [cluster('c', [port], { juteMaxBuffer: 50_000, encodings })],
  rulesWith([{ name: 'all', who: ['*'], can: ['all'] }], { masked: [{ paths: ['/*/secret'] }] }),
);
const headers = asUser('ann');

async function create(root: string, values: Readonly<Record<string, Buffer | string>>): Promise<void> {
  await scene.client.create(root, null, openAcl, 'persistent');
  await Promise.all(
    Object.entries(values).map(([name, data]) =>
      scene.client.create(`${root}/${name}`, Buffer.from(data), openAcl, 'persistent'),
    ),
  );
}

async function search(path: string, pattern: SearchPattern): Promise<SearchView> {
  const body = { path, ...pattern, places: ['value'], previews: true } as const;
  const params = { id: (await callRoute(searches.POST, 'POST', 'c', { headers, body })).body.id };
  return until('the search ends', async () => {
    const view = (await callRoute(one.GET, 'GET', 'c', { headers, params })).body as SearchView;
    return view.state === 'running' ? undefined : view;
  });
}

const settled = (id: string): Promise<JobView> =>
  until('the job settles', async () => {
    const view = (await callRoute(job.GET, 'GET', 'c', { headers, params: { id } })).body as JobView;
    return ['planning', 'running'].includes(view.state) ? undefined : view;
  });
const plan = async (body: BodyOf<typeof jobs.POST>) =>
  settled((await callRoute(jobs.POST, 'POST', 'c', { headers, body })).body.id);
async function run({ id }: JobView): Promise<JobView> {
  await callRoute(job.POST, 'POST', 'c', { headers, params: { id }, body: {} });
  return settled(id);
}

const previewed = ({ results }: SearchView) =>
  results.map(({ path, preview }) => ({ path, version: preview!.version, czxid: preview!.czxid }));
const reasons = ({ left }: JobView) => Object.fromEntries(left.map(({ path, why }) => [path, why]));

async function valuesIn(root: string, names: readonly string[]): Promise<Record<string, string>> {
  const read = async (name: string) => (await scene.client.getData(`${root}/${name}`)).value.data!;
  return Object.fromEntries(
    await Promise.all(names.map(async (name) => [name, Buffer.from(await read(name)).toString('hex')])),
  );
}

const words = ['db-1.shop', 'DB-1.shop', 'db-22.shop', 'db-1xshop', '\r\n', '\n', ' ', 'İ', '库', '😀', '$1'];
const texts = fc
  .tuple(fc.constantFrom('', '\uFEFF'), fc.array(fc.constantFrom(...words), { maxLength: 8 }))
  .map(([bom, parts]) => `${bom}x ${parts.join('')}`);

/** Each model replaces without the product's code. */
const cases: readonly (readonly [SearchPattern, string, (text: string) => string])[] = [
  [
    { text: 'db-1.shop', syntax: 'text', matchCase: true },
    '$1$&',
    (text) => text.split('db-1.shop').join('$1$&'),
  ],
  [{ text: 'db-*.shop', syntax: 'glob', matchCase: false }, '', (text) => text.replace(/db-.*?\.shop/gi, '')],
  [
    { text: 'db-(\\d+)(x)?', syntax: 'regex', matchCase: false },
    '库$1$2$3$$<$&>',
    (text) => text.replace(/db-(\d+)(x)?/gi, '库$1$2$3$$<$&>'),
  ],
];

test.each(cases)('replacing %o changes what a model changes, and undo restores it', async (...row) => {
  const [pattern, replacement, model] = row;
  const root = `/${pattern.syntax}`;
  const plain = Object.fromEntries(
    (await fc.sample(texts, { seed: 69, numRuns: 40 })).map((text, n) => [n, text]),
  );
  const host = 'url=db-1.shop';
  const kept = {
    secret: host,
    gzip: gzipSync(host),
    utf16: Buffer.from(host, 'utf16le'),
    control: `${host}\0`,
    base64: Buffer.from(host).toString('base64'),
    excluded: host,
    changed: host,
    recreated: host,
    late: host,
  };
  await create(root, { ...plain, ...kept });
  await scene.client.create(`${root}/ephemeral`, Buffer.from(host), openAcl, 'ephemeral');
  const names = Object.keys({ ...plain, ...kept, ephemeral: host });
  const before = await valuesIn(root, names);

  const found = await search(root, pattern);
  expect(found).toMatchObject({ state: 'done', masked: 1, unreadable: 1 });
  expect(found.skipped.undecoded).toEqual([`${root}/utf16`]);
  const keptAs = (why: string) =>
    found.results.flatMap(({ path, preview }) => (preview!.kept === why ? [path.split('/')[2]] : [])).sort();
  expect([keptAs('binary'), keptAs('ephemeral')]).toEqual([['base64', 'control', 'gzip'], ['ephemeral']]);
  for (const [name, text] of Object.entries(plain)) {
    const matches = found.results.find(({ path }) => path === `${root}/${name}`)?.preview!.matches ?? [];
    expect(matches.length > 0).toBe(model(text) !== text);
    for (const { line, groups, anchor } of matches) {
      expect(expandReplacement(pattern, replacement, groups)).toBe(model(groups[0]!));
      const head = text.split(anchor.text, anchor.skips + 1).join(anchor.text);
      expect(head.split('\n')).toHaveLength(line);
    }
  }

  await scene.client.setData(`${root}/changed`, Buffer.from(host), 0);
  await scene.client.delete(`${root}/recreated`, 0);
  await scene.client.create(`${root}/recreated`, Buffer.from(host), openAcl, 'persistent');
  const chosen = previewed(found).filter(({ path }) => path !== `${root}/excluded`);
  const znodes = [
    ...chosen,
    ...['secret', 'absent'].map((name) => ({ path: `${root}/${name}`, version: 0 })),
  ];
  const planned = await plan({ kind: 'replaceText', ...pattern, replacement, znodes });
  const expected = {
    ...Object.fromEntries(keptAs('binary').map((name) => [name, 'binary'])),
    secret: 'notCompared',
    changed: 'changed',
    recreated: 'changed',
    ephemeral: 'ephemeral',
    absent: 'gone',
  };
  expect(reasons(planned)).toEqual(
    Object.fromEntries(Object.entries(expected).map(([name, why]) => [`${root}/${name}`, why])),
  );
  await scene.client.setData(`${root}/late`, Buffer.from(host), 0);
  expect((await run(planned)).faults).toMatchObject([{ path: `${root}/late`, code: 'CHANGED' }]);
  const replaced = Object.entries(plain).map(([name, text]) => [
    name,
    Buffer.from(model(text)).toString('hex'),
  ]);
  expect(await valuesIn(root, names)).toEqual({ ...before, ...Object.fromEntries(replaced) });

  expect(await run(await plan({ kind: 'restore', job: planned.id }))).toMatchObject({ state: 'done' });
  expect(await valuesIn(root, names)).toEqual(before);
});

test('a plan warns of broken JSON and YAML, and leaves out a value that would be too large', async () => {
  await create('/formats', {
    json: '{"host":"HOST"}',
    yaml: 'db:\n  host: "HOST"\n',
    text: 'the HOST',
    large: 'HOST '.repeat(9_000),
  });
  const pattern = { text: 'HOST', syntax: 'text', matchCase: true } as const;
  const znodes = previewed(await search('/formats', pattern));
  const planned = await plan({
    kind: 'replaceText',
    ...pattern,
    replacement: 'a"quote',
    escapes: 'never',
    znodes,
  });
  expect(planned.brokenFormats!.listed.map(({ format }) => format).sort()).toEqual(['JSON', 'YAML']);
  expect([planned.items, reasons(planned)]).toEqual([3, { '/formats/large': 'tooLarge' }]);
  const escaped = await plan({ kind: 'replaceText', ...pattern, replacement: 'a"quote', znodes });
  expect([escaped.escapedCount, escaped.brokenFormats, escaped.misread]).toEqual([2, undefined, undefined]);
  const valid = await plan({ kind: 'replaceText', ...pattern, replacement: 'db', znodes });
  expect([valid.items, valid.brokenFormats]).toEqual([4, undefined]);
});

test('a replacement writes the encoding of each value, and names a value that lacks a character', async () => {
  const gbk = (host: string): Buffer => toLegacy(`{"数据源配置誨b": "${host}"}`, 'gbk');
  const latin = toLegacy('Größe der db', 'latin1');
  await create('/encodings', { gbk: gbk('db'), secondByte: gbk('x'), latin });
  const pattern = { text: 'db', syntax: 'text', matchCase: true } as const;
  const found = await search('/encodings', pattern);
  expect(found.results.map(({ preview }) => preview!.kept)).toEqual([null, null]);
  const request = { kind: 'replaceText', ...pattern, znodes: previewed(found) } as const;
  const broken = await plan({ ...request, replacement: '"', escapes: 'never' });
  expect(broken.brokenFormats!.listed).toEqual([{ path: '/encodings/gbk', format: 'JSON' }]);
  const planned = await plan({ ...request, replacement: '生产库' });
  const lack = { encoding: 'iso-8859-1', character: '生 (U+751F)' };
  expect(planned.left).toEqual([{ path: '/encodings/latin', why: 'encoding', lack }]);
  expect(planned.encodings).toEqual({ count: 1, listed: [{ path: '/encodings/gbk', encoding: 'gbk' }] });
  await run(planned);
  expect(await valuesIn('/encodings', ['gbk', 'latin'])).toEqual({
    gbk: gbk('生产库').toString('hex'),
    latin: latin.toString('hex'),
  });
});
