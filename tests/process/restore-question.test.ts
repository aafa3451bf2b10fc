import fs from 'node:fs';
import path from 'node:path';
import { PassThrough } from 'node:stream';
import { expect, onTestFinished, test } from 'vitest';
import { readArchiveState } from '@/lib/archive/state';
import { startChild } from '../support/child';
import { startConsole } from '../support/console';
import { zoodeck } from '../support/console-api';
import { root } from '../support/member';
import { until } from '../support/wait';
import { archiveScene, at, folder, names, noteIn, save, start, stop } from './archive-scene';

/** `zoodeck restore` in a terminal, which `script` provides. */

archiveScene();

const question = 'Is this a trial or a takeover?';
const stateOf = () => readArchiveState(at('new'));

/** Writes `backup.zip`. */
async function backUp({ hasArchive = true } = {}): Promise<void> {
  await start('old');
  if (hasArchive) await save('saved');
  else fs.writeFileSync(at('old/console/note'), 'saved');
  await stop();
  zoodeck(['backup', at('backup.zip'), '--data', at('old')]);
}

/** Types each answer after its question. `words` are read by a shell. */
async function restoreInTerminal(words: string, answers: readonly string[] = []) {
  const input = new PassThrough();
  const line = `exec "$NODE" "$PROGRAM" restore --data new ${words}`;
  const env = { NODE: process.execPath, PROGRAM: path.join(root, 'lib/launch/start.mjs'), SHELL: '/bin/sh' };
  const child = startChild('script', ['-qec', line, '/dev/null'], { cwd: at(), env, input });
  onTestFinished(async () => void (await child.stop()));
  const asked = (): number => child.output().split(question).length - 1;
  for (const [index, answer] of answers.entries()) {
    await until('the question appears', () => asked() > index || !child.running() || undefined);
    input.write(answer);
  }
  return { code: await child.exited, asked: asked(), output: child.output() };
}

test('asks until it gets one of the two words', async () => {
  await backUp();
  const answers = ['\n', 't\n', 'y\n', ' Takeover \n'];
  expect(await restoreInTerminal('backup.zip', answers)).toMatchObject({ code: 0, asked: 4 });
  expect([stateOf().isTrial, stateOf().takeover]).toEqual([undefined, { after: null, isForced: true }]);
});

test('a trial starts as a rehearsal without the flag, and claims no generation', async () => {
  await backUp();
  const stored = fs.readdirSync(folder);
  const words = `${path.join('mnt/zoodeck', names()[0]!)} --key keys`;
  expect(await restoreInTerminal(words, ['trial\n'])).toMatchObject({
    code: 0,
    output: expect.stringContaining('This data folder is a trial'),
  });
  const running = await startConsole({
    prepare: (dataDir) => fs.cpSync(at('new'), dataDir, { recursive: true }),
    config: JSON.stringify({ archive: { folder: at('mnt'), key: { secretFile: at('keys') } } }),
  });
  onTestFinished(() => running.stop());
  const status: unknown = await (await fetch(`${running.url}/api/settings/archive`)).json();
  expect([status, fs.readdirSync(folder)]).toMatchObject([{ isRehearsal: true }, stored]);
  expect(readArchiveState(running.dataDir).isTrial).toBe(true);
});

test.each([
  ['Ctrl-C', '\u0003'],
  ['the end of the input', '\u0004'],
])('%s changes nothing', async (_name, key) => {
  await backUp();
  const cancelled = { code: 1, asked: 1, output: expect.stringContaining('Nothing was changed.') };
  expect(await restoreInTerminal('backup.zip', [key])).toMatchObject(cancelled);
  expect(fs.existsSync(at('new'))).toBe(false);
  fs.mkdirSync(at('new/console'), { recursive: true });
  fs.writeFileSync(at('new/console/note'), 'present');
  expect(await restoreInTerminal('backup.zip --force', [key])).toMatchObject(cancelled);
  expect([noteIn('new'), fs.readdirSync(at('new'))]).toEqual(['present', ['console']]);
});

test.each([
  ['--trial', true],
  ['--takeover', undefined],
  ['< /dev/null', undefined],
  ['> output.txt', undefined],
])('does not ask with %s', async (words, isTrial) => {
  await backUp();
  expect(await restoreInTerminal(`backup.zip ${words}`)).toMatchObject({ code: 0, asked: 0 });
  expect([noteIn('new'), stateOf().isTrial]).toEqual(['saved', isTrial]);
});

test('asks about data without archives only if the configuration has them', async () => {
  await backUp({ hasArchive: false });
  expect(await restoreInTerminal('backup.zip')).toMatchObject({ code: 0, asked: 0 });
  const configured = await restoreInTerminal('backup.zip --force --config zoodeck.yaml', ['trial\n']);
  expect([configured.asked, stateOf().isTrial]).toEqual([1, true]);
});

test('does not ask if the restore is refused', async () => {
  await backUp();
  expect(await restoreInTerminal('backup.zip --trial --takeover')).toMatchObject({ code: 1, asked: 0 });
  zoodeck(['restore', at('backup.zip'), '--data', at('new')]);
  expect(await restoreInTerminal('backup.zip')).toMatchObject({ code: 1, asked: 0 });
});

test('the backup of a trial is not a trial', async () => {
  await backUp();
  zoodeck(['restore', at('backup.zip'), '--data', at('new'), '--trial']);
  zoodeck(['backup', at('trial.zip'), '--data', at('new')]);
  zoodeck(['restore', at('trial.zip'), '--data', at('new'), '--force']);
  expect(stateOf().isTrial).toBeUndefined();
});
