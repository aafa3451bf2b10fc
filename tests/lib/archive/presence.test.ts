import fs from 'node:fs';
import path from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { announcePresence, answerEveryMs, findIncumbent } from '@/lib/archive/presence';
import { archiveName, archivesAmong } from '@/lib/archive/series';
import { newArchiveState, type ArchiveState } from '@/lib/archive/state';
import { archiveStoreOf, type ArchiveStore } from '@/lib/archive/store';
import type { ArchiveSettings } from '@/lib/config/archive-settings';
import { Secret } from '@/lib/config/secret';
import { Random } from '../../sim/random';
import { removeDir, tempDir } from '../../support/temp';

const hourMs = 3_600_000;
const installation = '0000abcd';
let folder: string;
let store: ArchiveStore;
let state: ArchiveState;

beforeEach(async () => {
  folder = await tempDir('presence');
  store = archiveStoreOf({ target: folder, name: '' } as ArchiveSettings);
  state = { ...newArchiveState(), installation };
});
afterEach(async () => {
  vi.useRealTimers();
  await removeDir(folder);
});

/** The time in the name comes from a clock that is decades behind. */
function addArchive(ageMs = 0): string {
  const name = archiveName(fs.readdirSync(folder).length + 1, 0, installation, new Secret('key'));
  const writtenAt = new Date(Date.now() - ageMs);
  fs.writeFileSync(path.join(folder, name), 'archive');
  fs.utimesSync(path.join(folder, name), writtenAt, writtenAt);
  return name;
}

const announce = (status: 'running' | 'stopped', mayCreate = true): Promise<void> =>
  announcePresence(store, state, { status, console: 'old:3000', mayCreate });

async function ask({ when = 'hourly', pause = (_ms: number) => Promise.resolve() } = {}) {
  const series = { archives: archivesAmong(await store.list()), generation: 0 };
  return findIncumbent({ store, installation, schedule: { when, timeZone: 'UTC' }, pause }, series);
}

test('after any sequence of starts, stops, crashes and questions, exactly a running console is found', async () => {
  const random = new Random(1);
  let isRunning = true;
  await announce('running');
  for (let step = 0; step < 100; step += 1) {
    const event: string = random.pick(isRunning ? ['save', 'save', 'stop', 'crash'] : ['start', 'wait']);
    if (event === 'save') state = { ...state, attempts: [addArchive(random.int(0, 9) * hourMs)] };
    if (event === 'stop' || event === 'start') await announce(event === 'stop' ? 'stopped' : 'running');
    isRunning = event === 'save' || event === 'start';
    // A busy console misses several turns.
    let untilAnswerMs = random.int(0, 5 * answerEveryMs);
    let waitedMs = 0;
    const pause = async (ms: number): Promise<void> => {
      waitedMs += ms;
      if (isRunning && (untilAnswerMs -= ms) <= 0) await announce('running', false);
    };
    expect((await ask({ pause }))?.console, `step ${step}`).toBe(isRunning ? 'old:3000' : undefined);
    if (event === 'stop' || event === 'wait') expect(waitedMs).toBe(0);
  }
});

test('a console that stops during the question is not waited for', async () => {
  await announce('running');
  const pause = vi.fn(() => announce('stopped'));
  expect([await ask({ pause }), pause.mock.calls.length]).toEqual([null, 1]);
});

test.each([
  ['hourly', 0, true],
  ['hourly', 1, true],
  ['hourly', 2.5, false],
  ['daily at 03:00', 23, true],
  ['daily at 03:00', 49, false],
  ['manually', 5_000, true],
])('1.0.0, saving %s, with an archive of %d hours ago, may be running: %s', async (when, hours, mayRun) => {
  const name = addArchive(hours * hourMs);
  for (const offsetMs of [0, 400 * hourMs, -800 * hourMs]) {
    vi.setSystemTime(Date.now() + offsetMs);
    expect(await ask({ when })).toEqual(
      mayRun ? { console: null, evidence: expect.stringContaining(name) } : null,
    );
  }
  expect(fs.readdirSync(folder)).toEqual([name]);
});

test('a stop says nothing about an earlier release that has saved an archive since', async () => {
  state = { ...state, attempts: [addArchive()] };
  await announce('stopped');
  expect(await ask()).toBeNull();
  addArchive();
  expect((await ask())?.evidence).toContain('may be running');
});

test('a damaged file is asked like any other, and the running console repairs it', async () => {
  await store.replace(`presence_${installation}_0.json`, '{"sta');
  expect(await ask({ pause: () => announce('running', false) })).toMatchObject({ console: 'old:3000' });
});

test('only the current console leaves a sign, and only in a location that it has checked', async () => {
  await announce('running', false);
  state = { ...state, takeover: { after: 0, isForced: false } };
  await announce('running');
  state = { ...state, takeover: null, replacedBy: { since: 0, generation: null, console: null, at: null } };
  await announce('stopped');
  expect(fs.readdirSync(folder)).toEqual([]);
});
