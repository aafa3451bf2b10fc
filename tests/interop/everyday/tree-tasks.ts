import { expect, onTestFinished } from 'vitest';
import * as backupFile from '@/app/api/clusters/[cluster]/backups/[id]/files/[name]/route';
import type { WatchTarget } from '@/lib/api/live';
import { nodeResponse, type NodeResponse } from '@/lib/api/znodes';
import { permissions } from '@/lib/protocol/data';
import { callRoute } from '../../support/console-host';
import { Browser } from '../../support/live-browser';
import { watchesOf } from '../../support/saved-watches';
import { typeInto } from '../../support/terminal';
import { until } from '../../support/wait';
import { api, completeJob, plantTree, type Task } from './requests';

/** The tasks that read and change znodes. Each has its own subtree. */

const namesIn = async (path: string): Promise<string[]> =>
  (await api('GET clusters/[cluster]/children', { query: { path } })).names;
const nodeAt = async (path: string): Promise<NodeResponse> =>
  nodeResponse.parse(await api('GET clusters/[cluster]/node', { query: { path } }));

const browse: Task = async (scene) => {
  await plantTree(scene, '/app/browse');
  if (scene.has('closedRoot')) await expect(namesIn('/')).rejects.toMatchObject({ code: 'NO_AUTH' });
  else expect(await namesIn('/')).toEqual(['app', 'locks', 'zookeeper']);
  expect(await namesIn('/app/browse')).toEqual(['a', 'b']);
  expect(await nodeAt('/app/browse/a')).toMatchObject({
    data: btoa('one'),
    stat: { numChildren: 1, version: 0 },
  });
  const { rows } = await api('GET clusters/[cluster]/children', { query: { path: '/app/browse', rows: 1 } });
  expect(rows).toMatchObject([{ name: 'a', stat: { numChildren: 1 }, node: { data: btoa('one') } }]);
};

const edit: Task = async ({ kazoo }) => {
  const path = '/app/edit/new';
  const body = { path, data: btoa('first'), mode: 'persistent', acl: null, parents: true } as const;
  const { stat } = await api('POST clusters/[cluster]/node', { body });
  expect(await kazoo.call('values', '/app/edit')).toEqual({ '/app/edit': '', [path]: 'first' });
  const save = (text: string) =>
    api('PUT clusters/[cluster]/data', { body: { path, data: btoa(text), version: 0, czxid: stat!.czxid } });
  const { change } = await save('second');
  await expect(save('stale')).rejects.toMatchObject({ code: 'VERSION_CONFLICT' });
  expect(await kazoo.call('values', path)).toEqual({ [path]: 'second' });
  await api('POST clusters/[cluster]/changes/[id]/undo', { id: String(change) });
  expect(await kazoo.call('values', path)).toEqual({ [path]: 'first' });
};

const search: Task = async (scene) => {
  const path = '/app/search';
  await plantTree(scene, path);
  await scene.kazoo.call('create', `${path}/c`, 'a leaf');
  await scene.ensemble.settled();
  const { id } = await api('POST clusters/[cluster]/searches', {
    body: { path, text: 'leaf', places: ['name', 'value'] },
  });
  const view = await until('the end of the search', async () => {
    const now = await api('GET clusters/[cluster]/searches/[id]', { id });
    return now.state === 'running' ? undefined : now;
  });
  expect(view).toMatchObject({ state: 'done', read: 5, unreadable: 0 });
  expect(view.results.map((result) => result.path).sort()).toEqual([`${path}/a/leaf`, `${path}/c`]);
};

const deleteSubtree: Task = async (scene) => {
  const path = '/app/delete';
  const values = await plantTree(scene, path);
  const deletion = await completeJob({ kind: 'deleteTree', paths: [path] });
  expect(await scene.kazoo.call('values', path)).toEqual({});
  await completeJob({ kind: 'restore', job: deletion.id });
  expect(await scene.kazoo.call('values', path)).toEqual(values);
};

const backUp: Task = async (scene) => {
  const path = '/app/backup';
  const values = await plantTree(scene, path);
  const list = () => api('GET clusters/[cluster]/backups');
  const when = { when: 'manually', timeZone: 'UTC', keep: 2, folder: (await list()).folders[0]! };
  await api('POST clusters/[cluster]/backups', { body: { name: 'app', paths: [path], ...when } });
  const { id } = (await list()).schedules[0]!;
  await api('POST clusters/[cluster]/backups/[id]', { id, body: {} });
  const { last, files } = await until('the backup', async () =>
    (await list()).schedules.find((schedule) => schedule.last !== null),
  );
  expect(last).toMatchObject({ fault: null, nodes: 4, unread: 0 });
  await scene.kazoo.call('delete', `${path}/a`);
  await scene.kazoo.call('set', path, 'changed');
  await scene.ensemble.settled();
  const { body } = await callRoute(backupFile.POST, 'POST', 'c', {
    params: { id, name: files[0]!.name },
    body: {},
  });
  await completeJob({ kind: 'import', path, upload: body.id, overwrite: true, prune: false });
  expect(await scene.kazoo.call('values', path)).toEqual(values);
};

