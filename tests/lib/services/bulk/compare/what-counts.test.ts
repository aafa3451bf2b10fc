import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { ComparedSide } from '@/lib/api/comparisons';
import { compareRules } from '@/lib/data/compare/rules';
import { openAcl, permissions } from '@/lib/protocol/data';
import { compareContents, type ContentsOptions } from '@/server/tools/data/compare-contents';
import { compare, linesOf, listed, tree } from '../../../../support/comparisons';
import { cluster } from '../../../../support/console-host';
import { upload } from '../../../../support/import-jobs';
import { Lines } from '../../../../support/lines';
import { plant } from '../../../../support/plant';
import { serviceScene } from '../../../../support/service-scene';
import { removeDir, tempDir } from '../../../../support/temp';

/** Which znodes count as differences, and which rules match nothing. Each case runs in the console and in zkData. */

const scene = serviceScene('what-counts', (port) => [cluster('a', [port])]);
let dir: string;
beforeAll(async () => void (dir = await tempDir('what-counts-files')));
afterAll(() => removeDir(dir));

interface Source {
  readonly side: ComparedSide;
  readonly name: string;
}

const live = (at: string): Source => ({ side: tree('a', at), name: `127.0.0.1:${scene.server.port}${at}` });

/** Without `paths` in its head, the file is one of release 1.0.0. */
async function backup(head: object, paths: readonly string[], at = '/'): Promise<Source> {
  const nodes = paths.map((one) => ({ path: one, data: btoa('x'), acl: null }));
  const lines = [{ format: 'zoodeck', version: 2, ...head }, ...nodes, { end: true, nodes: nodes.length }];
  const bytes = Buffer.from(lines.map((line) => JSON.stringify(line)).join('\n'));
  const { id } = await upload(bytes, 'a');
  await writeFile(path.join(dir, id), bytes);
  return { side: { kind: 'upload', upload: id, path: at }, name: `${path.join(dir, id)}:${at}` };
}

type Rules = Partial<Record<'ignore' | 'substitute', string[]>>;

async function byZkData(left: Source, right: Source, rules: Rules = {}, more: Partial<ContentsOptions> = {}) {
  const out = new Lines(1);
  const errors: string[] = [];
  const options = {
    isJson: true,
    hasAll: false,
    hasAcls: false,
    hasLayout: false,
    rules: compareRules(rules.ignore ?? [], rules.substitute ?? []),
    credentials: [],
    upTo: 0n,
    printError: (text: string) => void errors.push(text),
  };
  await compareContents([left.name, right.name], { ...options, ...more }, out);
  const rows = out.all.map((line) => JSON.parse(line));
  return { end: rows.pop(), lines: linesOf(rows), errors };
}

async function inBoth(left: Source, right: Source, rules: Rules = {}) {
  const view = await compare({ left: left.side, right: right.side, ...rules });
  const lines = linesOf(await listed(view, { limit: 1_000 }));
  const tool = await byZkData(left, right, rules);
  expect(tool.lines).toEqual(lines);
  expect(tool.end.unmatchedRules).toEqual(view.unmatchedRules);
  expect(tool.end.missing).toBe((['left', 'right'] as const).find((name) => view[name].isMissing));
  expect(tool.end.savedPaths).toEqual({ left: view.left.savedPaths, right: view.right.savedPaths });
  return { view, lines, errors: tool.errors };
}

test('compares numbered znodes, and a child named zookeeper, but no ephemerals', async () => {
  await plant(scene.client, {
    '/old/shop-0012345678/key': 'x',
    '/old/zookeeper': 'a',
    '/new/zookeeper': 'b',
  });
  await scene.client.create('/old/lock-', null, openAcl, 'ephemeralSequential');
  expect((await inBoth(live('/old'), live('/new'))).lines).toEqual([
    'left /shop-0012345678',
    'left /shop-0012345678/key',
    'different /zookeeper: value',
  ]);
});

