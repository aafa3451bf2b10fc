import { describe, expect, test } from 'vitest';
import * as auditRoute from '@/app/api/audit/route';
import * as fileRoute from '@/app/api/clusters/[cluster]/backups/[id]/files/[name]/route';
import * as backupsRoute from '@/app/api/clusters/[cluster]/backups/route';
import * as nodeRoute from '@/app/api/clusters/[cluster]/node/route';
import * as uploadRoute from '@/app/api/clusters/[cluster]/uploads/[id]/route';
import type { JobView } from '@/lib/api/jobs';
import { journalDatabase } from '@/lib/services/core/databases/journal-database';
import { Random } from '../../../../sim/random';
import { compare, listed, tree } from '../../../../support/comparisons';
import { callRoute, cluster } from '../../../../support/console-host';
import { JobUser, reloadAccess, wideTree } from '../../../../support/job-user';
import { asUser, rulesWith } from '../../../../support/people';
import { plant } from '../../../../support/plant';
import { askRoute, routes } from '../../../../support/routes';
import { serviceScenePerTest } from '../../../../support/service-scene';
import { until } from '../../../../support/wait';

/** Plans follow the present masks of their sources and targets. Only Olga has `reveal`. */

const roles = [
  { name: 'admins', who: ['user:olga'], can: ['all'] },
  { name: 'editors', who: ['user:ed'], can: ['edit', 'delete', 'jobs', 'backups'] },
  { name: 'approvers', who: ['user:pat'], can: ['approve'] },
  { name: 'owners', who: ['user:tia'], on: { clusters: ['a'] }, can: ['edit', 'jobs'] },
  { name: 'viewers', who: ['user:vic'], can: ['read'] },
];
const [olga, ed, pat, tia, vic] = ['olga', 'ed', 'pat', 'tia', 'vic'].map(
  (name) => new JobUser(asUser(name)),
) as [JobUser, JobUser, JobUser, JobUser, JobUser];
const allowed = { allowUnmasking: true };
const secret = 'hush-hush';
const kafka = {
  '/kafka/config/users/app': secret,
  '/kafka/brokers/ids': null,
  '/kafka/controller_epoch': '1',
};

function mask(...paths: string[]): void {
  reloadAccess({ masked: rulesWith([], { masked: paths.map((path) => ({ paths: [path] })) }).masked });
}

const copy = (from: string, to: string, kind: 'copyTree' | 'moveTree' = 'copyTree') =>
  ({ kind, from: { cluster: 'a', paths: [from] }, to }) as const;

const readAs = async ({ headers }: JobUser, path: string) =>
  (await callRoute(nodeRoute.GET, 'GET', 'a', { query: { path }, headers })).body;

const refusalOf = async (reply: ReturnType<JobUser['start']>) => (await reply).body.error?.code;

/** Whether any route that reads a job, including a new one, gives the user the secret. */
async function showsSecret({ headers }: JobUser, { id }: JobView): Promise<boolean> {
  const reads = routes.filter((route) => route.id.startsWith('GET clusters/[cluster]/jobs'));
  const texts: string[] = [];
  for (const route of reads)
    for (const seq of ['0', '1', '2'])
      texts.push((await askRoute(route, { headers, params: { cluster: 'a', id, seq } })).text);
  return texts.some((text) => text.includes(secret) || text.includes(btoa(secret)));
}

