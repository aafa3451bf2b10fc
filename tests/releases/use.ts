import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { AuditPage } from '@/lib/api/audit';
import type { BackupsResponse } from '@/lib/api/backups';
import type { ChangeResponse, ChangesResponse } from '@/lib/api/changes';
import type { ChecksResponse } from '@/lib/api/checks';
import type { JobItemResponse, JobItemsResponse, JobsResponse, JobView } from '@/lib/api/jobs';
import type { RecorderView } from '@/lib/api/recorder';
import type { RestartsResponse } from '@/lib/api/restarts';
import type { SavedResponse } from '@/lib/api/saved-comparisons';
import type { SavedWatchesResponse, WatchedChangesResponse } from '@/lib/api/saved-watches';
import type { TimelineResponse } from '@/lib/api/timeline';
import type { UploadView } from '@/lib/api/transfer';
import type { NodeResponse } from '@/lib/api/znodes';
import { SampleStore } from '@/lib/services/ensemble/metrics/sample-store';
import { openDatabase } from '@/lib/services/core/databases/database';
import { fixtureFolder, loginConfig, password, type Feature, type Fixture } from './fixture';
import { startConsole, type RunningConsole } from '../support/console';
import { base64, ConsoleApi, zoodeck } from '../support/console-api';
import { consoleEnv } from '../support/console-env';
import { root } from '../support/member';
import { until } from '../support/wait';

const readFixture = (release: string): Fixture =>
  JSON.parse(readFileSync(path.join(fixtureFolder, `${release}.json`), 'utf8'));
const releases = readdirSync(fixtureFolder).flatMap((name) => /^(.+)\.json$/.exec(name)?.[1] ?? []);
const newest = releases.toSorted((one, other) => readFixture(one).at - readFixture(other).at).at(-1)!;

/** tests/api has these, and tests/process the others. */
export const oldestAndNewest = ['d1fa8ee', newest];
export const otherReleases = releases.filter((release) => !oldestAndNewest.includes(release));

// State of the release under test.
let running: RunningConsole;
let api: ConsoleApi;
let jobs: JobView[];

const jobAt = (znode: string): JobView => jobs.find((job) => job.path === znode)!;
const permissionsAt = async (znode: string) =>
  (await api.get<NodeResponse>(`node?path=${znode}&sync=1`)).acl![0]!.permissions;
const importFile = (znode: string, source: object) =>
  api.planAndRun({ kind: 'import', path: znode, overwrite: true, prune: false, ...source });

/** Not `test.runIf`, because a skipped test counts as failed. */
function testWith(fixture: Fixture, feature: Feature, name: string, body: () => Promise<void>): void {
  if (fixture.features.includes(feature)) test(name, body);
}

function testCommonData(fixture: Fixture): void {
  test('single changes are shown and undone', async () => {
    for (const kind of ['set', 'acl', 'create']) {
      const { changes } = await api.get<ChangesResponse>(`changes?path=/single-${kind}`);
      const { change, undo } = await api.get<ChangeResponse>(`changes/${changes[0]!.id}`);
      expect([change.kind, undo.block]).toEqual([kind, null]);
      await api.send('POST', `changes/${change.id}/undo`);
    }
    expect(await api.value('/single-set')).toBe('old');
    expect(await permissionsAt('/single-acl')).toContain('WRITE');
    expect(await api.value('/single-create')).toBeNull();
  });

  test('pending plans can be run', async () => {
    for (const znode of ['/planned', '/planned-copy', '/planned-import']) await api.run(jobAt(znode));
    expect(await api.value('/planned')).toBeNull();
    expect(await api.value('/planned-copy/child')).toBe('child of source');
    expect(await api.value('/planned-import/child')).toBe('child of exported');
  });

  test('jobs of each kind are shown and undone', async () => {
    const done = jobs.filter(({ state }) => state === 'done');
    expect(done.map(({ kind }) => kind)).toEqual(['import', 'moveTree', 'copyTree', 'aclTree', 'deleteTree']);
    for (const { id } of done) {
      const { items } = await api.get<JobItemsResponse>(`jobs/${id}/items`);
      expect(await api.get<JobItemResponse>(`jobs/${id}/items/${items[0]!.seq}`)).toMatchObject({
        isKnown: true,
      });
      await api.planAndRun({ kind: 'restore', job: id });
    }
    expect(await api.value('/deleted/child')).toBe('child of deleted');
    expect(await api.value('/moved/child')).toBe('child of moved');
    expect(await permissionsAt('/locked/child')).toContain('WRITE');
    for (const znode of ['/copy', '/moved-away', '/imported']) expect(await api.value(znode)).toBeNull();
  });

  test('exports are imported', async () => {
    for (const [format, exported] of Object.entries(fixture.exports)) {
      await importFile(`/${format}`, { file: exported });
      expect(await api.value(`/${format}/child`)).toBe('child of exported');
    }
  });

  test('samples are read, and changes are on the timeline', async () => {
    // Charts show only the current members, and these have different ports now.
    const db = openDatabase(path.join(running.dataDir, 'console/metrics.db'));
    const samples = new SampleStore(db).samples('local', 0, fixture.at);
    db.close();
    expect(samples.some(({ sample }) => sample.znodes! > 0)).toBe(true);
    const { entries } = await api.get<TimelineResponse>(`timeline?to=${fixture.at}`);
    expect(entries).toContainEqual(
      expect.objectContaining({ change: expect.objectContaining({ kind: 'copyTree' }) }),
    );
  });
}

