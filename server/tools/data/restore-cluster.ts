import { createReadStream, statSync } from 'node:fs';
import { withInput, type InputFile } from '@/lib/command/input-file';
import { BackupError } from '@/lib/data/backup/error';
import type { BackupNode } from '@/lib/data/backup/format';
import { openBackup } from '@/lib/data/backup/read';
import { isExcludedIn } from '@/lib/data/backup/scope';
import type { ZooKeeperClient } from '@/lib/client/client';
import { aclOf, aclView } from '@/lib/protocol/acl';
import { isKeeperError } from '@/lib/protocol/errors';
import { absolutePath, pathError } from '@/lib/protocol/path';
import { ReadWindow } from '@/lib/data/subtree/read-window';
import { StorageError } from '@/server/storage/errors';
import { failureText } from '@/lib/shell/text';
import { AccessReview, liveAcls } from './access-review';
import { openClusterClient, type ClusterClientHandle, type ClusterClientOptions } from './cluster-client';
import type { LineOutput } from '@/lib/command/output';
import { counted, Progress } from './progress';
import { abandoningParents } from './restore-abandon';
import { RestoredAcls, type RestoreAclOptions } from './restore-acls';
import { UnsavedAncestors } from './restore-ancestors';
import { ExpiringParents, RestoredKinds } from './restore-kinds';
import {
  create,
  differenceOf,
  isEphemeralZnode,
  isUnfinished,
  isValueHidden,
  readLiveZnode,
  replace,
  type LiveZnode,
} from './restore-node';
import { RestoredParents } from './restore-parents';
import { printParentsPlan, printParentsResult } from './restore-parents-text';
import { Selection, SourceCounters, Tally } from './restore-plan';
import { RestoredQuotas } from './restore-quotas';
import { incompleteText, printResult, printPlan, type Done, type Found } from './restore-text';

/**
 * `zkData restore`: streams the backup once to print the plan, and again to apply it, so a backup can have any size.
 * Running an interrupted restore again continues it.
 */

export interface RestoreOptions extends ClusterClientOptions, RestoreAclOptions {
  readonly overwrite?: boolean;
  readonly dryRun?: boolean;
  readonly counterLimit?: number;
}

interface RestoreItem {
  readonly path: string;
  readonly node: BackupNode;
  /** An ancestor that the file lacks. It is created if it is missing, and never changed. */
  readonly isImplied?: true;
}

const batchSize = 200;

const impliedItem = (path: string): RestoreItem => ({
  path,
  node: { path, data: null, acl: null },
  isImplied: true,
});

class Restore {
  private readonly window = new ReadWindow();
  private readonly progress = new Progress();
  readonly failures = new Tally<string>();
  readonly parents: RestoredParents;
  readonly kinds = new RestoredKinds();
  private readonly expiring = new ExpiringParents();
  /** The unreadable znodes that the file counts, but does not name. */
  unlistedUnread = 0;

  constructor(
    private readonly file: string,
    private readonly cluster: ClusterClientHandle,
    private readonly options: RestoreOptions,
    private readonly quotas: RestoredQuotas,
    private readonly access: AccessReview,
    private readonly acls: RestoredAcls,
  ) {
    this.parents = new RestoredParents(cluster);
  }

  /** Yields the restorable znodes in order, and counts the others in `skipped`. */
  private async *batches(
    target: string,
    skipped?: Tally<Found>,
    sources?: SourceCounters,
  ): AsyncGenerator<readonly RestoreItem[]> {
    const selection = new Selection(target, this.acls.replacesUnknown);
    const ancestors = new UnsavedAncestors();
    const { head, batches, unlistedUnread } = await openBackup(createReadStream(this.file));
    for await (const { nodes, unread } of batches) {
      for (const path of unread)
        skipped?.add(isExcludedIn(head, path) ? 'excluded' : 'unread', absolutePath(target, path));
      const items = nodes.flatMap(({ node }): RestoreItem[] => {
        const path = selection.pathOf(node);
        const why = selection.skipReason(node, path);
        if (why !== null) skipped?.add(why, path);
        sources?.add(path, why === null ? node.cversion : undefined);
        if (sources !== undefined && why !== null) this.parents.counters.noteOmitted(path);
        const unsaved =
          why === null || node.partial === true ? ancestors.add(path, node.partial === true) : [];
        const implied = unsaved.map(impliedItem);
        return why === null ? [...implied, { path, node }] : implied;
      });
      const wanted = await this.withoutExistingAncestors(items);
      for (let at = 0; at < wanted.length; at += batchSize) yield wanted.slice(at, at + batchSize);
    }
    this.unlistedUnread = unlistedUnread();
  }

