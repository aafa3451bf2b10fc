import type { ChildProcess } from 'node:child_process';
import { gzipSync } from 'node:zlib';
import { afterEach, beforeAll, expect, test, vi } from 'vitest';
import * as preview from '@/app/api/clusters/[cluster]/checks/preview/route';
import * as job from '@/app/api/clusters/[cluster]/jobs/[id]/route';
import * as jobs from '@/app/api/clusters/[cluster]/jobs/route';
import * as search from '@/app/api/clusters/[cluster]/searches/[id]/route';
import * as searches from '@/app/api/clusters/[cluster]/searches/route';
import { consoleHost, installHost } from '@/lib/config/host';
import { parseOne } from '@/lib/services/core/parser-pool/parse';
import { compare, linesOf, listed, tree } from '../../../../support/comparisons';
import {
  callRoute,
  cluster,
  type BodyOf,
  type RunRoute,
  type CallOptions,
} from '../../../../support/console-host';
import { plant } from '../../../../support/plant';
import { serviceScene } from '../../../../support/service-scene';
import { until } from '../../../../support/wait';

/** The real parser processes, with a heap so small that values exhaust it quickly. */

const heapMiB = 32;
const lists = (count: number): string => `{"a":1,"b":[${'[],'.repeat(count)}0]}`;
const scene = serviceScene('parsers', (port) => [cluster('a', [port])]);
const started: ChildProcess[] = [];

beforeAll(async () => {
  const host = consoleHost();
  installHost({
    ...host,
    startProgram(name, args, _, serialization) {
      started.push(host.startProgram(name, args, heapMiB, serialization));
      return started.at(-1)!;
    },
  });
  await plant(scene.client, {
    '/left/a': '{"a":1,"b":2}',
    '/left/huge': lists(300_000),
    '/left/z': '{"a":1,"b":2}',
    '/right/a': '{"b":2,"a":5}',
    '/right/huge': ` ${lists(300_000)}`,
    '/right/z': '{"a":5,"b":3}',
  });
});
afterEach(() => void vi.useRealTimers());

async function finished<Start extends RunRoute, Read extends RunRoute>(
  start: Start,
  read: Read,
  body: BodyOf<Start>,
) {
  const params: CallOptions['params'] = { id: (await callRoute(start, 'POST', 'a', { body })).body.id };
  return until('the work ends', async () => {
    const { body: view } = await callRoute(read, 'GET', 'a', { params });
    return ['running', 'planning'].includes(view.state) ? undefined : view;
  });
}

test('a value that exhausts the parser counts as different and is skipped by a sync', async () => {
  const view = await compare({ left: tree('a', '/left'), right: tree('a', '/right'), ignore: ['#$.a'] });
  expect(linesOf(await listed(view))).toEqual(['different /huge: value', 'different /z: value']);
  const sync = { kind: 'bringOver', path: '/right', comparison: view.id, lists: ['different'] } as const;
  const planned = JSON.stringify(await finished(jobs.POST, job.GET, sync));
  expect(planned).toContain('{"path":"/right/huge","why":"parserLimit"}');
  expect(planned).toContain('{"op":"set","path":"/right/z"}');
});

test('a check reports a value that exhausts the parser as unreadable', async () => {
  // A check's parser needs little memory per item, so the value must be larger to exceed the heap by a safe margin.
  await plant(scene.client, { '/checked/a': '{"a":1}', '/checked/huge': gzipSync(lists(690_000)) });
  const body = { name: 'a', path: '/checked/*', expect: { value: { json: '$.a', is: 1 } } };
  const { body: result } = await callRoute(preview.POST, 'POST', 'a', { body });
  expect(result.findings).toEqual([
    {
      path: '/checked/huge',
      text: '/checked/huge cannot be read: parsing its value takes too much time or memory',
    },
  ]);
});

test('a search counts a value that exhausts the parser as unreadable, but matches its name', async () => {
  await plant(scene.client, {
    '/packed/b': gzipSync(Buffer.alloc(3_000_000, '\x01 text ').fill(0xff, 0, 1)),
  });
  const view = await finished(searches.POST, search.GET, {
    path: '/packed',
    text: 'b',
    places: ['name', 'value'],
  });
  expect(view).toMatchObject({
    state: 'done',
    unreadable: 1,
    results: [{ path: '/packed/b', places: ['name'] }],
  });
});

test('rejects an import that exhausts the parser and names the file', async () => {
  const file = Buffer.from(lists(2_000_000)).toString('base64');
  const body = {
    kind: 'import',
    path: '/new',
    file,
    name: 'big.json',
    overwrite: false,
    prune: false,
  } as const;
  expect((await callRoute(jobs.POST, 'POST', 'a', { body })).body.error!.message).toMatch(
    /big\.json cannot be imported: parsing it needs more than \d+ MiB of memory/,
  );
});

test('kills a parser that times out and uses a new one for the next value', async () => {
  const decode = () =>
    parseOne('decode', null, { path: '/', data: gzipSync('text'), message: null, encoding: 'utf-8' });
  await decode();
  for (const child of started) child.kill('SIGSTOP');
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  const late = decode();
  await vi.advanceTimersByTimeAsync(20_000);
  expect(await late).toEqual({ exceeded: 'takes more than 20 s' });
  vi.useRealTimers();
  for (const child of started) child.kill('SIGCONT');
  expect(await decode()).toEqual({
    value: { text: 'text', form: 'utf-8', packings: ['gzip'], isUndecoded: false, isWithheld: false },
  });
});
