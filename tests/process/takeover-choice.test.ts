import fs from 'node:fs';
import path from 'node:path';
import { PassThrough } from 'node:stream';
import { expect, onTestFinished, test } from 'vitest';
import type { ArchiveStatus } from '@/lib/api/archive';
import { readArchiveState } from '@/lib/archive/state';
import { startChild } from '../support/child';
import { startConsole, type RunningConsole } from '../support/console';
import { ConsoleApi, zoodeck } from '../support/console-api';
import { root } from '../support/member';
import { archiveScene, at, folder, names, save, start, stop } from './archive-scene';

/** Whether a second console takes over. tests/lib/archive/presence.test.ts has the rules. */

archiveScene();

/** Starts a whole console with an empty data folder, or with the copy of one. */
async function launch(from?: string, env: Record<string, string> = {}): Promise<RunningConsole> {
  const running = await startConsole({
    prepare: (dataDir) => from !== undefined && fs.cpSync(at(from), dataDir, { recursive: true }),
    config: JSON.stringify({ archive: { folder: at('mnt'), key: { secretFile: at('keys') } } }),
    env,
  });
  onTestFinished(() => running.stop());
  return running;
}

const statusOf = ({ url }: RunningConsole, isReached: (status: ArchiveStatus) => boolean) =>
  new ConsoleApi(url).when<ArchiveStatus>('/settings/archive', isReached);
const whenSaved = (running: RunningConsole) => statusOf(running, ({ last }) => last !== null);
const takeovers = (): string[] => fs.readdirSync(folder).filter((name) => name.startsWith('generation_'));
const restoreNewest = (data: string, ...more: string[]): string =>
  zoodeck(['restore', path.join(folder, names().at(-1)!), '--key', at('keys'), '--data', at(data), ...more]);

test('a running console is replaced only on request', async () => {
  const first = await launch();
  await whenSaved(first);
  const refusal = new RegExp(`:${first.port} is running.*--takeover.*--rehearsal`, 's');
  await expect(launch()).rejects.toThrow(refusal);
  expect(restoreNewest('copy')).toContain('only if the current console has stopped');
  await expect(launch('copy')).rejects.toThrow(refusal);
  await launch(undefined, { ZOODECK_REHEARSAL: '1' });
  expect(restoreNewest('trial', '--trial')).toContain('This data folder is a trial');
  await statusOf(await launch('trial', { ZOODECK_TAKEOVER: '1' }), ({ isRehearsal }) => isRehearsal);
  expect(takeovers()).toEqual([]);

  expect(restoreNewest('chosen', '--takeover')).toContain('Any other console that uses its archives');
  expect(await whenSaved(await launch('chosen'))).toMatchObject({ generation: 1 });
  const told = { ZOODECK_TAKEOVER: '1' };
  expect(await whenSaved(await launch(undefined, told))).toMatchObject({ generation: 2 });
  restoreNewest('later');
  expect(await whenSaved(await launch('later', told))).toMatchObject({ generation: 3 });
});

test('the copy of a running console’s data folder starts only on request, and then takes over', async () => {
  const first = await launch();
  await whenSaved(first);
  fs.mkdirSync(at('copy/console'), { recursive: true });
  fs.copyFileSync(path.join(first.dataDir, 'console/archive.json'), at('copy/console/archive.json'));
  await first.killAndRestart();
  expect(first.child.output()).not.toContain('askingCurrentConsole');
  await expect(launch('copy')).rejects.toThrow(`:${first.port} is running`);
  await statusOf(await launch('copy', { ZOODECK_TAKEOVER: '1' }), ({ generation }) => generation === 1);
});

test('a console that stopped or was killed is replaced unattended', async () => {
  const first = await launch();
  await whenSaved(first);
  await first.child.stop();
  const second = await launch();
  expect(await whenSaved(second)).toMatchObject({ generation: 1 });
  await second.child.kill();
  const third = await launch();
  expect(await whenSaved(third)).toMatchObject({ generation: 2 });
  const hasAsked = ({ child }: RunningConsole): boolean => child.output().includes('askingCurrentConsole');
  expect([second, third].map(hasAsked)).toEqual([false, true]);
});

test('a restored console that sees the location only after its start stays read-only beside the running one', async () => {
  await whenSaved(await launch());
  restoreNewest('copy');
  fs.renameSync(folder, at('unmounted'));
  const second = await launch('copy');
  fs.renameSync(at('unmounted'), folder);
  await second.advance(30_000);
  await statusOf(second, ({ sharedSince }) => sharedSince !== null);
  expect([second.child.output().includes('takeoverRefused'), takeovers()]).toEqual([true, []]);
});

/** Writes `backup.zip`. */
async function backUp(): Promise<void> {
  await start('old');
  await save('saved');
  await stop();
  zoodeck(['backup', at('backup.zip'), '--data', at('old')]);
}

test('in a terminal that nobody types into, the restore asks nothing', async () => {
  await backUp();
  const line = 'exec "$NODE" "$PROGRAM" restore backup.zip --data new';
  const env = { NODE: process.execPath, PROGRAM: path.join(root, 'lib/launch/start.mjs'), SHELL: '/bin/sh' };
  const child = startChild('script', ['-qec', line, '/dev/null'], {
    cwd: at(),
    env,
    input: new PassThrough(),
  });
  onTestFinished(async () => void (await child.stop()));
  expect([await child.exited, child.output()]).toEqual([0, expect.not.stringContaining('?')]);
  expect(readArchiveState(at('new')).takeover).toEqual({ after: null, isForced: true });
});

test('the backup of a trial is not a trial', async () => {
  await backUp();
  zoodeck(['restore', at('backup.zip'), '--data', at('new'), '--trial']);
  zoodeck(['backup', at('trial.zip'), '--data', at('new')]);
  zoodeck(['restore', at('trial.zip'), '--data', at('new'), '--force']);
  expect(readArchiveState(at('new')).isTrial).toBeUndefined();
});