test('a missing root is an empty side, on either side and in a file', async () => {
  await plant(scene.client, { '/there/a': 'x' });
  const file = await backup({ root: '/deleted' }, ['', '/a']);
  const lacking = await backup({ root: '/deleted' }, ['', '/a'], '/none');
  for (const [has, lacks] of [
    [live('/there'), live('/typo/deep')],
    [file, live('/deleted')],
    [live('/there'), lacking],
  ] as const) {
    const right = await inBoth(has, lacks);
    expect([right.lines, right.view.right.isMissing]).toEqual([['left /', 'left /a'], true]);
    const left = await inBoth(lacks, has);
    expect([left.lines, left.view.left.isMissing]).toEqual([['right /', 'right /a'], true]);
  }
  const both = await compare({ left: lacking.side, right: tree('a', '/typo') });
  expect(both.error?.message).toContain('Neither /deleted/none in The file nor /typo in a exists.');
  await expect(
    byZkData(live('/typo'), live('/there'), {}, { onDifference: () => undefined }),
  ).rejects.toThrow(
    /^No plan was written\. .*\/typo does not exist, so a sync would delete all of .*\/there\./,
  );
});

test.each([
  ['an earlier release', {}],
  ['this release', { paths: ['/site/app', '/site/team/cfg'] }],
])('a backup of %s counts only inside its saved paths', async (_, head) => {
  if ((await scene.client.exists('/site')).value === null)
    await plant(scene.client, {
      '/site/app': 'x',
      '/site/app/new': 'x',
      '/site/team/cfg': 'x',
      '/site/team/b': 'x',
      '/site/other': 'x',
    });
  const fileAt = (at: string) => backup({ root: '/site', ...head }, ['/app', '/app/gone', '/team/cfg'], at);
  const { view, lines, errors } = await inBoth(await fileAt('/'), live('/site'));
  expect(lines).toEqual(['left /app/gone', 'right /app/new']);
  expect(view.left).toMatchObject({ isMissing: false, savedPaths: ['/site/app', '/site/team/cfg'] });
  expect(errors.join()).toContain('covers only /site/app, /site/team/cfg.');
  expect((await inBoth(live('/site'), await fileAt('/'))).lines).toEqual([
    'right /app/gone',
    'left /app/new',
  ]);
  expect((await inBoth(await fileAt('/team'), live('/site/team'))).lines).toEqual([]);
  const outside = await fileAt('/other');
  const refusal = 'does not cover /site/other. It has /site/app, /site/team/cfg.';
  expect((await compare({ left: outside.side, right: tree('a', '/site/other') })).error?.message).toContain(
    refusal,
  );
  await expect(byZkData(outside, live('/site/other'))).rejects.toThrow(refusal);
});

test('names the rules that match nothing, and none that only look so', async () => {
  const same = '{"same":1,"url":"a\\u002ddb","inner":"{\\"deep\\":1}"}';
  await plant(scene.client, { '/app/junk/a': 'x', '/app/db': same, '/app/yml': 'pool: 15\nhost: dev\n' });
  await plant(scene.client, { '/prod/db': same, '/prod/yml': 'pool: 15\nextra: only-right\n' });
  const packed = gzipSync('{"zipped":"packed-db"}');
  for (const at of ['/app/gz', '/prod/gz']) await scene.client.create(at, packed, openAcl, 'persistent');
  const matching = {
    ignore: ['/junk/*', '/db#$.same', '/yml#$.extra', '/db#$.inner.deep', '/gz#$.zipped'],
    substitute: ['a-db=b-db', 'packed-db=x', '/yml#$.host: dev=prod'],
  };
  const unmatched = {
    ignore: ['/app/junk', '/prod/db#$.same', '/apple', '/db#$.url.port', '/yml#$.dev', '/none#$.same'],
    substitute: ['only-right=x', '/yml#$.pool: 5=20', '/yml#$.pool: dev=prod', '/app/yml#$.host: dev=prod'],
  };
  const { view, errors } = await inBoth(live('/app'), live('/prod'), {
    ignore: [...matching.ignore, ...unmatched.ignore],
    substitute: [...matching.substitute, ...unmatched.substitute],
  });
  expect(view.unmatchedRules.map(({ rule }) => rule)).toEqual([...unmatched.ignore, ...unmatched.substitute]);
  expect(view.unmatchedRules.flatMap(({ suggestion }) => suggestion ?? [])).toEqual([
    '/junk',
    '/db#$.same',
    '/yml#$.host: dev=prod',
  ]);
  expect(errors).toContain(
    '--ignore /app/junk matches nothing. Paths begin below the roots of both sides. Did you mean /junk?',
  );
});

