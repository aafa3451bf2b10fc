import path from 'node:path';
import * as fc from 'fast-check';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { ApiError } from '@/lib/api/errors';
import { minuteMs } from '@/lib/base/duration';
import { accounts } from '@/lib/services/core/access/accounts';
import { consoleAuditLine } from '@/lib/services/core/audit/held-lines';
import { writeAuditLine } from '@/lib/services/core/audit/note';
import { metricsDatabase } from '@/lib/services/core/databases/database';
import { EventStore } from '@/lib/services/core/databases/events';
import { journalDatabase } from '@/lib/services/core/databases/journal-database';
import { noteOwnSession } from '@/lib/services/core/databases/own-sessions';
import { writeOrCatchUp } from '@/lib/services/core/disk/disk-state';
import { journalSafely } from '@/lib/services/core/journal/journal';
import { every } from '@/lib/services/core/periodic/every';
import { failureCauseOf } from '@/lib/services/core/periodic/failure-cause';
import { Task, taskStates, taskTroubles } from '@/lib/services/core/periodic/tasks';
import { startDiskMonitor } from '@/lib/services/health/storage/disk-monitor';
import { connectDatabase } from '@/lib/store/sqlite/driver';
import { startServices, type ServicesHost } from '../../../support/console-host';

let host: ServicesHost;
beforeEach(() => {
  host = startServices([]);
  vi.useFakeTimers({ now: 0 });
});
afterEach(async () => {
  vi.useRealTimers();
  await host.stop();
});

const states = (): string[] => taskTroubles().map(({ state }) => state);

test('a task is failing if the failures since its last success are several and span a minute', async () => {
  const run = fc.record({
    afterMs: fc.constantFrom(1_000, 20_000, minuteMs, 30 * minuteMs),
    outcome: fc.constantFrom('success', 'failure', 'failure', 'unreachable'),
  });
  await fc.assert(
    fc.property(fc.array(run, { maxLength: 20 }), (runs) => {
      const task = new Task('model');
      const before = taskStates()[0]!.failures;
      let failures: number[] = [];
      for (const { afterMs, outcome } of runs) {
        vi.advanceTimersByTime(afterMs);
        if (outcome === 'success') task.succeeded();
        else
          task.failed(outcome === 'failure' ? new Error('bug') : new ApiError('SCAN_INTERRUPTED', 'Lost.'));
        if (outcome !== 'unreachable') failures = outcome === 'success' ? [] : [...failures, Date.now()];
        const spanMs = (failures.at(-1) ?? 0) - (failures[0] ?? 0);
        const isFailing = spanMs >= (failures.length > 2 ? minuteMs : 30 * minuteMs);
        expect(taskTroubles().map(({ since }) => since)).toEqual(isFailing ? [failures[0]] : []);
      }
      expect(taskStates()[0]!.failures - before).toBe(runs.filter((one) => one.outcome !== 'success').length);
      task.stop();
      expect([taskStates(), taskTroubles()]).toEqual([[], []]);
    }),
  );
});

test('a run hangs after 15 minutes until it ends, and a jump of the clock is not a hang', async () => {
  let end = (): void => undefined;
  const loop = every('slow', 10, () => new Promise<void>((resolve) => (end = resolve)));
  await vi.advanceTimersByTimeAsync(10);
  vi.setSystemTime(Date.now() + 50_000 * minuteMs);
  await vi.advanceTimersByTimeAsync(15 * minuteMs - 1);
  expect(states()).toEqual([]);
  await vi.advanceTimersByTimeAsync(1);
  expect(states()).toEqual(['hanging']);
  end();
  await vi.advanceTimersByTimeAsync(0);
  expect([states(), taskStates()[0]!.lastSuccessAt]).toEqual([[], Date.now()]);
  loop.stop();
});

const actor = { address: null, name: null, reason: null };
const change = { cluster: 'main', at: 1, path: '/a', kind: 'set', actor, before: null, after: null } as const;
const event = { at: 1, kind: 'setBack', member: null, from: null, to: null } as const;

test.each([
  ['audit', 'access', 'audit', () => writeAuditLine(consoleAuditLine('login', 'done', null))],
  ['journal', 'changes', 'changes', () => journalSafely((store) => store.add(change))],
  ['ownWrites', 'changes', 'ownSessions', () => noteOwnSession('main', BigInt(Date.now() + 1))],
  ['events', 'metrics', 'events', () => new EventStore(metricsDatabase()).add('main', event)],
])('writes of %s that keep failing are a task in trouble until one succeeds', (name, file, table, write) => {
  for (const open of [accounts, journalDatabase, metricsDatabase]) open();
  const db = connectDatabase(path.join(host.dataDir, 'console', `${file}.db`));
  db.exec(`CREATE TRIGGER broken BEFORE INSERT ON ${table} BEGIN SELECT RAISE(ABORT, 'broken'); END`);
  const troublesAfterWrite = (): string[] => {
    write();
    vi.setSystemTime(Date.now() + minuteMs);
    return taskTroubles().map((one) => one.name);
  };
  expect([1, 2, 3].map(troublesAfterWrite)).toEqual([[], [], [name]]);
  expect(host.warnings).toContain(`${name}Failed`);
  db.exec('DROP TRIGGER broken');
  db.close();
  expect(troublesAfterWrite()).toEqual([]);
});

test('a write that keeps waiting although the disk has room is a task in trouble', async () => {
  startDiskMonitor();
  const db = journalDatabase();
  db.exec('PRAGMA query_only = true');
  writeOrCatchUp('note', () => db.exec("INSERT INTO notes (cluster, at, text) VALUES ('main', 1, 'text')"));
  await vi.advanceTimersByTimeAsync(70_000);
  expect(taskTroubles().map(({ name, error }) => `${name} ${failureCauseOf(error).what}`)).toEqual([
    'disk SQLITE_READONLY',
  ]);
  db.exec('PRAGMA query_only = false');
  await vi.advanceTimersByTimeAsync(10_000);
  expect([taskTroubles(), db.prepare('SELECT text FROM notes').all()]).toEqual([[], [{ text: 'text' }]]);
});

test('the cause of a failure is the innermost code, and never a message', () => {
  const denied = Object.assign(new Error('open /secret'), { code: 'EACCES' });
  const wrapped = new ApiError('NOT_KEPT', 'Not saved.', {}, { cause: denied });
  expect(failureCauseOf(wrapped)).toEqual({ cause: 'code', what: 'EACCES' });
  expect(failureCauseOf(Object.assign(new Error('/secret'), { code: '/secret' }))).toEqual({
    cause: 'other',
    what: '',
  });
});
