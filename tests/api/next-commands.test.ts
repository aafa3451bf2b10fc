import { readdirSync } from 'node:fs';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { builtBasePath } from '@/lib/launch/built-base-path';
import { startChild } from '../support/child';
import { startConsole } from '../support/console';
import { consoleEnv } from '../support/console-env';
import { root } from '../support/member';
import { freePorts } from '../support/ports';
import { until } from '../support/wait';

/** What Next's own commands do with this project. */

test('`next start` says in the terminal and at every address that the console starts with `npm start`', async () => {
  const [port] = await freePorts(1);
  const args = [
    'node_modules/next/dist/bin/next',
    'start',
    '--hostname',
    '127.0.0.1',
    '--port',
    String(port),
  ];
  const next = startChild(process.execPath, args, { cwd: root, env: consoleEnv });
  onTestFinished(async () => void (await next.kill()));
  await until('the terminal has the advice', () => next.output().includes('run "npm start"') || undefined);
  for (const url of [
    '/',
    '/c/local/tree?path=/a',
    '/api/health',
    builtBasePath,
    `${builtBasePath}/api/health`,
  ]) {
    const reply = await fetch(`http://127.0.0.1:${port}${url}`);
    expect([reply.status, await reply.text()], url).toEqual([
      503,
      expect.stringContaining('run "npm start"'),
    ]);
  }
});

test('the build traces no sources, tests, docs or data', () => {
  const traced = readdirSync(path.join(root, '.next/standalone'));
  expect(traced).toContain('node_modules');
  // A path that is computed at run time needs a `turbopackIgnore` comment, or `outputFileTracingExcludes`.
  expect(traced.filter((name) => /^(app|components|data|docs|lib|server|tests)$/.test(name))).toEqual([]);
});

test('a built console refuses unknown texts and routes, and does not advise `npm start`', async () => {
  const { url, stop } = await startConsole();
  onTestFinished(stop);
  const texts = ['/page-texts/en.json', '/page-texts/en.0123456789abcdef.json', '/page-texts/a/en.json'];
  for (const name of [...texts, ...texts.map((one) => `/_next/static${one}`), '/use-npm-start'])
    expect((await fetch(url + name)).status, name).toBe(404);
  for (const method of ['GET', 'POST', 'PUT', 'PATCH', 'DELETE', 'OPTIONS'])
    for (const name of ['/api', '/api/clusters/local/%E6%A0%91', '/api/use-npm-start']) {
      const reply = await fetch(`${url}${name}?path=/a`, { method });
      const message = `The API has no route ${name}. /api/openapi.json lists all routes.`;
      expect([reply.status, await reply.json()], method).toEqual([
        404,
        { error: { code: 'BAD_REQUEST', message, details: {} } },
      ]);
    }
});
