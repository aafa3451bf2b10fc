import fs from 'node:fs';
import path from 'node:path';
import { expect } from 'vitest';
import * as planRoute from '@/app/api/clusters/[cluster]/jobs/[id]/plan/route';
import type { JobView } from '@/lib/api/jobs';
import { nodeName } from '@/lib/protocol/path';
import { parseCredential } from '@/server/tools/data/cluster-client';
import { LineOutput } from '@/lib/command/output';
import { runApply } from '@/server/tools/data/plan-commands';
import { runRestore, type RestoreOptions } from '@/server/tools/data/restore-cluster';
import { compare, tree } from './comparisons';
import { exported, plan, run, type JobBody } from './import-jobs';

/** Every method of recreating a subtree, in the console and with zkData. */

export interface RestoreScene {
  /** The ids of the cluster that reads the original, and of the one that writes. They are the same server. */
  readonly source: string;
  readonly target: string;
  readonly port: number;
  /** The target's `user:password`. */
  readonly digest?: string | undefined;
  readonly dir: string;
}

/** Runs `zkData restore` or `zkData apply` in this process. `problems` above 0 mean exit code 1. */
export async function zkDataWrites(
  { port, digest, dir }: Pick<RestoreScene, 'port' | 'digest' | 'dir'>,
  command: 'restore' | 'apply',
  content: Buffer,
  options: Partial<RestoreOptions> = {},
): Promise<{ problems: number; output: string }> {
  const file = path.join(dir, 'input');
  const printed = path.join(dir, 'output');
  fs.writeFileSync(file, content);
  const fd = fs.openSync(printed, 'w');
  try {
    const out = new LineOutput(fd);
    const auth = digest === undefined ? [] : [parseCredential(`digest:${digest}`)!];
    const all = { server: `127.0.0.1:${port}`, auth, pace: 1_000_000, ...options };
    const problems = await (command === 'restore' ? runRestore : runApply)(file, all, out);
    out.flush();
    return { problems, output: fs.readFileSync(printed, 'utf8') };
  } finally {
    fs.closeSync(fd);
  }
}

/** Plans a job and runs it. Neither may report a problem. */
export async function completed(request: JobBody, cluster: string): Promise<JobView> {
  const planned = await plan(request, cluster);
  expect(planned).toMatchObject({ state: 'planned', refused: [], counters: [] });
  const ended = await run(planned, nodeName(planned.path));
  expect(ended).toMatchObject({ state: 'done', faults: [] });
  return ended;
}

export const importOf = (to: string, file: Buffer): Extract<JobBody, { kind: 'import' }> => ({
  kind: 'import',
  overwrite: false,
  prune: false,
  path: to,
  file: file.toString('base64'),
});

const importWithAcls = (to: string, file: Buffer): JobBody => ({ ...importOf(to, file), includeAcls: true });

async function savedPlan({ source, target }: RestoreScene, from: string, to: string): Promise<Buffer> {
  const { id } = await plan(importWithAcls(to, await exported(from, 'backup', source)), target);
  const request = new Request('http://127.0.0.1:3000/api', { headers: { host: '127.0.0.1:3000' } });
  const response = await planRoute.GET(request, { params: Promise.resolve({ cluster: target, id }) });
  return Buffer.from(await response.arrayBuffer());
}

/** Both paths exist. A method recreates the children of `from` with their ACLs, and returns the path below which they are. */
type RestoreMethod = (scene: RestoreScene, from: string, to: string) => Promise<string>;

const copyOf = (kind: 'copyTree' | 'moveTree', cluster: string, from: string, to: string) =>
  ({ kind, from: { cluster, paths: [`${from}/tree`] as string[] }, to, into: true }) as const;

/** The subtree is `tree` below `from`. */
export const restoreMethods: Readonly<Record<string, RestoreMethod>> = {
  async copy({ source, target }, from, to) {
    await completed({ ...copyOf('copyTree', source, from, to), includeAcls: true }, target);
    return to;
  },
  async move({ source, target }, from, to) {
    await completed(copyOf('moveTree', source, from, to), target);
    return to;
  },
  async import({ source, target }, from, to) {
    await completed(importWithAcls(to, await exported(from, 'backup', source)), target);
    return to;
  },
  async sync({ source, target }, from, to) {
    const { id } = await compare(
      { left: tree(source, from), right: tree(target, to), all: true, includeAcls: true },
      {},
      target,
    );
    await completed({ kind: 'bringOver', path: to, comparison: id, lists: ['left'], paths: [] }, target);
    return to;
  },
  async 'plan file'(scene, from, to) {
    await completed(importOf(to, await savedPlan(scene, from, to)), scene.target);
    return to;
  },
  async 'undo of a deletion job'({ target }, from) {
    const { id } = await completed({ kind: 'deleteTree', paths: [`${from}/tree`] }, target);
    await completed({ kind: 'restore', job: id }, target);
    return from;
  },
  async 'undo of a move'({ source, target }, from, to) {
    const { id } = await completed(copyOf('moveTree', target, from, to), source);
    await completed({ kind: 'restore', job: id }, source);
    return from;
  },
  async 'zkData restore'(scene, from, to) {
    const file = await exported(from, 'backup', scene.source);
    expect(await zkDataWrites(scene, 'restore', file, { to, acls: true })).toMatchObject({ problems: 0 });
    return to;
  },
  async 'zkData apply'(scene, from, to) {
    expect(await zkDataWrites(scene, 'apply', await savedPlan(scene, from, to))).toMatchObject({
      problems: 0,
    });
    return to;
  },
};
