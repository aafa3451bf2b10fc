import path from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import * as backupFile from '@/app/api/clusters/[cluster]/backups/[id]/files/[name]/route';
import * as backups from '@/app/api/clusters/[cluster]/backups/route';
import * as changes from '@/app/api/clusters/[cluster]/changes/route';
import * as lenses from '@/app/api/clusters/[cluster]/lenses/route';
import * as node from '@/app/api/clusters/[cluster]/node/route';
import * as recorder from '@/app/api/clusters/[cluster]/recorder/route';
import * as search from '@/app/api/clusters/[cluster]/searches/[id]/route';
import * as searches from '@/app/api/clusters/[cluster]/searches/route';
import * as size from '@/app/api/clusters/[cluster]/sizes/[id]/route';
import * as sizes from '@/app/api/clusters/[cluster]/sizes/route';
import * as usage from '@/app/api/clusters/[cluster]/usage/route';
import type { BackupSchedule } from '@/lib/api/backups';
import type { JobView } from '@/lib/api/jobs';
import type { RecorderView } from '@/lib/api/recorder';
import { ZooKeeperClient } from '@/lib/client/client';
import { isPresent, roundTrip } from '@/lib/client/presence';
import { defaultHistorySettings } from '@/lib/config/history-schema';
import { openAcl, permissions } from '@/lib/protocol/data';
import { ensurePath } from '@/lib/recipes/waiting';
import { startChild } from '../support/child';
import { connectTo } from '../support/connect';
import {
  callRoute,
  cluster,
  startServices,
  type ServicesHost,
  type BodyOf,
  type RunRoute,
  type CallOptions,
} from '../support/console-host';
import { exported, plan, run, type JobBody } from '../support/import-jobs';
import { exampleTree } from '../support/lens-trees/examples';
import { Browser } from '../support/live-browser';
import { root, startMember, type Member } from '../support/member';
import { freePorts } from '../support/ports';
import { until } from '../support/wait';

/** Only an administrator may read `/` and `/corp`. Everyone may change the subtrees below `/corp`. */

const kinds = ['apache 3.9', 'zoodeck', 'apache 3.4'] as const;
const adminOnly = [{ perms: permissions.ALL, scheme: 'auth', id: '' }];

