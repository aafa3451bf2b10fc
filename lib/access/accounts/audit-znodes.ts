import { createHash } from 'node:crypto';
import { deflateRawSync, inflateRawSync } from 'node:zlib';
import type { Db } from '@/lib/store/sqlite/driver';

/**
 * The znodes that jobs wrote, in one compressed block per transaction. A block is open, and belongs to the line that
 * began its run, until the job's next line seals it. That line's hash then covers it. So a crash loses no block, and a
 * job that somebody else resumes has each znode under the right name. Write only within a transaction.
 */

/** A job in one of the clusters that it changes. */
export interface JobRun {
  readonly job: string;
  readonly cluster: string;
}

export interface WrittenZnodes extends JobRun {
  readonly paths: readonly string[];
  /** Their common ancestor. */
  readonly root: string;
}

export interface ZnodeBlock {
  readonly position: number;
  /** The common ancestor of its paths. */
  readonly root: string;
  readonly count: number;
}

/** Beyond this size, the oldest lists are removed before their lines. */
export const znodeListBytesMax = 256 * 2 ** 20;
/** The approximate size of a row and its indexes, without its texts. */
const rowBytes = 100;

export class AuditZnodes {
  constructor(
    private readonly db: Db,
    private readonly bytesMax = znodeListBytesMax,
  ) {}

  /** A block's position is the size of all blocks up to it, so the limit needs no sum. */
  add({ job, cluster, paths, root }: WrittenZnodes): void {
    // ZooKeeper allows no line break in a path.
    const packed = deflateRawSync(paths.join('\n'));
    const last = this.db.prepare<{ position: number | null }>(
      'SELECT max(position) AS position FROM auditZnodes',
    );
    const position = (last.get()!.position ?? 0) + rowBytes + root.length + packed.length;
    const seq = this.runsIn(cluster).find((run) => run.job === job)?.seq ?? 0;
    this.db
      .prepare('INSERT INTO auditZnodes VALUES (?, ?, ?, ?, ?, ?, ?)')
      .run(position, seq, job, cluster, root, paths.length, packed);
    const evicted = this.db
      .prepare<{ seq: number }>(
        'DELETE FROM auditZnodes WHERE position <= ? AND +openJob IS NULL RETURNING seq',
      )
      .all(position - this.bytesMax);
    for (const one of evicted)
      this.db.prepare('UPDATE auditDropped SET znodesSeq = max(znodesSeq, ?)').run(one.seq);
  }

  /** Gives the open blocks to the line with this sequence number, and returns their digest. */
  seal({ job, cluster }: JobRun, seq: number, isOver: boolean): string {
    this.db
      .prepare('UPDATE auditZnodes SET seq = ?, openJob = NULL WHERE openJob = ? AND cluster = ?')
      .run(seq, job, cluster);
    if (isOver) this.db.prepare('DELETE FROM auditRuns WHERE cluster = ? AND job = ?').run(cluster, job);
    else this.db.prepare('INSERT OR REPLACE INTO auditRuns VALUES (?, ?, ?)').run(cluster, job, seq);
    return this.digestOf(seq);
  }

  digestOf(seq: number): string {
    const digest = createHash('sha256');
    const blocks = this.db.prepare<ZnodeBlock>(
      'SELECT position, root, count FROM auditZnodes WHERE seq = ? AND +openJob IS NULL ORDER BY position',
    );
    for (const block of blocks.all(seq))
      digest.update(JSON.stringify([block.root, block.count])).update(this.packedOf(block)!);
    return digest.digest('hex');
  }

  /** Returns the unfinished runs, each with its latest line. */
  runsIn(cluster: string): (JobRun & { readonly seq: number })[] {
    return this.db
      .prepare<JobRun & { seq: number }>('SELECT job, cluster, seq FROM auditRuns WHERE cluster = ?')
      .all(cluster);
  }

  /** Whether an open block has this znode, or any znode if `path` is null. */
  hasOpen({ job, cluster }: JobRun, path: string | null): boolean {
    const blocks = this.db
      .prepare<ZnodeBlock>('SELECT position, root, count FROM auditZnodes WHERE openJob = ? AND cluster = ?')
      .all(job, cluster);
    return blocks.some(
      (block) => path === null || (path.startsWith(block.root) && this.pathsOf(block).includes(path)),
    );
  }

  blocksOf(seq: number): ZnodeBlock[] {
    return this.db
      .prepare<ZnodeBlock>('SELECT position, root, count FROM auditZnodes WHERE seq = ? ORDER BY position')
      .all(seq);
  }

  /** Empty if the block has been removed. */
  pathsOf(block: ZnodeBlock): string[] {
    const packed = this.packedOf(block);
    return packed === undefined ? [] : inflateRawSync(packed).toString().split('\n');
  }

  private packedOf({ position }: ZnodeBlock): Uint8Array | undefined {
    const select = this.db.prepare<{ paths: Uint8Array }>('SELECT paths FROM auditZnodes WHERE position = ?');
    return select.get(position)?.paths;
  }

  /** The lines up to this one may have lost their blocks to the size limit. */
  get evictedUpTo(): number {
    return this.db.prepare<{ znodesSeq: number }>('SELECT znodesSeq FROM auditDropped').get()!.znodesSeq;
  }

  /** Follows the pruning of lines. Open blocks stay for the next line of their job. */
  prune(upTo: number): void {
    this.db.prepare('DELETE FROM auditZnodes WHERE seq <= ? AND +openJob IS NULL').run(upTo);
  }
}