  /** Members check the permission to create before they check whether a znode exists, so this reads first. */
  private async withoutExistingAncestors(items: readonly RestoreItem[]): Promise<readonly RestoreItem[]> {
    const implied = items.filter(({ isImplied }) => isImplied);
    if (implied.length === 0) return items;
    await this.cluster.pace.wait(implied.length * 2);
    const live = await this.each(implied, (client, { path }) => readLiveZnode(client, path));
    const existing = new Set(implied.filter((_, index) => live[index] !== null));
    return items.filter((one) => !existing.has(one));
  }

  private each<Result>(
    batch: readonly RestoreItem[],
    work: (client: ZooKeeperClient, one: RestoreItem) => Promise<Result>,
  ): Promise<Result[]> {
    return this.cluster.run((client) => this.window.map(batch, (one) => work(client, one)));
  }

  /** Changes nothing. */
  async plan(target: string): Promise<Tally<Found>> {
    const found = new Tally<Found>();
    const exists = (await this.cluster.run((client) => readLiveZnode(client, target))) !== null;
    const sources = new SourceCounters();
    let seen = 0;
    for await (const batch of this.batches(target, found, sources)) {
      if (exists) await this.cluster.pace.wait(batch.length * 2);
      const live = exists ? await this.each(batch, (client, { path }) => readLiveZnode(client, path)) : [];
      for (const [index, { path, node: saved, isImplied = false }] of batch.entries()) {
        const now = live[index] ?? null;
        const node = await this.acls.plan(path, saved, now, isImplied);
        const kind = this.classify({ path, node }, now);
        found.add(kind, path);
        if (isImplied && now === null) found.add('parent', path);
        this.kinds.note(path, node, kind === 'create');
        this.quotas.note(path, node.quota);
        if (this.options.overwrite === true && kind === 'differs' && differenceOf(node, now!)!.acl)
          this.access.setAcl(path, now!.acl, node.acl!);
      }
      seen += batch.length;
      this.progress.show(`${counted(seen, 'znode')} looked at`);
    }
    for (const [path, counter] of sources.all()) this.parents.counters.noteSource(path, counter);
    this.progress.clear();
    return found;
  }

  async run(target: string, before: Tally<Found>): Promise<Tally<Done>> {
    const done = new Tally<Done>();
    // If znodes already exist, read first, so that members do not have to reject many creates.
    const readsFirst = before.of('same') + before.of('hidden') + before.of('differs') > 0;
    let seen = 0;
    for await (const saved of this.batches(target)) {
      const batch = saved.map((one) => ({ ...one, node: this.acls.asPlanned(one.path, one.node) }));
      await this.cluster.pace.wait(batch.length);
      for (const [{ path }, result] of await this.put(batch, readsFirst)) done.add(result, path);
      seen += batch.length;
      this.progress.show(`${counted(seen, 'znode')} restored`);
    }
    this.progress.clear();
    return done;
  }

  /** Existing znodes go first, because a new ACL may be what allows their children. */
  private async put(batch: readonly RestoreItem[], readsFirst: boolean): Promise<Map<RestoreItem, Done>> {
    const done = new Map<RestoreItem, Done>();
    const attempt = async (
      work: (client: ZooKeeperClient, one: RestoreItem) => Promise<Done | null>,
      items = batch,
    ) => {
      const left = items.filter((one) => !done.has(one));
      const results = await this.each(left, (client, one) =>
        work(client, one).catch((error: unknown) => {
          if (!isKeeperError(error)) throw error;
          return error;
        }),
      );
      results.forEach((result, index) => {
        if (isKeeperError(result)) this.failures.add(result.code, left[index]!.path);
        if (result !== null) done.set(left[index]!, typeof result === 'string' ? result : 'failed');
      });
    };
    if (readsFirst) await attempt((client, one) => this.update(client, one));
    const { expiring } = this;
    const createOne = async (client: ZooKeeperClient, one: RestoreItem): Promise<Done> =>
      (await this.tryCreate(client, one.path, this.asWritten(one)))
        ? 'created'
        : ((await this.update(client, one)) ?? 'differs');
    for (const one of batch) expiring.add(one.path, this.asWritten(one));
    await attempt((client, one) =>
      createOne(client, one).catch((error: unknown) => {
        if (isKeeperError(error, 'NONODE') && !expiring.isEmpty) return null;
        throw error;
      }),
    );
    const createAgain = (client: ZooKeeperClient, one: RestoreItem): Promise<Done> =>
      expiring.create(client, one.path, this.asWritten(one), () => createOne(client, one));
    for (const one of batch) if (!done.has(one)) await attempt(createAgain, [one]);
    expiring.keepAbove(batch.at(-1)!.path);
    return done;
  }