function testDataFromUsers(fixture: Fixture): void {
  testWith(fixture, 'backups', 'a stored backup is restored, and its schedule makes another', async () => {
    const [schedule] = (await api.get<BackupsResponse>('backups')).schedules;
    const { id, folder, files } = schedule!;
    expect(folder).toBe(path.join(running.dataDir, 'backups'));
    await api.send('PUT', 'data', { path: '/saved/child', data: base64('broken'), version: 0 });
    const upload = await api.send<UploadView>('POST', `backups/${id}/files/${files.at(-1)!.name}`);
    await importFile('/saved', { upload: upload.id });
    expect(await api.value('/saved/child')).toBe('child of saved');
    await api.send('POST', `backups/${id}`);
    const { schedules } = await api.when<BackupsResponse>(
      'backups',
      (now) => now.schedules[0]!.last!.endedAt > fixture.at,
    );
    expect(schedules[0]!.last).toMatchObject({ fault: null, nodes: 2 });
  });

  testWith(fixture, 'notes', 'a note is edited', async () => {
    const { entries } = await api.get<TimelineResponse>(`timeline?to=${fixture.at}`);
    const [note] = entries.flatMap((entry) => (entry.kind === 'note' ? entry.note : []));
    expect(note!.text).toBe('Deployed 1.2');
    const edited = await api.send('PUT', `notes/${note!.id}`, { at: note!.at, text: 'Rolled back' });
    expect(edited).toMatchObject({ note: { text: 'Rolled back' } });
  });

  testWith(fixture, 'protobuf', 'a protobuf message applies to its path', async () => {
    const { protobuf } = await api.get<NodeResponse>('node?path=/source');
    expect(protobuf).toMatchObject({ message: 'shop.Order', fault: null });
  });

  testWith(
    fixture,
    'tokens',
    'a token keeps its limits, a user logs in and approves, and the audit log stays complete',
    async () => {
      const reader = api.withToken(fixture.token!);
      expect(await reader.value('/source/child')).toBe('child of source');
      await expect(reader.create('/source/new', '')).rejects.toThrow('403');
      const bob = api.withCookie(await new ConsoleApi(running.url).logIn('bob', password));
      const { id } = jobAt('/guarded');
      await bob.send('POST', `jobs/${id}/approval`, { decision: 'approve' });
      await api.when<JobView>(`jobs/${id}`, ({ state }) => state === 'done');
      expect(await api.value('/guarded')).toBe('approved');
      const { lines } = await api.get<AuditPage>(`/audit?format=json&to=${fixture.at}`);
      expect(lines).toContainEqual(expect.objectContaining({ who: 'user:ann', path: '/single-set' }));
      expect(zoodeck(['audit', 'verify', '--data', running.dataDir])).toContain('none is missing');
    },
  );
}