describe.each(kinds)('a closed root on %s', (kind) => {
  let member: Member;
  let host: ServicesHost;
  let admin: ZooKeeperClient;
  beforeAll(async () => {
    member = await startMember(kind);
    admin = connectTo(member.port, {
      credentials: [{ scheme: 'digest', auth: Buffer.from('admin:secret') }],
    });
    await admin.create('/corp', null, adminOnly, 'persistent');
    await admin.setACL('/', adminOnly, -1);
    const quorum = (await freePorts(1)).map((port) => ({ host: '127.0.0.1', port }));
    host = startServices([
      cluster('plain', [member.port]),
      cluster('chroot', [member.port], { chroot: '/corp' }),
      cluster('blocked', [member.port], { history: { ...defaultHistorySettings, quorum } }),
    ]);
  });
  afterAll(async () => {
    await admin?.close();
    await host?.stop();
    await member?.stop();
  });

  let count = 0;
  /** Creates an open subtree of four znodes, and returns its full path. */
  async function plant(): Promise<string> {
    const top = `/corp/app${(count += 1)}`;
    for (const below of ['', '/a', '/a/leaf', '/b'])
      await admin.create(top + below, Buffer.from(`of ${below}`), openAcl, 'persistent');
    return top;
  }
  const namesIn = async (at: string) => (await admin.getChildren(at)).value.children.sort();
  const valueOf = async (at: string) => String((await admin.getData(at)).value.data);

  describe.each(['plain', 'chroot'])('the cluster "%s"', (id) => {
    const seen = (full: string): string => (id === 'chroot' ? full.slice('/corp'.length) : full);
    async function done(request: JobBody, confirm?: string): Promise<JobView> {
      const job = await run(await plan(request, id), confirm);
      expect(job).toMatchObject({ state: 'done', faults: [] });
      return job;
    }
    async function ended<Start extends RunRoute, Read extends RunRoute>(
      start: Start,
      read: Read,
      body: BodyOf<Start>,
    ) {
      const params: CallOptions['params'] = { id: (await callRoute(start, 'POST', id, { body })).body.id };
      return until('the end of the walk', async () => {
        const view = (await callRoute(read, 'GET', id, { params })).body;
        return view.state === 'running' ? undefined : view;
      });
    }

    test('copies, renames, deletes and undoes in an open subtree', async () => {
      const top = await plant();
      const at = seen(top);
      const from = (name: string) => ({ cluster: id, paths: [`${at}/${name}`] });
      await done({ kind: 'copyTree', from: from('a'), to: `${at}/new/copy`, parents: true });
      await done({ kind: 'moveTree', from: from('b'), to: `${at}/renamed` }, 'b');
      const deletion = await done({ kind: 'deleteTree', paths: [`${at}/a`] }, 'a');
      expect(await namesIn(top)).toEqual(['new', 'renamed']);
      await done({ kind: 'restore', job: deletion.id });
      expect(await valueOf(`${top}/a/leaf`)).toBe(await valueOf(`${top}/new/copy/leaf`));
      await done({ kind: 'deleteChildren', path: at }, path.basename(at));
      expect(await namesIn(top)).toEqual([]);
    });

    test('backs up and restores an open subtree', async () => {
      const top = await plant();
      const list = async () => (await callRoute(backups.GET, 'GET', id)).body;
      const when = { when: 'manually', timeZone: 'UTC', keep: 2, folder: (await list()).folders[0] };
      await callRoute(backups.POST, 'POST', id, { body: { name: 'app', paths: [seen(top)], ...when } });
      const schedule = await until('the backup', async () =>
        ((await list()).schedules as BackupSchedule[]).find(({ last }) => last !== null),
      );
      expect(schedule.last).toMatchObject({ fault: null, nodes: 4, unread: 0 });
      await admin.delete(`${top}/a/leaf`, -1);
      await admin.setData(top, Buffer.from('changed'), -1);
      const params = { id: schedule.id, name: schedule.files[0]!.name };
      const upload = (await callRoute(backupFile.POST, 'POST', id, { params, body: {} })).body.id;
      await done({ kind: 'import', path: seen(top), upload, overwrite: true, prune: false });
      expect([await valueOf(top), await valueOf(`${top}/a/leaf`)]).toEqual(['of ', 'of /a/leaf']);
    });

    test('exports, searches and measures an open subtree', async () => {
      const at = seen(await plant());
      expect(String(await exported(at, 'jsonl', id))).toContain('leaf');
      expect(
        await ended(searches.POST, search.GET, { path: at, text: 'leaf', places: ['name'] }),
      ).toMatchObject({
        state: 'done',
        unreadable: 0,
        results: [{ path: `${at}/a/leaf` }],
      });
      expect(await ended(sizes.POST, size.GET, { path: at })).toMatchObject({ state: 'done' });
      const { body } = await callRoute(usage.GET, 'GET', id, { query: { path: at } });
      expect(body.result).toMatchObject({ isComplete: true, total: { znodes: 4 } });
    });

    test('creates a znode with its parents, and a watch reports it', async () => {
      const at = seen(await plant());
      const browser = new Browser(id);
      await browser.open();
      await browser.watch([
        { path: '/', mode: 'node' },
        { path: at, mode: 'node' },
      ]);
      const body = { path: `${at}/c/d`, data: null, mode: 'persistent', acl: null, parents: true } as const;
      expect((await callRoute(node.POST, 'POST', id, { body })).status).toBe(200);
      expect((await browser.first('znode', (event) => event.path === at)).data.kind).toBe('childrenChanged');
      browser.close();
    });
  });

  test('applications are detected at their default paths', async () => {
    // Kafka has no chroot here, so its root is the closed one.
    for (const [at, { data }] of Object.entries({
      ...exampleTree('kafka', 'healthy'),
      ...exampleTree('solr', 'healthy'),
    }))
      if (at !== '/kafka')
        await admin.create(at.replace(/^\/kafka\//, '/'), Buffer.from(data), openAcl, 'persistent');
    const found = async () =>
      (await callRoute(lenses.GET, 'GET', 'plain', { query: { scan: '1' } })).body.lenses;
    await expect.poll(found).toMatchObject([
      {
        system: 'kafka',
        root: '/',
        facts: expect.arrayContaining([expect.objectContaining({ name: 'brokers' })]),
      },
      { system: 'solr', root: '/solr' },
    ]);
  });

  const recorderOf = (id: string, isReady: (view: RecorderView) => boolean) =>
    until('the state of the recorder', async () => {
      const view: RecorderView = (await callRoute(recorder.GET, 'GET', id)).body;
      return isReady(view) ? view : undefined;
    });
  const turn = (id: string, body: BodyOf<typeof recorder.PUT>) =>
    callRoute(recorder.PUT, 'PUT', id, { body });

  test('the recorder reports a blocked quorum port', async () => {
    await turn('blocked', { on: true });
    expect(await recorderOf('blocked', ({ fault }) => fault !== null)).toMatchObject({ fault: 'closed' });
    await turn('blocked', { on: false });
  });

  // 3.4 has no recursive watches.
  if (kind !== 'apache 3.4')
    test('the recorder refuses to watch the closed root, and records an open subtree', async () => {
      const top = await plant();
      await turn('plain', { on: true, subtrees: [] });
      expect(await recorderOf('plain', ({ fault }) => fault === 'denied')).toMatchObject({ state: 'failed' });
      await turn('plain', { on: true, subtrees: [top] });
      await recorderOf('plain', ({ state }) => state === 'level');
      await admin.setData(`${top}/b`, Buffer.from('new'), -1);
      const rows = await until('the change', async () => {
        const { body } = await callRoute(changes.GET, 'GET', 'plain', {
          query: { by: 'all', path: top, below: '1' },
        });
        return body.changes.length > 0 ? body.changes : undefined;
      });
      expect(rows).toMatchObject([{ kind: 'set', path: `${top}/b` }]);
      await turn('plain', { on: false });
    });

  test('zkData backs up and restores an open subtree', async () => {
    const top = await plant();
    const file = path.join(host.dataDir, 'app.ndjson.gz');
    const zkData = async (...words: string[]): Promise<void> => {
      const child = startChild(path.join(root, 'server/bin/zkData'), words);
      expect(await child.exited, child.output()).toBe(0);
    };
    await zkData('backup', top, '--server', member.address, '--file', file);
    await admin.delete(`${top}/b`, -1);
    await zkData('restore', file, '--server', member.address);
    expect(await valueOf(`${top}/b`)).toBe('of /b');
  });

  test('a client learns the zxid and what exists, and recipes accept existing parents', async () => {
    const top = await plant();
    const connection = { members: [{ host: '127.0.0.1', port: member.port }], chroot: '/corp' };
    const client = connectTo(member.port);
    const inside = new ZooKeeperClient({ connection, sessionTimeoutMs: 10_000 });
    inside.connect();
    await roundTrip(client);
    const { zxid } = await admin.setData(top, null, -1);
    expect(await roundTrip(client)).toBeGreaterThanOrEqual(zxid);
    expect([await isPresent(client, '/corp'), await isPresent(client, '/corp/none')]).toEqual([true, false]);
    await ensurePath(client, top);
    await ensurePath(inside, '/');
    await expect(ensurePath(client, '/corp/none')).rejects.toMatchObject({ code: 'NOAUTH' });
    await Promise.all([client.close(), inside.close()]);
  });
});