  /** Returns null if the znode does not exist. Idempotent, so that it can be retried after a lost reply. */
  private async update(client: ZooKeeperClient, one: RestoreItem): Promise<Done | null> {
    const { path, node } = one;
    const now = await readLiveZnode(client, path);
    if (now === null) return null;
    if (one.isImplied) return 'same';
    const difference = differenceOf(node, now);
    if (difference === null) return isValueHidden(now) ? 'hidden' : 'same';
    if (this.options.overwrite !== true || isEphemeralZnode(now)) return 'differs';
    await replace(client, path, this.asWritten(one), now, difference);
    return 'replaced';
  }

  private asWritten({ path, node: saved }: RestoreItem): BackupNode {
    const node = this.kinds.asWritten(saved);
    if (node.acl === null) return node;
    const acl = this.parents.aclFor(path, node.acl);
    return acl === node.acl ? node : { ...node, acl: aclView(aclOf(acl)) };
  }

  private classify({ path, node }: RestoreItem, now: LiveZnode | null): Found {
    const { parents } = this;
    parents.counters.noteChild(path, now === null);
    if (node.container === true) parents.counters.noteContainer(path);
    const difference = now && differenceOf(node, now);
    if (node.acl !== null && (now === null || difference?.acl === true)) parents.noteAcl(path, node.acl);
    if (now === null) return 'create';
    if (isEphemeralZnode(now)) return 'ofSession';
    if (isUnfinished(node, now)) parents.noteUnfinished(path, node.acl!);
    return difference !== null ? 'differs' : isValueHidden(now) ? 'hidden' : 'same';
  }

  private async tryCreate(client: ZooKeeperClient, path: string, node: BackupNode): Promise<boolean> {
    try {
      await create(client, path, node);
      return true;
    } catch (error) {
      if (isKeeperError(error, 'NODEEXISTS')) return false;
      throw error;
    }
  }
}

/** Returns the number of znodes that conflict with the backup, that it lacks, or that are not known to be restored. */
export const runRestore = (file: string, options: RestoreOptions, out: LineOutput): Promise<number> =>
  withInput(file, (input) => restoreFile(input, options, out));

async function restoreFile(
  { path: file, name }: InputFile,
  options: RestoreOptions,
  out: LineOutput,
): Promise<number> {
  if (statSync(file).isDirectory()) throw new StorageError(`${name} is a folder. Name one backup in it.`);
  using cluster = openClusterClient(options, options.dryRun === true);
  try {
    const quotas = new RestoredQuotas(cluster, options, out);
    const { head } = await openBackup(createReadStream(file));
    const target = options.to ?? head.root;
    const fault = pathError(target);
    if (fault !== null) throw new StorageError(`--to ${target}: ${fault}.`);
    out.line(`${name}: ${head.cluster}:${head.root}, made ${head.at}`);
    out.line(`into ${cluster.name}, ${target}`);
    out.flush();
    const access = new AccessReview(liveAcls(cluster));
    const acls = await RestoredAcls.of({ file, head, target, cluster }, access, options);
    const restore = new Restore(file, cluster, options, quotas, access, acls);
    const found = await restore.plan(target);
    const overwrite = options.overwrite === true;
    printPlan(found, overwrite, out);
    acls.finishPlan(out);
    access.print(out);
    await restore.kinds.plan(head, options.dryRun === true ? null : cluster, out);
    await quotas.plan();
    const gaps = found.of('unread') + found.of('aclHidden') + restore.unlistedUnread;
    const broken =
      printParentsPlan(await restore.parents.plan(options.counterLimit), out) + quotas.leftOut + gaps;
    if (gaps > 0) out.line(incompleteText(gaps));
    out.flush();
    const conflicts = found.of('ofSession') + (overwrite ? 0 : found.of('differs')) + quotas.conflicts;
    if (conflicts > 0) {
      out.line(
        `Nothing was changed. ${overwrite ? 'End the sessions' : 'Use --overwrite to replace them'}, or choose another path with --to.`,
      );
      return conflicts;
    }
    if (options.dryRun === true) return broken + found.of('hidden');
    const notRaised = await quotas.apply('early');
    const { done, unfinished } = await abandoningParents(restore.parents, async () => {
      const counts = await restore.run(target, found);
      printResult(counts, restore.failures, out);
      out.flush();
      return { done: counts, unfinished: printParentsResult(await restore.parents.finish(), out) };
    });
    const notSet = notRaised + (await quotas.apply('late'));
    // A value that could not be compared may differ from the backup.
    return done.of('failed') + done.of('differs') + done.of('hidden') + broken + unfinished + notSet;
  } catch (error) {
    if (error instanceof BackupError) throw new StorageError(`${name} cannot be restored: ${error.message}.`);
    throw isKeeperError(error) ? new StorageError(failureText(error)) : error;
  }
}
