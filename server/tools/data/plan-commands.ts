import fs from 'node:fs';
import { withInput } from '@/lib/command/input-file';
import type { ZooKeeperClient } from '@/lib/client/client';
import { BackupError } from '@/lib/data/backup/error';
import { planHeadOf, planLines, plannedOf, type PlannedLine } from '@/lib/data/compare/plan-file';
import { checkPlannedWrite, sendPlannedWrite } from '@/lib/data/subtree/planned-write';
import { aclOf, aclView } from '@/lib/protocol/acl';
import { isKeeperError } from '@/lib/protocol/errors';
import { absolutePath, parentPath } from '@/lib/protocol/path';
import { isTemporaryAcl } from '@/lib/services/core/acls/temporary-acl';
import { StorageError } from '@/server/storage/errors';
import { AccessReview, liveAcls } from './access-review';
import { openClusterClient, type ClusterClientHandle, type ClusterClientOptions } from './cluster-client';
import { LiveNewAcls, type NewZnode } from './live-new-acls';
import type { LineOutput } from '@/lib/command/output';
import { requirePermitted } from './plan-permissions';
import { requirePlannedTarget, serverOf } from './plan-target';
import { counted } from './progress';
import { readLiveZnode } from './restore-node';
import { abandoningParents } from './restore-abandon';
import { RestoredParents } from './restore-parents';
import { printParentsPlan, printParentsResult } from './restore-parents-text';

/** `zkData apply` runs a plan of `zkData compare` or of the console. */

export interface ApplyOptions extends Omit<ClusterClientOptions, 'server'> {
  /** The default is the cluster that was compared. */
  readonly server?: string;
  readonly to?: string;
  readonly dryRun?: boolean;
  readonly counterLimit?: number;
}

const conflictTexts = {
  NODEEXISTS: 'it exists by now',
  NONODE: 'it is gone',
  // Only the Stat is read, so only a delete can be found to be done.
  done: 'it is gone',
  CHANGED: 'it has changed since the comparison',
  BADVERSION: 'it has changed since the comparison',
} as const;

/** What a dry run would have changed by now. */
interface DryRun {
  /** The created znodes and their parents. */
  readonly existing: Set<string>;
  /** The number of each znode's deleted children. */
  readonly deletedChildren: Map<string, number>;
}

/** Returns why the change is skipped, or null. */
async function apply(
  client: ZooKeeperClient,
  path: string,
  line: PlannedLine,
  dry: DryRun | null,
): Promise<string | null> {
  // A create needs no Stat, which the ACL of an existing znode may hide.
  if (line.op === 'create' && (await readLiveZnode(client, path)) !== null) return conflictTexts.NODEEXISTS;
  const stat = line.op === 'create' ? null : (await client.exists(path)).value;
  const result = checkPlannedWrite(line, stat && { stat, data: 'noAuth', acl: null });
  if (result !== 'send') return conflictTexts[result];
  if (line.op === 'delete') {
    const counts = dry?.deletedChildren;
    if (stat!.numChildren > (counts?.get(path) ?? 0)) return 'it has children';
    counts?.set(parentPath(path), (counts.get(parentPath(path)) ?? 0) + 1);
  }
  if (line.op === 'create' && dry !== null) {
    const parent = parentPath(path);
    if (!dry.existing.has(parent) && (await readLiveZnode(client, parent)) === null)
      return 'its parent does not exist';
    dry.existing.add(parent).add(path);
  }
  if (dry === null) await sendPlannedWrite(client, path, line);
  return null;
}

/** Reads the whole file, so that a truncated plan changes nothing. */
async function parentsOf(
  file: string,
  root: string,
  cluster: ClusterClientHandle,
  access: AccessReview,
): Promise<{ readonly parents: RestoredParents; readonly ancestors: readonly NewZnode[] }> {
  const parents = new RestoredParents(cluster);
  let ancestors: readonly NewZnode[] = [];
  const missing = new Set<string>();
  for await (const lines of planLines(fs.createReadStream(file)))
    for (const line of lines) {
      const path = absolutePath(root, line.path);
      if (line.op === 'counter') parents.counters.noteSource(path, line.next);
      if (line.op === 'acl') parents.noteAcl(path, line.acl);
      if (line.op !== 'create') continue;
      const isNew = missing.has(parentPath(path));
      if (!isNew) await cluster.pace.wait(2);
      const now = isNew ? null : await cluster.run((client) => readLiveZnode(client, path));
      parents.counters.noteChild(path, now === null);
      if (line.container === true) parents.counters.noteContainer(path);
      if (now === null) {
        if (path === root) {
          const acls = new LiveNewAcls(access, 'explicit', {});
          ancestors = await acls.missingParentsOf(root);
          acls.requireDecided();
        }
        missing.add(path);
        await access.create(path, line.acl);
        parents.noteAcl(path, line.acl);
      } else if (isTemporaryAcl(now.acl ?? [], aclOf(line.acl))) parents.noteUnfinished(path, line.acl);
    }
  return { parents, ancestors };
}

