import fs from 'node:fs';
import { hostname } from 'node:os';
import path from 'node:path';
import { expect, test } from 'vitest';
import * as route from '@/app/api/settings/archive/route';
import * as takeover from '@/app/api/settings/archive/takeover/route';
import { consoleHost } from '@/lib/config/host';
import { setConfiguredSettings } from '@/lib/config/live-settings';
import { archiver, startArchives } from '@/lib/services/bulk/archive/archiver';
import { succession } from '@/lib/services/bulk/archive/succession';
import { accounts } from '@/lib/services/core/access/accounts';
import { consoleProblems } from '@/lib/services/health/alerts/console-problems';
import { sentenceOf } from '@/lib/services/health/alerts/sentences';
import { zoodeck } from '../support/console-api';
import { callRoute } from '../support/console-host';
import { until } from '../support/wait';
import {
  at,
  configure,
  folder,
  kinds,
  names,
  noteIn,
  restore,
  save,
  sequences,
  start,
  stop,
  archiveScene,
} from './archive-scene';

/** Which console may write archives, and when it must. takeovers.test.ts has consoles that run at the same time. */

archiveScene();

/** Resolves when the console knows whether it is current. */
async function boot(data: string): Promise<void> {
  await start(data);
  startArchives();
  await succession()
    .check()
    .catch(() => undefined);
}

const refusal = async (): Promise<unknown> => (await callRoute(route.POST, 'POST', '')).body.error?.code;

test('a replaced console stays read-only without the location, and keeps the other’s last archive when it takes over', async () => {
  configure({ keep: 1 });
  await start('old');
  await save('old');
  await start('new');
  await save('new');
  const stored = names();
  await boot('old');
  expect([await refusal(), kinds(), archiver().status().nextAt]).toEqual([
    'READ_ONLY_CONSOLE',
    ['consoleReplaced'],
    null,
  ]);
  expect(sentenceOf(consoleProblems()[0]!)).toContain(`the console on ${hostname()}:0 has taken over`);
  fs.renameSync(folder, at('unmounted'));
  await boot('old');
  expect((await callRoute(takeover.POST, 'POST', '')).body.error!.message).toContain('mount its disk');
  fs.renameSync(at('unmounted'), folder);
  await succession().check();
  expect([await refusal(), names()]).toEqual(['READ_ONLY_CONSOLE', stored]);

  expect((await callRoute(takeover.POST, 'POST', '')).body).toMatchObject({
    generation: 2,
    replacedBy: null,
    pinned: stored,
  });
  await save('old again');
  expect([names(), kinds()]).toEqual([[...stored, expect.stringContaining('_g2.')], []]);
  await boot('new');
  expect(kinds()).toEqual(['consoleReplaced']);
  await restore('third');
  expect(noteIn('third')).toBe('old again');
});

test('a copy of the console’s disk writes no archive with its older data', async () => {
  await start('old');
  await save();
  await stop();
  fs.cpSync(at('old'), at('copy'), { recursive: true });
  await start('old');
  await save();
  await boot('copy');
  expect([await refusal(), kinds(), sequences()]).toEqual(['READ_ONLY_CONSOLE', ['archiveShared'], [1, 2]]);
});

test('a restore by hand takes over, and a rehearsal leaves the location alone', async () => {
  await start('old');
  for (const text of ['1', '2']) await save(text);
  const stored = names();
  const files = fs.readdirSync(folder);
  await start('rehearsal');
  await setConfiguredSettings({ ...consoleHost().settings, isRehearsal: true });
  startArchives();
  expect([await refusal(), (await callRoute(takeover.POST, 'POST', '')).status]).toEqual([
    'READ_ONLY_CONSOLE',
    403,
  ]);
  await stop();
  expect([noteIn('rehearsal'), fs.readdirSync(folder)]).toEqual(['2', files]);

  fs.copyFileSync(path.join(folder, stored[0]!), at('renamed.age'));
  const byHand = (data: string) =>
    zoodeck(['restore', at('renamed.age'), '--data', at(data), '--key', at('keys')]);
  byHand('tried');
  await start('tried');
  await setConfiguredSettings({ ...consoleHost().settings, isRehearsal: true });
  startArchives();
  await boot('tried');
  expect([await refusal(), fs.readdirSync(folder)]).toEqual(['READ_ONLY_CONSOLE', files]);

  configure({ keep: 1 });
  byHand('manual');
  await boot('manual');
  expect(archiver().status()).toMatchObject({ generation: 1, replacedBy: null, pinned: [stored[1]] });
  await save();
  byHand('again');
  await boot('again');
  await save();
  expect(names()).toEqual([stored[1], expect.stringContaining('_g1.'), expect.stringContaining('_g2.')]);
});

test('an empty folder in place of the archives allows no deletion, until somebody saves an archive there', async () => {
  await start('old');
  await save();
  fs.renameSync(folder, at('unmounted'));
  fs.mkdirSync(folder);
  await expect(succession().requireCurrent()).rejects.toThrow("has none of this console's archives");
  expect(archiver().status().keys).toMatchObject([{ archives: 1 }]);
  expect([await save(), await succession().requireCurrent()]).toMatchObject([null, [{ sequence: 2 }]]);
});

test('a removal is archived at once without a schedule, and any change of tokens at an orderly stop', async () => {
  const token = (...args: string[]) => zoodeck(['token', ...args, '--data', at('old')]);
  for (const name of ['first', 'second']) token('add', name, '--can', 'read');
  await start('old');
  await save();
  token('remove', 'first');
  await until(
    'the removal is archived',
    () => archiver().status().last!.name.startsWith('00000002') || undefined,
  );
  await start('old');
  startArchives();
  await stop();
  expect(sequences()).toEqual([1, 2]);

  await start('old');
  startArchives();
  token('remove', 'second');
  token('add', 'third', '--can', 'read');
  await start('new');
  expect(
    accounts()
      .tokens.list()
      .map(({ name }) => name),
  ).toEqual(['third']);
});
