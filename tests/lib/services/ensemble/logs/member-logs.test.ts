import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import * as logs from '@/app/api/clusters/[cluster]/logs/route';
import * as overview from '@/app/api/clusters/[cluster]/overview/route';
import type { OverviewResponse } from '@/lib/api/overview';
import { logSettingsOf, logsEntry } from '@/lib/config/logs-schema';
import { callRoute, cluster, startServices, type ServicesHost } from '../../../../support/console-host';
import { asUser, loginWith } from '../../../../support/people';
import { freePort } from '../../../../support/ports';
import { removeDir, tempDir } from '../../../../support/temp';
import { until } from '../../../../support/wait';

/** Each cluster has one member that is down, and uses a different source for its log. */

const script = (code: string) => ({ run: [process.execPath, '-e', code] });
const sources = {
  file: '{port}.log',
  command: script(`console.log('x'.repeat(3e6) + '\\n' + require('fs').readFileSync('{port}.log'))`),
  missing: 'none.log',
  folder: '.',
  failing: script(`console.error('no such pod'); process.exit(3)`),
  endless: script(`const text = 'y'.repeat(1e6); (function more() { process.stdout.write(text, more); })()`),
  unknown: '{id}.log',
};
const log = () => `${new Date().toISOString()} WARN [main:X@1] - Quota exceeded: /hidden count=2 limit=1
${new Date().toISOString()} ERROR [main:X@1] - Severe unrecoverable error, from thread : SyncThread:1
java.io.IOException: No space left on device
`;

let dir: string;
let host: ServicesHost;
let member: string;
beforeAll(async () => {
  dir = await tempDir('logs');
  const port = await freePort();
  member = `127.0.0.1:${port}`;
  writeFileSync(path.join(dir, `${port}.log`), log());
  const clusters = Object.entries(sources).map(([id, entry]) => ({
    ...cluster(id, [port]),
    logs: logSettingsOf(logsEntry.parse(entry), dir),
  }));
  const roles = [
    { name: 'all', who: ['user:op'], can: ['all'] },
    { name: 'members', who: ['user:max'], can: ['members'] },
    { name: 'readers', who: ['user:rita'], can: ['read'] },
  ];
  host = startServices([...clusters, cluster('plain', [port])], undefined, loginWith(roles));
});
afterAll(async () => {
  await host?.stop();
  await removeDir(dir);
});

const read = async (id: string, user = 'op') =>
  (await callRoute(logs.GET, 'GET', id, { query: { member }, headers: asUser(user) })).body;
const causesOf = async (id: string, user = 'op') => {
  const { problems } = (await callRoute(overview.GET, 'GET', id, { headers: asUser(user) }))
    .body as OverviewResponse;
  return problems.flatMap(({ candidates = [] }) => candidates).filter(({ status }) => status === 'confirmed');
};

test('opening the Overview reads the log, whose line confirms the cause', async () => {
  const cause = await until('the cause', async () => (await causesOf('file'))[0]);
  expect(cause.cause).toBe('diskFull');
  expect(cause.supporting[0]!.values['line']).toContain('No space left on device');
  expect(await causesOf('file', 'rita')).toMatchObject([{ cause: 'diskFull', supporting: [] }]);
});

test('uses only the end of a command’s output, and hides paths that the user may not read', async () => {
  expect((await read('command')).read).toMatchObject({
    lines: 3,
    messages: [{ kind: 'diskFull' }, { kind: 'quota' }],
  });
  expect(JSON.stringify(await read('command', 'max'))).not.toContain('/hidden');
  expect((await read('command', 'rita')).error!.code).toBe('FORBIDDEN');
});

test.each([
  ['missing', 'none.log (ENOENT)'],
  ['folder', 'not a file'],
  ['failing', 'ended with 3: no such pod'],
  ['endless', 'more than 64 MiB'],
  ['unknown', '{id} is not known'],
])('reports the error for the log source "%s"', async (id, reason) => {
  expect((await read(id)).read).toMatchObject({
    messages: [],
    fault: { en: expect.stringContaining(reason) },
  });
});

test('a pasted log is evidence until it is discarded', async () => {
  const paste = (text: string) =>
    callRoute(logs.POST, 'POST', 'plain', { body: { member, text }, headers: asUser('max') });
  expect(await read('plain')).toEqual({ read: null, pasted: null });
  expect((await paste(log())).body.pasted!.messages).toMatchObject([{ kind: 'diskFull' }]);
  expect((await until('the cause', async () => (await causesOf('plain'))[0])).cause).toBe('diskFull');
  await paste('');
  expect(await causesOf('plain')).toEqual([]);
});