/** New znodes are compared with the ACLs that their parents have after the plan. */
async function accessOf(file: string, root: string, cluster: ClusterClientHandle): Promise<AccessReview> {
  const access = new AccessReview(liveAcls(cluster));
  for await (const lines of planLines(fs.createReadStream(file)))
    for (const line of lines) {
      if (line.op !== 'acl') continue;
      const path = absolutePath(root, line.path);
      await cluster.pace.wait(2);
      const now = await cluster.run((client) => readLiveZnode(client, path));
      if (now !== null && (now.stat === null || checkPlannedWrite(line, now) === 'send'))
        access.setAcl(path, now.acl, line.acl);
    }
  return access;
}

const words = { create: 'create', set: 'set value', acl: 'set ACL', delete: 'delete' } as const;

/** Returns how many changes were not made, including counters that stay behind a new child. */
export const runApply = (file: string, options: ApplyOptions, out: LineOutput): Promise<number> =>
  withInput(file, ({ path }) => applyFile(path, options, out));

async function applyFile(file: string, options: ApplyOptions, out: LineOutput): Promise<number> {
  fs.accessSync(file, fs.constants.R_OK);
  const isDry = options.dryRun === true;
  const head = await planHeadOf(fs.createReadStream(file, { end: 65_535 }));
  if (head === null) throw new StorageError(`${file} is not a plan file.`);
  if (head.certainty !== undefined)
    out.line(`The plan was made from an incomplete history (${head.certainty.reasons.join(', ')}).`);
  const root = options.to ?? head.root;
  using cluster = openClusterClient({ ...options, server: options.server ?? serverOf(file, head) }, isDry);
  const dry: DryRun | null = isDry ? { existing: new Set(), deletedChildren: new Map() } : null;
  let done = 0;
  let skipped = 0;
  let broken = 0;
  try {
    if (options.to === undefined) await requirePlannedTarget(file, head, cluster);
    if (options.server === undefined) out.line(`into ${cluster.name}, ${root}`);
    await requirePermitted(file, root, cluster);
    const access = await accessOf(file, root, cluster);
    const { parents, ancestors } = await parentsOf(file, root, cluster, access);
    access.print(out);
    broken += printParentsPlan(await parents.plan(options.counterLimit), out);
    for (const { path, acl } of ancestors) {
      await cluster.run((client) => apply(client, path, { op: 'create', path, data: null, acl }, dry));
      out.line(`${isDry ? 'create' : 'created'} the missing parent ${path}`);
    }
    await abandoningParents(parents, async () => {
      for await (const lines of planLines(fs.createReadStream(file)))
        for (const one of lines) {
          const planned = plannedOf(one);
          if (planned.op === 'counter') continue;
          const path = absolutePath(root, planned.path);
          const acl = planned.acl && aclView(aclOf(parents.aclFor(path, planned.acl)));
          const line = acl === undefined ? planned : { ...planned, acl };
          await cluster.pace.wait(2);
          const why = await cluster
            .run((client) => apply(client, path, line, dry))
            .catch((error: unknown) => {
              if (isKeeperError(error, 'NOAUTH')) return 'the member answered NOAUTH (--auth)';
              if (isKeeperError(error)) return `the member answered ${error.code}`;
              throw error;
            });
          if (why === null) done += 1;
          else skipped += 1;
          if (why !== null || isDry)
            out.line(`${words[line.op]} ${path}${why === null ? '' : `: not done, ${why}`}`);
        }
      if (!isDry) broken += printParentsResult(await parents.finish(), out);
    });
  } catch (error) {
    if (!(error instanceof BackupError)) throw error;
    throw new StorageError(
      `${file}${error.line === undefined ? '' : `, line ${error.line}`}: ${error.message}.`,
    );
  }
  out.line(`${counted(done, 'change')} ${isDry ? 'possible' : 'made'}, ${skipped} left out`);
  return skipped + broken;
}