const editAcl: Task = async (scene) => {
  const path = '/app/acl';
  const anyone = { scheme: 'world', id: 'anyone' };
  const { READ, WRITE, ADMIN } = permissions;
  await scene.kazoo.call('create', path, '');
  await scene.kazoo.call('setAcl', path, [{ ...anyone, perms: READ | ADMIN }]);
  await scene.ensemble.settled();
  const { acl, stat } = await nodeAt(path);
  expect(acl).toEqual([{ ...anyone, permissions: ['READ', 'ADMIN'] }]);
  const grant = (id: string) =>
    api('PUT clusters/[cluster]/acl', {
      body: {
        path,
        acl: [...acl!, { scheme: 'ip', id, permissions: ['WRITE'] }],
        aversion: stat.aversion,
        czxid: stat.czxid,
      },
    });
  const range = '10.0.0.0/8';
  if (scene.has('noIpRange')) await expect(grant(range)).rejects.toMatchObject({ code: 'INVALID_ACL' });
  const id = scene.has('noIpRange') ? '10.0.0.1' : range;
  await grant(id);
  expect(await scene.kazoo.call('acl', path)).toEqual([
    { ...anyone, perms: READ | ADMIN },
    { scheme: 'ip', id, perms: WRITE },
  ]);
};

/** Opens an event stream with one watch, until the test ends. */
export async function watch(target: WatchTarget) {
  const browser = new Browser('c');
  onTestFinished(() => browser.close());
  await browser.open();
  const [state] = (await browser.watch([target])).body.watches;
  const reports = (kind: string, path: string) =>
    browser.first('znode', (event) => event.kind === kind && event.path === path);
  return { state, reports };
}

const watchZnode: Task = async (scene) => {
  const path = '/app/watch';
  await plantTree(scene, path);
  const { state, reports } = await watch({ path, mode: 'node' });
  expect(state).toMatchObject({ active: true });
  await scene.kazoo.call('set', path, 'changed');
  expect((await reports('dataChanged', path)).data.stat).toMatchObject({ version: 1, dataLength: 7 });
  await scene.kazoo.call('create', `${path}/c`, '');
  expect((await reports('childrenChanged', path)).data.stat).toMatchObject({ numChildren: 3 });
};

const watchSubtree: Task = async (scene) => {
  const path = '/app/subtree';
  await plantTree(scene, path);
  const { state, reports } = await watch({ path, mode: 'subtree' });
  if (scene.has('subtreeWatch')) {
    expect(state).toMatchObject({ active: false, reason: expect.stringContaining('ZooKeeper 3.6') });
    return;
  }
  expect(state).toMatchObject({ active: true });
  await scene.kazoo.call('set', `${path}/a/leaf`, 'changed');
  await reports('dataChanged', `${path}/a/leaf`);
  await scene.kazoo.call('delete', `${path}/a/leaf`);
  await reports('deleted', `${path}/a/leaf`);
};

const saveWatch: Task = async (scene) => {
  const path = '/app/saved';
  await plantTree(scene, path);
  const watches = watchesOf('c');
  expect(await watches.add({ path })).toMatchObject({ leavesOut: null });
  await scene.kazoo.call('set', `${path}/a`, 'changed');
  await watches.untilLine(`set ${path}/a one → changed`);
  await scene.kazoo.call('create', `${path}/a/new`, 'added');
  await watches.untilLine(`create ${path}/a/new added`);
  await watches.remove(path);
};

const useTerminal: Task = async (scene) => {
  const path = '/app/terminal';
  const values = await plantTree(scene, path);
  expect(await typeInto('c', `ls ${path}`)).toBe('[a, b]');
  expect(await typeInto('c', `get ${path}/a`)).toBe('one');
  for (const line of [`create ${path}/c new`, `set ${path}/b changed`]) await typeInto('c', line);
  expect(await scene.kazoo.call('values', path)).toEqual({
    ...values,
    [`${path}/b`]: 'changed',
    [`${path}/c`]: 'new',
  });
  const [member] = scene.addresses;
  expect(await typeInto('c', `srvr ${member}`)).toContain(`Zookeeper version: ${scene.version}`);
  expect(await typeInto('c', `mntr ${member}`)).toContain(
    scene.has('onlySrvr') ? 'WORD_REFUSED' : 'zk_znode_count',
  );
};

export const treeTasks: Readonly<Record<string, Task>> = {
  'browses the tree': browse,
  'creates a znode, edits it and undoes the edit': edit,
  'searches names and values': search,
  'deletes a subtree and undoes that': deleteSubtree,
  'backs up a subtree and restores it': backUp,
  'reads and edits an ACL': editAcl,
  'watches a value and children': watchZnode,
  'watches a subtree': watchSubtree,
  'keeps a watch of a subtree, with old values': saveWatch,
  'runs commands in the terminal': useTerminal,
};