describe('with a login', () => {
  const scene = serviceScenePerTest(
    'present-masks',
    (port) => [cluster('a', [port]), cluster('b', [port], { chroot: '/staging' })],
    rulesWith(roles, { approval: [{ paths: ['/guarded/**'] }] }),
  );

  async function plannedSync(user: JobUser, path = '/prod'): Promise<JobView> {
    await plant(scene.client, { '/staging/app/db': secret, [path]: null });
    const { id } = await compare({ left: tree('b', '/app'), right: tree('a', path) }, user.headers);
    return user.plan({ kind: 'bringOver', path, comparison: id, lists: ['left'] });
  }

  async function uploadedBackup({ headers }: JobUser, path: string): Promise<string> {
    const list = async () => (await callRoute(backupsRoute.GET, 'GET', 'a', { headers })).body;
    const body = { name: 'app', paths: [path], when: 'every 6 hours', timeZone: 'UTC', keep: 3 };
    await callRoute(backupsRoute.POST, 'POST', 'a', {
      headers,
      body: { ...body, folder: (await list()).folders[0]! },
    });
    const { id, files } = await until('the backup', async () =>
      (await list()).schedules.find((one) => one.files.length === 1 && one.last !== null),
    );
    const params = { id, name: files[0]!.name };
    return (await callRoute(fileRoute.POST, 'POST', 'a', { params, body: {}, headers })).body.id;
  }

  const restore = (upload: string, path: string) =>
    ({ kind: 'import', path, upload, subtree: '/', overwrite: true, prune: false }) as const;

  test.each(['copyTree', 'moveTree'] as const)(
    '%s out of a mask needs reveal and a confirmation, and is audited',
    async (kind) => {
      await plant(scene.client, { '/app/secrets/db': secret, '/app/pool': '20' });
      mask('/app/secrets/**');
      const request = copy('/app', '/before', kind);
      expect(await ed.plan(request)).toMatchObject({ state: 'failed', error: { code: 'FORBIDDEN' } });
      const job = await olga.plan(request);
      expect(job).toMatchObject({ unmaskedCount: 1, unmasked: ['/before/secrets/db'] });
      expect(await refusalOf(ed.start(job, allowed))).toBe('FORBIDDEN');
      expect(await refusalOf(olga.start(job, { allowLockout: true }))).toBe('LEAVES_MASK');
      expect(await olga.run(job, allowed)).toMatchObject({ state: 'done', unmaskedCount: 1 });
      const { body } = await callRoute(auditRoute.GET, 'GET', 'a', {
        query: { format: 'json' },
        headers: olga.headers,
      });
      expect(body.lines.filter(({ act }) => act === 'unmask')).toMatchObject([
        { who: 'user:olga', cluster: 'a', path: '/app/secrets/db', details: { job: job.id, values: 1 } },
      ]);
    },
  );

  test('a copy within a mask, or of masked znodes without values, needs neither', async () => {
    await plant(scene.client, { '/app/secrets/db': secret, '/app/secrets/empty/too': null });
    mask('/app/secrets/**');
    for (const request of [copy('/app/secrets/db', '/app/secrets/db2'), copy('/app/secrets/empty', '/open')])
      expect((await ed.run(await ed.plan(request))).state).toBe('done');
  });

  test('a secret that is written after the plan does not leave its mask', async () => {
    await plant(scene.client, { '/app/db': null });
    const job = await ed.plan(copy('/app', '/open'));
    mask('/app/**');
    await scene.client.setData('/app/db', Buffer.from(secret), -1);
    expect(await ed.run(job)).toMatchObject({
      state: 'failed',
      faults: [{ path: '/open/db', code: 'SOURCE' }],
    });
  });

  test('the undo of a move into a mask takes the value out of it', async () => {
    await plant(scene.client, { '/open/db': secret, '/vault': null });
    mask('/vault/**');
    const { id } = await ed.run(await ed.plan(copy('/open/db', '/vault/db', 'moveTree')));
    expect(await ed.plan({ kind: 'restore', job: id })).toMatchObject({ error: { code: 'FORBIDDEN' } });
    const undo = await olga.plan({ kind: 'restore', job: id });
    expect(await refusalOf(olga.start(undo))).toBe('LEAVES_MASK');
    expect((await olga.run(undo, allowed)).state).toBe('done');
  });

  test('a sync follows a mask that its source gets and loses after the plan', async () => {
    const job = await plannedSync(ed);
    expect(await showsSecret(vic, job)).toBe(true);
    mask('/app/**');
    for (const user of [vic, ed]) expect(await showsSecret(user, job)).toBe(false);
    expect((await vic.settled(job)).unmaskedCount).toBe(1);
    expect(await refusalOf(ed.start(job, allowed))).toBe('FORBIDDEN');
    expect(await refusalOf(olga.start(job))).toBe('LEAVES_MASK');
    mask();
    expect((await vic.settled(job)).unmaskedCount).toBe(undefined);
    expect((await ed.run(job)).state).toBe('done');
  });

  test('a sync that was planned under a mask is an ordinary one without it', async () => {
    mask('/app/**');
    const job = await plannedSync(olga);
    mask();
    expect((await ed.run(job)).state).toBe('done');
  });

  test('a user who may not read the source of a sync neither sees nor writes its values', async () => {
    const job = await plannedSync(ed);
    expect(await showsSecret(tia, job)).toBe(false);
    expect((await tia.start(job)).body.error).toMatchObject({ details: { right: 'read', cluster: 'b' } });
  });

  test('a sync of release 1.0.0 names no source, so any mask hides its values', async () => {
    const job = await plannedSync(ed);
    journalDatabase().exec(`UPDATE jobItems SET args = json_remove(args, '$.syncedFrom');
      UPDATE jobs SET facts = json_remove(facts, '$.namesSources')`);
    expect(await showsSecret(vic, job)).toBe(true);
    mask('/app/**');
    expect(await showsSecret(vic, job)).toBe(false);
    expect(await refusalOf(ed.start(job, allowed))).toBe('FORBIDDEN');
    expect(await refusalOf(olga.start(job))).toBe('LEAVES_MASK');
    expect((await olga.run(job, allowed)).state).toBe('done');
  });

  test('the requester needs reveal, and the approver confirms too', async () => {
    await plant(scene.client, { '/app/db': secret, '/guarded': null });
    const ask = async (user: JobUser, to: string) =>
      user.run(await user.plan(copy('/app', to)), { without: 'ask' });
    const ofEd = await ask(ed, '/guarded/one');
    const ofOlga = await ask(olga, '/guarded/two');
    mask('/app/**');
    const approval = { decision: 'approve', ...allowed } as const;
    expect(await refusalOf(olga.decide(ofEd, approval))).toBe('REQUESTER_FORBIDDEN');
    expect(await refusalOf(pat.decide(ofOlga))).toBe('LEAVES_MASK');
    await pat.decide(ofOlga, approval);
    expect((await pat.settled(ofOlga)).state).toBe('done');
  });

  test.each([
    ['without reveal', ed, {}, { code: 'FORBIDDEN', lost: 'reveal' }],
    ['whose confirmation was for other values', olga, allowed, { code: 'LEAVES_MASK' }],
  ])('a running copy of a user %s stops at a new mask', async (_, user, more, error) => {
    await plant(scene.client, { ...wideTree('/app/many'), '/app/db': secret });
    if (user === olga) mask('/app/db');
    const job = await user.plan(copy('/app', '/open'));
    await user.startAnd(job, () => mask('/app/**'), more);
    const stopped = await olga.settled(job);
    expect(stopped).toMatchObject({
      state: 'interrupted',
      error,
      unmaskedCount: stopped.items - stopped.done,
    });
    expect(await refusalOf(olga.start(job))).toBe('LEAVES_MASK');
    expect((await olga.run(job, allowed)).state).toBe('done');
  });

  test('a backup is restored to another path only with a confirmation, also through a comparison', async () => {
    await plant(scene.client, { '/app/db': secret, '/synced': null });
    mask('/app/**');
    const upload = await uploadedBackup(olga, '/app');
    const { id } = await compare(
      { left: { kind: 'upload', upload, path: '/' }, right: tree('a', '/synced') },
      olga.headers,
    );
    const sync = await olga.plan({ kind: 'bringOver', path: '/synced', comparison: id, lists: ['left'] });
    for (const job of [sync, await olga.plan(restore(upload, '/elsewhere'))]) {
      expect(await showsSecret(vic, job)).toBe(false);
      expect(await refusalOf(olga.start(job))).toBe('LEAVES_MASK');
    }
    await expect(olga.plan({ ...restore(upload, '/whole'), asItIs: true })).rejects.toThrow('asItIs');
    await scene.client.delete('/app/db', -1);
    expect(await olga.run(await olga.plan(restore(upload, '/app')))).toMatchObject({
      state: 'done',
      done: 1,
    });
  });

  test('a comparison and the copy of a backup expire with a new mask', async () => {
    await plant(scene.client, { '/app/db': secret, '/prod': null });
    const { headers } = ed;
    const view = await compare({ left: tree('a', '/app'), right: tree('a', '/prod') }, headers);
    const params = { id: await uploadedBackup(ed, '/app') };
    const statusOfUpload = async () =>
      (await callRoute(uploadRoute.GET, 'GET', 'a', { params, headers })).status;
    expect([await listed(view, {}, headers), await statusOfUpload()]).toMatchObject([[{ path: '/db' }], 200]);
    mask('/app/**');
    expect([await listed(view, {}, headers), await statusOfUpload()]).toEqual([undefined, 404]);
  });

  test('the copy of a whole system is masked from its first transaction on', async () => {
    await plant(scene.client, kafka);
    const job = await ed.plan(copy('/kafka', '/kafka2'));
    expect(job.unmaskedCount).toBe(undefined);
    await ed.startAnd(job, async () => {
      await plant(scene.client, { '/kafka2/config/users/early': secret });
      expect(await readAs(vic, '/kafka2/config/users/early')).toMatchObject({ dataOmitted: 'masked' });
    });
    await ed.settled(job);
  });

  test.each([1, 2, 3])(
    'no value leaves a mask without reveal and a confirmation, with seed %i',
    async (seed) => {
      const random = new Random(seed);
      const names = ['one', 'two', 'three'];
      const patterns = [
        ...names.flatMap((name) => [`/from/*/${name}`, `/to/*/${name}`]),
        '/from/**',
        '/to/**',
      ];
      const changeMasks = () => mask(random.pick(patterns), random.pick(patterns));
      const isMasked = async (path: string) => (await readAs(vic, path)).dataOmitted === 'masked';
      for (let round = 0; round < 12; round += 1) {
        const from = `/from/${round}`;
        const to = `/to/${round}`;
        const kind = random.pick(['copyTree', 'moveTree', 'bringOver'] as const);
        await plant(scene.client, {
          ...Object.fromEntries(names.map((name) => [`${from}/${name}`, secret])),
          '/to': null,
        });
        changeMasks();
        const { id } = await compare({ left: tree('a', from), right: tree('a', to) }, olga.headers);
        const job = await olga.plan(
          kind === 'bringOver' ? { kind, path: to, comparison: id, lists: ['left'] } : copy(from, to, kind),
        );
        changeMasks();
        const wasMasked = await Promise.all(names.map((name) => isMasked(`${from}/${name}`)));
        const user = random.pick([ed, olga]);
        const allowUnmasking = random.pick([false, true]);
        const { status } = await user.start(job, { allowUnmasking });
        if (status !== 200) await olga.start(job, allowed);
        const { state, unmaskedCount = 0 } = await olga.settled(job);
        const areMasked = await Promise.all(names.map((name) => isMasked(`${to}/${name}`)));
        const left = wasMasked.filter((was, at) => was && !areMasked[at]).length;
        const mayRun = left === 0 || (user === olga && allowUnmasking);
        expect([state, unmaskedCount, status === 200], `round ${round}`).toEqual(['done', left, mayRun]);
      }
    },
  );
});

describe('without a login', () => {
  const scene = serviceScenePerTest('present-masks-open', (port) => [cluster('a', [port])]);
  const anybody = new JobUser();

  test('a copy of Kafka’s config needs the confirmation, even if Kafka arrives after the plan', async () => {
    await plant(scene.client, { '/kafka/config/users/app': secret });
    const job = await anybody.plan(copy('/kafka/config', '/saved'));
    expect(job.unmaskedCount).toBe(undefined);
    await plant(scene.client, kafka);
    expect(await refusalOf(anybody.start(job))).toBe('LEAVES_MASK');
    expect((await anybody.settled(job)).unmasked).toEqual(['/saved/users/app']);
    expect((await anybody.run(job, allowed)).state).toBe('done');
  });

  test('a copy of all of Kafka needs none, and stays masked', async () => {
    await plant(scene.client, kafka);
    expect((await anybody.run(await anybody.plan(copy('/kafka', '/kafka2')))).state).toBe('done');
    expect(await readAs(anybody, '/kafka2/config/users/app')).toMatchObject({ dataOmitted: 'masked' });
  });
});
