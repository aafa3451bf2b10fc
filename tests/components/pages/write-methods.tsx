import { screen } from '@testing-library/react';
import type { UserEvent } from '@testing-library/user-event';
import type { ReactNode } from 'react';
import { TreePage } from '@/app/c/[cluster]/tree/tree-page';
import { ChangeDialog } from '@/components/changes/change-dialog';
import { JobBrief } from '@/components/jobs/job-brief';
import { JobDialog } from '@/components/jobs/job-dialog';
import { OpenedJob } from '@/components/jobs/opened-job';
import { recordWith } from '@/components/node/children/cell-value';
import { CreateDialog } from '@/components/node/dialogs/create-dialog';
import { emptyForm } from '@/components/node/dialogs/create-form';
import type { writes } from '@/components/terminal/commands/writes';
import { TerminalPanel } from '@/components/terminal/terminal-panel';
import type { ClusterView } from '@/lib/api/clusters';
import type { AclEntry } from '@/lib/api/common';
import type { JobKind } from '@/lib/api/job-kinds';
import { confirmOf } from '@/lib/api/job-risk';
import type { JobRequest } from '@/lib/api/jobs';
import type { NodeResponse } from '@/lib/api/znodes';
import type { ZooKeeperClient } from '@/lib/client/client';
import { clusterApi } from '@/lib/queries/api';
import { drafts } from '@/lib/queries/drafts';
import { followJob, planJob } from '@/lib/queries/jobs';
import { findCluster } from '@/lib/services/core/clusters/find';
import { clusterRecorder } from '@/lib/services/history/recorder/recorder';
import { compare, tree } from '../../support/comparisons';
import { plant } from '../../support/plant';
import { until } from '../../support/wait';

/** Every method of writing znodes, up to its review. Each changes `old`, or creates `added` beside it. */

export const id = 'reviews';

export interface Place {
  readonly cluster: ClusterView;
  readonly client: ZooKeeperClient;
  readonly parent: string;
  readonly old: string;
  readonly added: string;
  /** The new value. */
  readonly value: string;
  readonly show: (page: ReactNode, query?: string) => UserEvent;
}

/** A `copy` creates a znode with a value that already exists. */
export type Effect = 'set' | 'create' | 'copy' | 'delete' | 'acl';
type Method = readonly [Effect, (place: Place) => Promise<unknown>];

const send = clusterApi(id);
const handlers = {
  onClose() {},
  onDone() {},
  onCreated() {},
  onGo() {},
  onOpen() {},
  valueChange: () => null,
};
const acl: AclEntry[] = [{ scheme: 'world', id: 'anyone', permissions: ['READ', 'ADMIN'] }];
const read = async (path: string) =>
  (await send('GET clusters/[cluster]/node', { query: { path } })) as NodeResponse;

const job = (effect: Effect, requestOf: (place: Place) => JobRequest | Promise<JobRequest>): Method => [
  effect,
  async (place) =>
    place.show(<JobDialog {...handlers} cluster={place.cluster} request={await requestOf(place)} />),
];

async function source({ client, parent, value }: Place) {
  await plant(client, { [`/sources${parent}/added`]: value });
  return { cluster: id, paths: [`/sources${parent}/added`] };
}

async function deleteAdded({ client, added, value }: Place): Promise<string> {
  await plant(client, { [added]: value });
  const plan = await followJob(await planJob(id, { kind: 'deleteTree', paths: [added] }));
  await followJob(
    await send('POST clusters/[cluster]/jobs/[id]', { id: plan.id, body: { confirm: confirmOf(plan) } }),
  );
  return plan.id;
}

const creation = ({ added, value }: Place): JobRequest => ({
  kind: 'change',
  change: { op: 'create', path: added, data: btoa(value), acl: null },
});
const setting = ({ old, value }: Place): JobRequest => ({
  kind: 'setValues',
  values: [{ path: old, data: btoa(value), version: 0 }],
});

