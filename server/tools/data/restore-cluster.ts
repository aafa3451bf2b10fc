import { createReadStream } from 'node:fs';
import { BackupError } from '@/lib/data/backup/error';
import type { BackupHead, BackupNode } from '@/lib/data/backup/format';
import { openBackup } from '@/lib/data/backup/read';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl } from '@/lib/protocol/data';
import { isKeeperError } from '@/lib/protocol/errors';
import { parentPath, pathFault } from '@/lib/protocol/path';
import { ReadWindow } from '@/lib/data/subtree/read-window';
import { StorageError } from '@/server/storage/errors';
import { failureText } from '@/lib/shell/text';
import { reachCluster, type ReachedCluster, type ReachOptions } from './cluster-client';
import type { LineOutput } from './output';
import { counted, Progress } from './progress';
import { create, differenceOf, isOfSession, replace, standing } from './restore-node';
import { Selection, Tally } from './restore-plan';
import { tellDone, tellPlan, type Done, type Found } from './restore-text';

/**
 * `zkData restore`: reads the backup once to its end, says what it will do, and reads it again to do it. Nothing is held of either
 * reading, so a backup may be of any size; one that was interrupted goes on where it is run again.
 */

export interface RestoreOptions extends ReachOptions {
  /** In place of the znode that was backed up. */
  readonly to?: string;
  readonly overwrite?: boolean;
  readonly dryRun?: boolean;
}

interface Placed {
  readonly path: string;
  readonly node: BackupNode;
}

const abreast = 200;

class Restore {
  private readonly window = new ReadWindow();
  private readonly progress = new Progress();
  readonly failures = new Tally<string>();

  constructor(
    private readonly file: string,
    private readonly cluster: ReachedCluster,
    private readonly options: RestoreOptions,
  ) {}

  async head(): Promise<BackupHead> {
    return (await openBackup(createReadStream(this.file))).head;
  }

  /** What can be brought back, in order, some at a time. */
  private async *placed(target: string, left?: Tally<Found>): AsyncGenerator<readonly Placed[]> {
    const selection = new Selection(target);
    const { batches } = await openBackup(createReadStream(this.file));
    for await (const { nodes, unread } of batches) {
      for (const path of unread) left?.add('unread', path);
      const wanted = nodes.flatMap(({ node }) => {
        const path = selection.pathOf(node);
        const why = selection.whyNot(node, path);
        if (why !== null) left?.add(why, path);
        return why === null ? [{ path, node }] : [];
      });
      for (let at = 0; at < wanted.length; at += abreast) yield wanted.slice(at, at + abreast);
    }
  }

  private each<Result>(
    some: readonly Placed[],
    work: (client: ZooKeeperClient, one: Placed) => Promise<Result>,
  ): Promise<Result[]> {
    return this.cluster.run((client) => this.window.map(some, (one) => work(client, one)));
  }

  /** Changes nothing. */
  async look(target: string): Promise<Tally<Found>> {
    const found = new Tally<Found>();
    const isThere = (await this.cluster.run((client) => client.exists(target))).value !== null;
    let seen = 0;
    for await (const some of this.placed(target, found)) {
      if (isThere) await this.cluster.pace.wait(some.length * 2);
      const kinds = isThere
        ? await this.each(some, async (client, { path, node }): Promise<Found> => {
            const now = await standing(client, path);
            if (now === null) return 'create';
            if (isOfSession(now)) return 'ofSession';
            return differenceOf(node, now) === null ? 'same' : 'differs';
          })
        : some.map((): Found => 'create');
      some.forEach(({ path, node }, index) => {
        found.add(kinds[index]!, path);
        if (kinds[index] === 'create' && node.acl === null) found.add('openAcl', path);
      });
      seen += some.length;
      this.progress.show(`${counted(seen, 'znode')} looked at`);
    }
    this.progress.clear();
    return found;
  }

  async work(target: string, before: Tally<Found>): Promise<Tally<Done>> {
    const done = new Tally<Done>();
    await this.makeParents(target);
    // Where much is there already, members are not asked to refuse as many creates.
    const looksFirst = before.of('same') + before.of('differs') > 0;
    let seen = 0;
    for await (const some of this.placed(target)) {
      await this.cluster.pace.wait(some.length);
      const results = await this.each(some, (client, one) => this.put(client, one, looksFirst));
      some.forEach(({ path }, index) => done.add(results[index]!, path));
      seen += some.length;
      this.progress.show(`${counted(seen, 'znode')} restored`);
    }
    this.progress.clear();
    return done;
  }

  /** The same when it is run again after a lost answer. */
  private async put(client: ZooKeeperClient, { path, node }: Placed, looksFirst: boolean): Promise<Done> {
    try {
      if (!looksFirst && (await this.created(client, path, node))) return 'created';
      const now = await standing(client, path);
      if (now === null) return (await this.created(client, path, node)) ? 'created' : 'differs';
      const difference = differenceOf(node, now);
      if (difference === null) return 'same';
      if (this.options.overwrite !== true || isOfSession(now)) return 'differs';
      await replace(client, path, { node, now, difference });
      return 'replaced';
    } catch (error) {
      if (!isKeeperError(error)) throw error;
      this.failures.add(error.code, path);
      return 'failed';
    }
  }

  private async created(client: ZooKeeperClient, path: string, node: BackupNode): Promise<boolean> {
    try {
      await create(client, path, node);
      return true;
    } catch (error) {
      if (isKeeperError(error, 'NODEEXISTS')) return false;
      throw error;
    }
  }

  /** Those above what was backed up are not in the file. */
  private async makeParents(target: string): Promise<void> {
    const above: string[] = [];
    for (let at = parentPath(target); at !== '/' && target !== '/'; at = parentPath(at)) above.unshift(at);
    for (const path of above)
      await this.cluster.run((client) =>
        client.create(path, null, openAcl, 'persistent').catch(async (error: unknown) => {
          if (isKeeperError(error, 'NODEEXISTS')) return;
          // Members check the permission to create before they look whether the znode exists.
          if (isKeeperError(error, 'NOAUTH') && (await client.exists(path)).value !== null) return;
          throw error;
        }),
      );
  }
}

/** Returns how many znodes are not as in the backup, or are in the way of one. */
export async function runRestore(file: string, options: RestoreOptions, out: LineOutput): Promise<number> {
  const cluster = reachCluster(options, options.dryRun === true);
  try {
    const restore = new Restore(file, cluster, options);
    const head = await restore.head();
    const target = options.to ?? head.root;
    const fault = pathFault(target);
    if (fault !== null) throw new StorageError(`--to ${target}: ${fault}.`);
    out.line(`${file}: ${head.cluster}:${head.root}, made ${head.at}`);
    out.line(`into ${cluster.name}, ${target}`);
    out.flush();
    const found = await restore.look(target);
    const overwrite = options.overwrite === true;
    tellPlan(found, overwrite, out);
    out.flush();
    const inTheWay = found.of('ofSession') + (overwrite ? 0 : found.of('differs'));
    if (inTheWay > 0) {
      out.line(
        `Nothing was changed. ${overwrite ? 'End the sessions' : 'Give --overwrite to replace them'}, or another path with --to.`,
      );
      return inTheWay;
    }
    if (options.dryRun === true) return 0;
    const done = await restore.work(target, found);
    tellDone(done, restore.failures, out);
    return done.of('failed') + done.of('differs');
  } catch (error) {
    if (error instanceof BackupError) throw new StorageError(`${file} cannot be restored: ${error.message}.`);
    throw isKeeperError(error) ? new StorageError(failureText(error)) : error;
  } finally {
    cluster.close();
  }
}