test('does not report a rule that could match what was not read', async () => {
  await plant(scene.client, { '/part/closed/inside': 'x', '/whole/closed': 'x' });
  await scene.client.setACL('/part/closed', [{ ...openAcl[0]!, perms: permissions.WRITE }], -1);
  const rules = { ignore: ['/closed/inside', '#$.any', '/elsewhere'], substitute: ['any=x'] };
  const view = await compare({ left: tree('a', '/part'), right: tree('a', '/whole'), ...rules });
  expect((await byZkData(live('/part'), live('/whole'), rules)).end.unmatchedRules).toEqual(
    view.unmatchedRules,
  );
  expect(view.unmatchedRules.map(({ rule }) => rule)).toEqual(['/elsewhere']);
});

test('zkData plans no children of an ignored znode that the target lacks', async () => {
  await plant(scene.client, { '/from/junk/a': 'x', '/from/kept/a': 'x', '/to/kept': 'x' });
  const planned: string[] = [];
  const onDifference = ({ path: at }: { readonly path: string }) => void planned.push(at);
  const { errors } = await byZkData(
    live('/from'),
    live('/to'),
    { ignore: ['/junk', '/kept'] },
    { onDifference },
  );
  expect(planned).toEqual(['/kept/a']);
  expect(errors).toEqual(['/junk/a is not in the plan: the second side lacks an ancestor that is ignored.']);
});

test.each([1, 2, 3])(
  'seed %i: folded rows and their insides are the whole list, page by page',
  async (seed) => {
    let state = seed;
    const random = (below: number): number => (state = (state * 48_271) % 2_147_483_647) % below;
    const sides: [string[], string[]] = [[''], ['']];
    const grow = (parent: string, owners: readonly (0 | 1)[], depth: number): void => {
      for (let at = 0; at < [6, 12, 40, 0][depth]!; at += 1) {
        const own = owners.length > 1 && random(3) === 0 ? [owners[random(2)]!] : owners;
        const child = `${parent}/n${['', '-', ' x'][at % 3]}${at}`;
        for (const side of own) sides[side].push(child);
        grow(child, own, depth + 1);
      }
    };
    grow('', [0, 1], 0);
    const view = await compare({
      left: (await backup({}, sides[0])).side,
      right: (await backup({}, sides[1])).side,
    });
    const all = async (query: Record<string, string> = {}) => {
      const rows = await listed(view, { ...query, limit: 300 });
      for (let before = 0; rows.length - before === 300;) {
        before = rows.length;
        rows.push(...(await listed(view, { ...query, limit: 300, after: rows.at(-1)!.seq })));
      }
      return rows;
    };
    const flat = await all();
    expect(flat.length).toBe(view.counts!.left + view.counts!.right);
    expect(flat.length).toBeGreaterThan(1_000);
    const paths = new Set(flat.map((row) => row.path));
    const folded = await all({ fold: '1' });
    expect(linesOf(folded)).toEqual(linesOf(flat.filter((row) => !paths.has(path.dirname(row.path)))));
    for (const row of folded.filter((one) => one.path.split('/').length < 4)) {
      const inside = flat.filter((one) => one.path.startsWith(`${row.path}/`));
      expect([row.descendants, await all({ below: row.path })]).toEqual([inside.length, inside]);
    }
    expect(linesOf(await all({ fold: '1', text: '/n39' }))).toEqual(
      linesOf(flat.filter((row) => row.path.includes('/n39'))),
    );
  },
);