/** A new kind of job fails to compile here. */
export const jobMethods: Record<JobKind, Method> = {
  deleteTree: job('delete', ({ old }) => ({ kind: 'deleteTree', paths: [old] })),
  deleteChildren: job('delete', ({ parent }) => ({ kind: 'deleteChildren', path: parent })),
  aclTree: job('acl', ({ old }) => ({ kind: 'aclTree', paths: [old], acl })),
  aclChange: job('acl', ({ old }) => ({
    kind: 'aclChange',
    paths: [old],
    revoke: [{ ...acl[0]!, permissions: ['WRITE'] }],
    grant: [{ scheme: 'ip', id: '10.9.9.9', permissions: ['WRITE'] }],
  })),
  copyTree: job('copy', async (place) => ({
    kind: 'copyTree',
    from: await source(place),
    to: place.added,
    into: false,
  })),
  moveTree: job('copy', async (place) => ({
    kind: 'moveTree',
    from: await source(place),
    to: place.added,
    into: false,
  })),
  import: job('create', ({ parent, value }) => ({
    kind: 'import',
    path: parent,
    name: 'added',
    file: btoa(value),
    asItIs: true,
    keepTop: false,
    overwrite: true,
    prune: false,
  })),
  restore: job('create', async (place) => ({ kind: 'restore', job: await deleteAdded(place) })),
  undoChanges: job('create', async ({ client, added, value }) => {
    const recorder = clusterRecorder(findCluster(id));
    const recorded = (count: number) =>
      until(
        'the change is recorded',
        async () =>
          (await send('GET clusters/[cluster]/changes', { query: { path: added, by: 'all' } })).changes
            .length === count || undefined,
      );
    recorder.start();
    await until('watches record', () => recorder.isInSync || undefined);
    await plant(client, { [added]: value });
    await recorded(1);
    await client.delete(added, 0);
    await recorded(2);
    return { kind: 'undoChanges', path: added, kinds: ['delete'], from: Date.now() - 60_000 };
  }),
  replaceText: job(
    'set',
    ({ old, value }) =>
      ({
        kind: 'replaceText',
        text: '.+',
        replacement: value,
        syntax: 'regex',
        znodes: [{ path: old, version: 0 }],
      }) as JobRequest,
  ),
  bringOver: job('create', async (place) => {
    await source(place);
    const found = await compare(
      { left: tree(id, `/sources${place.parent}`), right: tree(id, place.parent) },
      {},
      id,
    );
    return { kind: 'bringOver', path: place.parent, comparison: found.id, lists: ['left'], paths: [] };
  }),
  change: job('create', creation),
  setValues: job('set', setting),
};

async function reviewDraft({ old, value, show }: Place, part: 'value' | 'acl', query: string) {
  const node = await read(old);
  const base = { czxid: node.stat.czxid, version: node.stat.aversion, content: node.acl };
  drafts.keep(
    { user: '', cluster: id, path: old, part },
    part === 'acl' ? { base, draft: acl } : recordWith(node, null, value)!,
    false,
  );
  const user = show(<TreePage clusterId={id} />, query);
  await user.click(
    await screen.findByRole('button', {
      name: (name, button) => name === 'Review and save' && !button.matches(':disabled'),
    }),
  );
}

/** By the file that shows the review. Text, Fields and Hex share one draft. */
export const dialogMethods: Record<string, Method> = {
  'node/save/save-value-dialog': ['set', (place) => reviewDraft(place, 'value', `path=${place.old}`)],
  'node/children/save-values-dialog': [
    'set',
    (place) => reviewDraft(place, 'value', `path=${place.parent}&tab=children`),
  ],
  'acl/save-acl-dialog': ['acl', (place) => reviewDraft(place, 'acl', `path=${place.old}&tab=acl`)],
  'node/dialogs/create-dialog': [
    'create',
    async ({ cluster, parent, value, show }) => {
      drafts.keep(
        { user: '', cluster: id, path: parent, part: 'child' },
        { ...emptyForm, name: 'added', data: value, acl: 'open' },
        false,
      );
      show(<CreateDialog {...handlers} cluster={cluster} parent={parent} />);
    },
  ],
  'changes/change-dialog': [
    'set',
    async ({ client, old, value, show }) => {
      const { data } = await read(old);
      await client.setData(old, Buffer.from(value), 0);
      const { change } = await send('PUT clusters/[cluster]/data', { body: { path: old, data, version: 1 } });
      show(<ChangeDialog {...handlers} cluster={id} id={change!} />);
    },
  ],
  // An approver opens a plan that was made elsewhere.
  'jobs/job-window': [
    'set',
    async (place) => {
      const plan = await followJob(await planJob(id, setting(place)));
      place.show(<OpenedJob {...handlers} cluster={place.cluster} id={plan.id} onUndo={null} />);
    },
  ],
};

export async function enter(user: UserEvent, line: string): Promise<void> {
  await user.click(await screen.findByRole('textbox'));
  await user.paste(line);
  await user.keyboard('{Enter}');
}

const command = (effect: Effect, lineOf: (place: Place) => string): Method => [
  effect,
  (place) => enter(place.show(<TerminalPanel cluster={place.cluster} jobBrief={JobBrief} />), lineOf(place)),
];

/** A new command fails to compile here. */
export const terminalMethods: Record<keyof typeof writes, Method> = {
  create: command('create', ({ added, value }) => `create ${added} '${value}'`),
  set: command('set', ({ old, value }) => `set ${old} '${value}'`),
  setAcl: command('acl', ({ old }) => `setAcl ${old} world:anyone:ra`),
  delete: command('delete', ({ old }) => `delete ${old}`),
  deleteall: command('delete', ({ old }) => `deleteall ${old}`),
};
