import path from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import * as auditRoute from '@/app/api/audit/route';
import * as itemsRoute from '@/app/api/clusters/[cluster]/jobs/[id]/items/route';
import type { JobView } from '@/lib/api/jobs';
import { accounts } from '@/lib/services/core/access/accounts';
import { allowances } from '@/lib/services/core/disk/allowances';
import { journalMigrations } from '@/lib/store/schemas/journal-schema';
import { openDatabase } from '@/lib/store/sqlite/open';
import type { JobBody } from '@/tests/support/import-jobs';
import { callRoute } from '../../../../support/console-host';
import { plant } from '../../../../support/plant';
import { World } from './model/world';

// A job counts the changes whose reply it never got, before anybody resumes it.
let world: World;
beforeEach(async () => {
  world = await World.start();
  await plant(world.main.client, Object.fromEntries(paths.map((at) => [at, 'good-host'])));
});
afterEach(() => world.stop());

const paths = Array.from({ length: 150 }, (_, at) => `/app/n${at}`);
const replace: JobBody = {
  kind: 'replaceText',
  text: 'good',
  replacement: 'typo',
  znodes: paths.map((at) => ({ path: at, version: 0 })),
};
const made = (): number => world.changes.filter(({ by }) => by === 'console').length;

async function crashed(request: JobBody, prepare?: (dataDir: string) => void): Promise<JobView> {
  const plan = await world.plan(request);
  world.onWrite = async (write) => {
    world.onWrite = null;
    await write.forward();
    world.crash(prepare);
    write.cut();
  };
  return world.run(plan);
}

/** Returns the database to the schema of release 0.6.0. */
function downgrade(dataDir: string): void {
  const db = openDatabase(path.join(dataDir, 'changes.db'), journalMigrations);
  const version = journalMigrations.findIndex((text) => text.includes('ADD COLUMN sent'));
  db.exec(`DROP TRIGGER dropSavedParents; DROP TABLE savedParents; ALTER TABLE jobs DROP COLUMN sent;
    ALTER TABLE changes DROP COLUMN pairs; PRAGMA user_version = ${version}`);
  db.close();
}

test.each([
  ['this release', undefined],
  ['release 0.6.0', downgrade],
])('a job of %s counts and undoes the transaction before a crash', async (_, prepare) => {
  const job = await crashed(replace, prepare);
  expect([job.state, job.done, job.isPartial, made()]).toEqual(['interrupted', 100, true, 100]);
  const line = [...accounts().audit.between(0, 1e9, {})].findLast(({ act }) => act === 'replaceText');
  expect(line).toMatchObject({ result: 'partial', details: { items: 100, planned: 150 } });
  const rest = await callRoute(itemsRoute.GET, 'GET', 'main', {
    params: { id: job.id },
    query: { rest: 'true' },
  });
  expect(rest.body.items.map(({ state }: { state: string }) => state)).toEqual(Array(50).fill('pending'));
  expect(await world.run(await world.planUndo(job))).toMatchObject({
    state: 'done',
    done: 100,
    isPartial: false,
  });
  expect(paths.filter((at) => world.main.tree.znodes.get(at)!.value !== 'good-host')).toEqual([]);
});

test('a search for failures in the audit log finds a job that failed halfway, in every format', async () => {
  await crashed(replace);
  for (const query of ['format=json', 'format=jsonl', 'format=csv', 'format=csv&limit=all']) {
    const url = `http://127.0.0.1:3000/api/audit?result=failed&${query}`;
    const request = new Request(url, { headers: { host: '127.0.0.1:3000' } });
    const response = await auditRoute.GET(request, { params: Promise.resolve({}) });
    expect(await response.text(), query).toMatch(/replaceText.*partial/);
  }
});

test('a job that is too large for the history counts it too', async () => {
  allowances().history = { bytes: 1_000, isLimiting: true };
  expect(await crashed(replace)).toMatchObject({ done: 100, undo: { kept: 'nothing' } });
});

test('a discarded cleanup counts its last transaction', async () => {
  const job = await crashed({ kind: 'deleteChildren', path: '/app', olderThanDays: 1e-9, ageOf: 'creation' });
  const { body } = await world.call('DELETE', job);
  expect([body.state, body.done]).toEqual(['cancelled', made()]);
  expect(body.done).toBeGreaterThan(0);
});

test('a job whose last transaction was unanswered is done', async () => {
  const job = await crashed({ kind: 'deleteTree', paths: paths.slice(0, 3) });
  expect(job).toMatchObject({ state: 'done', done: 3, resumable: false });
});

test('a stop waits for the outcome of a write whose reply is lost', async () => {
  const acl = [{ scheme: 'auth', id: '', permissions: ['READ' as const, 'ADMIN' as const] }];
  const plan = await world.plan({ kind: 'aclTree', paths: ['/app'], acl });
  world.onWrite = async (write) => {
    world.onWrite = null;
    await Promise.all([world.call('DELETE', plan), write.forward()]);
    write.cut();
  };
  expect(await world.run(plan)).toMatchObject({ state: 'cancelled', done: 1, faults: [], error: null });
  expect(made()).toBe(1);
});
