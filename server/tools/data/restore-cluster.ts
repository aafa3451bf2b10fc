import { createReadStream } from 'node:fs';
import { BackupError } from '@/lib/data/backup/error';
import type { BackupHead, BackupNode } from '@/lib/data/backup/format';
import { openBackup } from '@/lib/data/backup/read';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl } from '@/lib/protocol/data';
import { isKeeperError } from '@/lib/protocol/errors';
import { ancestorPaths, pathError } from '@/lib/protocol/path';
import { ReadWindow } from '@/lib/data/subtree/read-window';
import { StorageError } from '@/server/storage/errors';
import { failureText } from '@/lib/shell/text';
import { openClusterClient, type ClusterClientHandle, type ClusterClientOptions } from './cluster-client';
import type { LineOutput } from './output';
import { counted, Progress } from './progress';
import { create, differenceOf, isEphemeralZnode, readLiveZnode, replace } from './restore-node';
import { Selection, Tally } from './restore-plan';
import { printResult, printPlan, type Done, type Found } from './restore-text';

/**
 * `zkData restore`: streams the backup once to print the plan, and again to apply it, so a backup can have any size.
 * Running an interrupted restore again continues it.
 */

export interface RestoreOptions extends ClusterClientOptions {
  /** The target path, if it differs from the backup's root. */
  readonly to?: string;
  readonly overwrite?: boolean;
  readonly dryRun?: boolean;
}

interface RestoreItem {
  readonly path: string;
  readonly node: BackupNode;
}

const batchSize = 200;

class Restore {
  private readonly window = new ReadWindow();
  private readonly progress = new Progress();
  readonly failures = new Tally<string>();

  constructor(
    private readonly file: string,
    private readonly cluster: ClusterClientHandle,
    private readonly options: RestoreOptions,
  ) {}

  async head(): Promise<BackupHead> {
    return (await openBackup(createReadStream(this.file))).head;
  }

  /** Yields the restorable znodes in order, and counts the others in `skipped`. */
  private async *batches(target: string, skipped?: Tally<Found>): AsyncGenerator<readonly RestoreItem[]> {
    const selection = new Selection(target);
    const { batches } = await openBackup(createReadStream(this.file));
    for await (const { nodes, unread } of batches) {
      for (const path of unread) skipped?.add('unread', path);
      const wanted = nodes.flatMap(({ node }) => {
        const path = selection.pathOf(node);
        const why = selection.skipReason(node, path);
        if (why !== null) skipped?.add(why, path);
        return why === null ? [{ path, node }] : [];
      });
      for (let at = 0; at < wanted.length; at += batchSize) yield wanted.slice(at, at + batchSize);
    }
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
    const exists = (await this.cluster.run((client) => client.exists(target))).value !== null;
    let seen = 0;
    for await (const batch of this.batches(target, found)) {
      if (exists) await this.cluster.pace.wait(batch.length * 2);
      const kinds = exists
        ? await this.each(batch, async (client, { path, node }): Promise<Found> => {
            const now = await readLiveZnode(client, path);
            if (now === null) return 'create';
            if (isEphemeralZnode(now)) return 'ofSession';
            return differenceOf(node, now) === null ? 'same' : 'differs';
          })
        : batch.map((): Found => 'create');
      batch.forEach(({ path, node }, index) => {
        found.add(kinds[index]!, path);
        if (kinds[index] === 'create' && node.acl === null) found.add('openAcl', path);
      });
      seen += batch.length;
      this.progress.show(`${counted(seen, 'znode')} looked at`);
    }
    this.progress.clear();
    return found;
  }

  async run(target: string, before: Tally<Found>): Promise<Tally<Done>> {
    const done = new Tally<Done>();
    await this.makeParents(target);
    // If znodes already exist, read first, so that members do not have to reject many creates.
    const readsFirst = before.of('same') + before.of('differs') > 0;
    let seen = 0;
    for await (const batch of this.batches(target)) {
      await this.cluster.pace.wait(batch.length);
      const results = await this.each(batch, (client, one) => this.put(client, one, readsFirst));
      batch.forEach(({ path }, index) => done.add(results[index]!, path));
      seen += batch.length;
      this.progress.show(`${counted(seen, 'znode')} restored`);
    }
    this.progress.clear();
    return done;
  }

  /** Idempotent, so that it can be retried after a lost reply. */
  private async put(
    client: ZooKeeperClient,
    { path, node }: RestoreItem,
    readsFirst: boolean,
  ): Promise<Done> {
    try {
      if (!readsFirst && (await this.tryCreate(client, path, node))) return 'created';
      const now = await readLiveZnode(client, path);
      if (now === null) return (await this.tryCreate(client, path, node)) ? 'created' : 'differs';
      const difference = differenceOf(node, now);
      if (difference === null) return 'same';
      if (this.options.overwrite !== true || isEphemeralZnode(now)) return 'differs';
      await replace(client, path, node, now, difference);
      return 'replaced';
    } catch (error) {
      if (!isKeeperError(error)) throw error;
      this.failures.add(error.code, path);
      return 'failed';
    }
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

  /** The ancestors of the backup's root are not in the file. */
  private async makeParents(target: string): Promise<void> {
    for (const path of ancestorPaths(target).slice(1))
      await this.cluster.run((client) =>
        client.create(path, null, openAcl, 'persistent').catch(async (error: unknown) => {
          if (isKeeperError(error, 'NODEEXISTS')) return;
          // Members check the permission to create before they check whether the znode exists.
          if (isKeeperError(error, 'NOAUTH') && (await client.exists(path)).value !== null) return;
          throw error;
        }),
      );
  }
}

/** Returns the number of znodes that conflict with the backup or could not be restored. */
export async function runRestore(file: string, options: RestoreOptions, out: LineOutput): Promise<number> {
  const cluster = openClusterClient(options, options.dryRun === true);
  try {
    const restore = new Restore(file, cluster, options);
    const head = await restore.head();
    const target = options.to ?? head.root;
    const fault = pathError(target);
    if (fault !== null) throw new StorageError(`--to ${target}: ${fault}.`);
    out.line(`${file}: ${head.cluster}:${head.root}, made ${head.at}`);
    out.line(`into ${cluster.name}, ${target}`);
    out.flush();
    const found = await restore.plan(target);
    const overwrite = options.overwrite === true;
    printPlan(found, overwrite, out);
    out.flush();
    const conflicts = found.of('ofSession') + (overwrite ? 0 : found.of('differs'));
    if (conflicts > 0) {
      out.line(
        `Nothing was changed. ${overwrite ? 'End the sessions' : 'Use --overwrite to replace them'}, or choose another path with --to.`,
      );
      return conflicts;
    }
    if (options.dryRun === true) return 0;
    const done = await restore.run(target, found);
    printResult(done, restore.failures, out);
    return done.of('failed') + done.of('differs');
  } catch (error) {
    if (error instanceof BackupError) throw new StorageError(`${file} cannot be restored: ${error.message}.`);
    throw isKeeperError(error) ? new StorageError(failureText(error)) : error;
  } finally {
    cluster.close();
  }
}