function testBackgroundWork(fixture: Fixture): void {
  testWith(
    fixture,
    'saved-comparisons',
    'a saved comparison runs with its rules, and a plan file runs',
    async () => {
      const [saved] = (await api.get<SavedResponse>('saved-comparisons')).comparisons;
      expect(saved!.last!.counts).toMatchObject({ different: 1 });
      await api.send('PUT', 'data', { path: '/right', data: base64('left'), version: 0 });
      await api.send('POST', `saved-comparisons/${saved!.id}`);
      const { comparisons } = await api.when<SavedResponse>(
        'saved-comparisons',
        (now) => now.comparisons[0]!.last!.at > fixture.at,
      );
      expect(comparisons[0]!.last).toMatchObject({ fault: null, counts: { different: 0, equal: 1 } });
      await importFile('/from-plan', { file: fixture.planFile });
      expect(await api.value('/from-plan/child')).toBe('child of exported');
    },
  );

  testWith(fixture, 'checks', 'a check runs, and its earlier problem is on the timeline', async () => {
    const { checks } = await api.when<ChecksResponse>('checks', (now) => now.checks[0]!.result !== null);
    expect(checks[0]!.result).toMatchObject({ state: 'failing', wrong: 1 });
    const { entries } = await api.get<TimelineResponse>(`timeline?to=${fixture.at}`);
    expect(entries).toContainEqual(
      expect.objectContaining({ problem: expect.objectContaining({ check: 'owner' }) }),
    );
  });

  testWith(fixture, 'saved-watches', 'a watch has its unread change, with the old value', async () => {
    const { watches } = await api.get<SavedWatchesResponse>('saved-watches');
    expect(watches).toMatchObject([{ path: '/watched', mode: 'node' }]);
    expect(watches[0]!.unread).toBeGreaterThan(0);
    const { changes } = await api.get<WatchedChangesResponse>('saved-watches/changes');
    expect(changes.find(({ kind }) => kind === 'set')!.preview).toMatchObject({
      before: 'old',
      after: 'new',
    });
  });

  testWith(fixture, 'recorder', 'a past value is read, and another client’s change is undone', async () => {
    expect(await api.value('/recorded', `&at=${fixture.beforeOtherClient}`)).toBe('first');
    const { changes } = await api.get<ChangesResponse>('changes?by=others&path=/recorded');
    expect(changes.map(({ kind }) => kind)).toEqual(['set', 'create']);
    await api.send('POST', `changes/${changes[0]!.id}/undo`);
    expect(await api.value('/recorded')).toBe('first');
  });

  testWith(fixture, 'restarts', 'a rolling restart is shown with its election', async () => {
    const { restarts } = await api.get<RestartsResponse>('restarts');
    expect(restarts[0]!.steps.map(({ state }) => state)).toEqual(['done', 'done', 'done', 'done']);
    const { entries } = await api.get<TimelineResponse>(`timeline?to=${fixture.at}`);
    const departures = entries.flatMap((entry) =>
      entry.kind === 'leader' ? entry.term.departure?.cause : [],
    );
    expect(departures).toContain('restarted');
  });
}

/** Defines the tests in which the current console uses each item that a release stored (fill.ts). */
export function testDataOf(release: string): void {
  const file = path.join(fixtureFolder, release);
  const fixture = readFixture(release);
  const has = (feature: Feature): boolean => fixture.features.includes(feature);

  beforeAll(async () => {
    running = await startConsole({
      prepare: (dataDir) => zoodeck(['restore', `${file}.zip`, '--data', dataDir]),
      ensemble: has('recorder'),
      config: has('tokens') ? loginConfig : undefined,
      env: {
        NODE_OPTIONS: `${consoleEnv.NODE_OPTIONS ?? ''} --import=${pathToFileURL(path.join(root, 'tests/support/shifted-date.ts')).href}`,
        ZOODECK_TEST_DATE_SHIFT_MS: String(fixture.at + 60_000 - Date.now()),
      },
    });
    api = new ConsoleApi(running.url);
    // The cookie's name contains the console's port.
    if (fixture.cookie !== undefined)
      api = api.withCookie(fixture.cookie.replace(/\d+/, String(running.port)));
    await until('the cluster answers', () => api.get('node?path=/'));
    if (has('recorder')) await api.when<RecorderView>('recorder', ({ state }) => state === 'level');
    ({ jobs } = await api.get<JobsResponse>('jobs'));
  });
  afterAll(() => running?.stop());

  testCommonData(fixture);
  testDataFromUsers(fixture);
  testBackgroundWork(fixture);
}
