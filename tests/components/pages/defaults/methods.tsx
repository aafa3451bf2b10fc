import { File } from 'node:buffer';
import { existsSync } from 'node:fs';
import { rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { cleanup, screen, waitFor, within } from '@testing-library/react';
import type { UserEvent } from '@testing-library/user-event';
import { useState } from 'react';
import { expect } from 'vitest';
import { CompareWithJobs } from '@/app/c/[cluster]/compare/compare-client';
import type { SubtreeDialog } from '@/app/c/[cluster]/tree/subtree-dialog';
import { TreeJobs } from '@/app/c/[cluster]/tree/tree-jobs';
import type { ClusterInfo } from '@/lib/api/clusters';
import type { JobView } from '@/lib/api/jobs';
import { api, clusterApi } from '@/lib/queries/api';
import { startChild } from '../../../support/child';
import { compare, tree } from '../../../support/comparisons';
import type { PageScene } from '../../../support/dom/page-scene';
import { plan, run, upload } from '../../../support/import-jobs';
import { root } from '../../../support/project-files.ts';
import { until } from '../../../support/wait';
import type { Pair, Refusal } from './oracle';
import { loginOf } from './trees';

/** Sends one request without options through a page, the API or zkData. */

export const clusters = { source: 'defaults-staging', target: 'defaults-prod' };

export interface Stage {
  readonly open: PageScene['open'];
  /** `host:port` */
  readonly servers: typeof clusters;
  readonly dir: string;
}

/** `job` is the id of the console's job, if one ran. */
interface Outcome {
  readonly refusal: Refusal | null;
  readonly job?: string;
}

/** `backup` has the source's subtree. A sync has none. */
type Method = (stage: Stage, pair: Pair, backup: Buffer | null) => Promise<Outcome>;

const missingSource = /does not exist, so a sync would delete/;

const send = clusterApi(clusters.target);

async function finish(planned: JobView): Promise<void> {
  expect(planned, planned.error?.message).toMatchObject({ state: 'planned', refused: [] });
  const confirm = planned.roots > 1 ? String(planned.roots) : path.posix.basename(planned.path);
  expect(await run(planned, confirm)).toMatchObject({ state: 'done', faults: [] });
}

export const undo = async (job: string): Promise<void> =>
  finish(await plan({ kind: 'restore', job }, clusters.target));

const throughApi: Method = async (_, { from, to }, backup) => {
  const sides = { left: tree(clusters.source, from), right: tree(clusters.target, to) };
  const planned = await plan(
    backup === null
      ? {
          kind: 'bringOver',
          path: to,
          comparison: (await compare(sides, {}, clusters.target)).id,
          lists: ['left', 'different', 'right'],
        }
      : {
          kind: 'import',
          path: to,
          upload: (await upload(backup, clusters.target)).id,
          overwrite: true,
          prune: false,
        },
    clusters.target,
  ).catch((error: Error) => {
    if (!missingSource.test(error.message)) throw error;
    return null;
  });
  if (planned === null || missingSource.test(planned.error?.message ?? ''))
    return { refusal: 'missing source' };
  if (planned.state === 'failed' && String(planned.error?.code) === 'ACL_UNDECIDED')
    return { refusal: 'undecided ACL' };
  await finish(planned);
  return { refusal: null, job: planned.id };
};

/** The tree page's dialogs, after a click on Import. */
function Importing({ cluster, to }: { readonly cluster: ClusterInfo; readonly to: string }) {
  const [dialog, setDialog] = useState<SubtreeDialog | null>({ kind: 'import', path: to });
  const ignore = () => undefined;
  return (
    <TreeJobs {...{ cluster, dialog }} path={to} onDialog={setDialog} onDone={ignore} onReturn={ignore} />
  );
}

const isEnabled = (button: Element): boolean => !button.matches(':disabled, [aria-disabled=true]');

/** Queries by role are slow in a page with many rows. */
const enabledButton = (name: RegExp, selector = 'button'): HTMLElement | undefined =>
  [...document.querySelectorAll<HTMLElement>(selector)].find(
    (one) => name.test(one.textContent) && isEnabled(one),
  );

async function click(user: UserEvent, name: RegExp, selector?: string): Promise<void> {
  await waitFor(() =>
    expect(enabledButton(name, selector), `${name} in: ${document.body.textContent}`).toBeDefined(),
  );
  await user.click(enabledButton(name, selector)!);
}

/** Returns null if the page says that the source is missing. */
async function openReview(
  { open }: Stage,
  { from, to }: Pair,
  backup: Buffer | null,
): Promise<UserEvent | null> {
  const { source, target } = clusters;
  if (backup === null) {
    const query = `left=tree:${source}:${from}&right=tree:${target}:${to}`;
    const user = open(`/c/${target}/compare?${query}`, <CompareWithJobs cluster={target} />);
    await screen.findByText(/^Sync all/);
    if (screen.queryByText(missingSource) !== null && enabledButton(/^Sync all/) === undefined) return null;
    await click(user, /^Sync all/);
    return user;
  }
  const cluster = (await api('GET clusters')).clusters.find(({ id }) => id === target)!;
  const user = open(`/c/${target}/tree`, <Importing {...{ cluster, to }} />);
  // Node's fetch cannot send jsdom's files.
  const file = new File([new Uint8Array(backup)], 'backup.jsonl.gz') as unknown as globalThis.File;
  await user.upload(await screen.findByLabelText('File'), file);
  await click(user, /^Review/);
  return user;
}

const throughPage: Method = async (stage, pair, backup) => {
  const jobs = async () => (await send('GET clusters/[cluster]/jobs')).jobs;
  const earlier = new Set((await jobs()).map(({ id }) => id));
  const after = (...states: string[]) =>
    until(`the page’s job is not ${states.join(' or ')}`, async () =>
      (await jobs()).find(({ id, state }) => !earlier.has(id) && !states.includes(state)),
    );
  const runButton = [/^(Sync|Import|Restore)/, '[data-confirm]'] as const;
  try {
    const user = await openReview(stage, pair, backup);
    if (user === null) return { refusal: 'missing source' };
    const planned = await after('planning');
    if (planned.state === 'failed') {
      const review = await waitFor(() => within(document.querySelector<HTMLElement>('[data-review]')!));
      expect((await review.findAllByRole('radio', { checked: false })).length).toBeGreaterThan(1);
      expect(review.queryByRole('radio', { checked: true })).toBeNull();
      expect(enabledButton(...runButton)).toBeUndefined();
      return { refusal: 'undecided ACL' };
    }
    const confirmation = /^Type (.*) to confirm$/;
    await waitFor(() =>
      expect(enabledButton(...runButton) ?? screen.getByLabelText(confirmation)).toBeDefined(),
    );
    const field = screen.queryByLabelText<HTMLInputElement>(confirmation);
    if (field !== null) await user.type(field, confirmation.exec(field.labels![0]!.textContent)![1]!);
    await click(user, ...runButton);
    expect(await after('planned', 'running')).toMatchObject({ id: planned.id, state: 'done' });
    return { refusal: null, job: planned.id };
  } finally {
    // Drops the changes of the URL that are not written yet. They would reach the next page.
    window.dispatchEvent(new PopStateEvent('popstate'));
    cleanup();
  }
};

async function zkData(...words: string[]): Promise<{ exit: number | string; output: string }> {
  const child = startChild(path.join(root, 'server/bin/zkData'), words);
  return { exit: await child.exited, output: child.output() };
}

/** With a default, a plan would go to whichever server runs on this machine. */
async function expectNoDefaultServer(): Promise<void> {
  expect((await zkData('apply', '--help')).output).not.toContain('localhost');
}
let checkedApply: Promise<void> | undefined;

const throughZkData: Method = async ({ servers, dir }, { from, to }, backup) => {
  const file = path.join(dir, 'file');
  const auth = ['--auth', `digest:${loginOf('console')}`];
  await (backup === null ? rm(file, { force: true }) : writeFile(file, backup));
  const { exit, output } = await zkData(
    ...(backup === null
      ? ['compare', servers.source + from, servers.target + to, '--plan', file]
      : ['restore', file, '--server', servers.target, '--overwrite', ...(from !== to ? ['--to', to] : [])]),
    ...auth,
  );
  if (exit === 2) {
    if (backup === null) expect(existsSync(file), 'A refusal writes no plan.').toBe(false);
    if (missingSource.test(output)) return { refusal: 'missing source' };
    expect(output, 'The refusal names the choices.').toMatch(/ACL.*--\w.*--\w/s);
    return { refusal: 'undecided ACL' };
  }
  // Like diff, a comparison exits with 1 if it finds differences.
  expect(exit, output).toBe(backup === null ? 1 : 0);
  if (backup === null) {
    await (checkedApply ??= expectNoDefaultServer());
    const applied = await zkData('apply', file, ...auth);
    expect(applied.exit, applied.output).toBe(0);
  }
  return { refusal: null };
};

export const methods = { API: throughApi, page: throughPage, zkData: throughZkData };
