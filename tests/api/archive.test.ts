import { statSync } from 'node:fs';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { AuditPage } from '@/lib/api/audit';
import type { ChangesResponse } from '@/lib/api/changes';
import type { RecorderView } from '@/lib/api/recorder';
import { openAcl } from '@/lib/protocol/data';
import { loginConfig, password } from '../releases/fixture';
import { runToEnd } from '../support/child';
import { connectTo } from '../support/connect';
import { startConsole } from '../support/console';
import { base64, ConsoleApi, zoodeck } from '../support/console-api';
import { root } from '../support/member';
import { removeDir, tempDir } from '../support/temp';
import { until } from '../support/wait';

/** Runs `zoodeck backup` while a console receives writes, then starts a console on the result of `zoodeck restore`. */

async function loggedIn(url: string): Promise<ConsoleApi> {
  const visitor = new ConsoleApi(url);
  const api = visitor.withCookie(await visitor.logIn('ann', password));
  await api.when<RecorderView>('recorder', ({ state }) => state === 'level');
  await until('the cluster answers', () => api.get('node?path=/'));
  return api;
}

test('an archive taken during writes restores users, the audit log, history and bundled znodes', async () => {
  const folder = await tempDir('archive');
  onTestFinished(() => removeDir(folder));
  const file = path.join(folder, 'console.zip');
  const options = { ensemble: true, config: loginConfig };
  const addUser = (dataDir: string) =>
    zoodeck(['user', 'add', 'ann', '--group', 'sre', '--data', dataDir], password);
  const first = await startConsole({ ...options, prepare: addUser });
  onTestFinished(() => first.stop());
  const before = await loggedIn(first.url);
  const other = connectTo(first.serverPort);
  await other.create('/others', null, openAcl, 'persistent');
  await before.create('/own', 'old');
  await before.create('/own/0', 'x');
  await before.send('PUT', 'data', { path: '/own', data: base64('new'), version: 0 });
  await before.when<ChangesResponse>('changes?by=others&path=/others', ({ changes }) => changes.length === 1);

  let isWriting = true;
  const write = async (create: (count: number) => Promise<unknown>): Promise<void> => {
    for (let count = 1; isWriting; count += 1) await create(count);
  };
  const backup = runToEnd(
    process.execPath,
    ['lib/launch/start.mjs', 'backup', file, '--data', first.dataDir],
    { cwd: root },
  );
  await Promise.all([
    backup.finally(() => (isWriting = false)),
    write((count) => before.create(`/own/${count}`, 'x')),
    write((count) => other.create(`/others/${count}`, null, openAcl, 'persistent')),
  ]);
  other.close();
  expect(statSync(file).mode & 0o777).toBe(0o600);
  expect(() => zoodeck(['restore', file, '--force', '--data', first.dataDir])).toThrow(
    'is in use by another Zoodeck',
  );
  await first.stop();

  const second = await startConsole({
    ...options,
    prepare: (dataDir) => zoodeck(['restore', file, '--data', dataDir]),
  });
  onTestFinished(() => second.stop());
  const api = await loggedIn(second.url);
  expect(zoodeck(['audit', 'verify', '--data', second.dataDir])).toContain('none is missing');
  const { lines } = await api.get<AuditPage>('/audit?format=json&path=/own&limit=10000');
  expect(lines).toContainEqual(expect.objectContaining({ who: 'user:ann', path: '/own' }));

  // The newest change in the history is in the ensemble too.
  const own = await api.get<ChangesResponse>('changes?path=/own&below=1');
  const newest = own.changes.find(({ outcome }) => outcome === 'done')!;
  expect([newest.path, await api.value(newest.path)]).toEqual([expect.stringMatching(/^\/own\/\d+$/), 'x']);
  const { changes } = await api.get<ChangesResponse>('changes?path=/own');
  await api.send('POST', `changes/${changes[0]!.id}/undo`);
  expect(await api.value('/own')).toBe('old');

  // The recorded history is complete: undoing it removes every znode that the other client created.
  await api.planAndRun({ kind: 'undoChanges', path: '/others', kinds: ['create'] });
  expect(await api.value('/others')).toBeNull();
});
