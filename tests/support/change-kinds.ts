import type { ChangeRow, ChangesResponse } from '@/lib/api/changes';
import type { JobView } from '@/lib/api/jobs';
import type { ZooKeeperClient } from '@/lib/client/client';
import type { OpName } from '@/lib/protocol/ops';
import type { RouteReply } from './console-host';
import { until } from './wait';

/** Every kind of change that the console makes, for tests that inject a failure in the middle of one. */

/** One request to a resource of the cluster: `data`, `changes/7/undo`, `node?path=/a`. */
export type Ask = (method: string, resource: string, body?: object) => Promise<RouteReply>;

export interface ChangeKind {
  /** The request that makes the change. */
  readonly op: OpName;
  /** Changes something below the root, where `value` holds `old`. */
  readonly make: (ask: Ask, root: string) => Promise<unknown>;
}

const text = (value: string): string => Buffer.from(value).toString('base64');
const creation = (path: string, more = {}) => ({
  path,
  data: text('x'),
  acl: null,
  mode: 'persistent',
  ttlMs: null,
  ...more,
});

export const changeKinds: Readonly<Record<string, ChangeKind>> = {
  set: {
    op: 'setData',
    make: (ask, root) => ask('PUT', 'data', { path: `${root}/value`, data: text('new'), version: 0 }),
  },
  acl: {
    op: 'setACL',
    make: (ask, root) => {
      const entries = [{ scheme: 'world', id: 'anyone', permissions: ['READ', 'WRITE', 'ADMIN'] }];
      return ask('PUT', 'acl', { path: `${root}/value`, acl: entries, aversion: 0 });
    },
  },
  create: { op: 'create2', make: (ask, root) => ask('POST', 'node', creation(`${root}/new`)) },
  parents: {
    op: 'multi',
    make: (ask, root) => ask('POST', 'node', creation(`${root}/a/b`, { parents: true })),
  },
};

export async function jobEnded(ask: Ask, id: string, moving: string): Promise<JobView> {
  return until(`no longer ${moving}`, async () => {
    const view = (await ask('GET', `jobs/${id}`)).body as JobView;
    return view.state === moving ? undefined : view;
  });
}

export async function runJob(ask: Ask, id: string, confirm?: string): Promise<JobView> {
  await ask('POST', `jobs/${id}`, { confirm });
  return jobEnded(ask, id, 'running');
}

export async function takeBack(ask: Ask, change: ChangeRow): Promise<void> {
  if (change.job === null) {
    await ask('POST', `changes/${change.id}/undo`, {});
    return;
  }
  const { body } = await ask('POST', 'jobs', { kind: 'restore', job: change.job });
  const { id } = body as JobView;
  await jobEnded(ask, id, 'planning');
  await runJob(ask, id);
}

/** The newest change below a path in the change history. */
export async function lastChange(ask: Ask, root: string): Promise<ChangeRow | undefined> {
  const { body } = await ask('GET', `changes?below=1&path=${encodeURIComponent(root)}`);
  return (body as Partial<ChangesResponse>).changes?.[0];
}

/** Everything below a path that a change may alter, as text. */
export async function treeOf(client: ZooKeeperClient, path: string): Promise<string[]> {
  const [value, entries] = await Promise.all([client.getData(path), client.getACL(path)]);
  const perms = entries.value.acl.map((entry) => entry.perms).join();
  const { children } = (await client.getChildren(path)).value;
  const below = await Promise.all(children.sort().map((name) => treeOf(client, `${path}/${name}`)));
  return [`${path} ${value.value.data?.toString()} ${perms}`, ...below.flat()];
}
