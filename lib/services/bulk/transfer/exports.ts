import 'server-only';
import type { PartError } from '@/lib/api/common';
import { ApiError } from '@/lib/api/errors';
import type { ExportView } from '@/lib/api/transfer';
import type { ClusterSettings } from '@/lib/config/settings';
import { commonAncestorOf } from '@/lib/data/subtree/roots';
import { walkTree, type WalkedZnode, type TreeWalkOptions } from '@/lib/data/subtree/walk';
import type { VisibleSubtrees } from '@/lib/services/core/clusters/require-readable';
import { treeReader } from '@/lib/services/core/clusters/walk';
import { Run } from '@/lib/services/core/running/run';
import { Runner } from '@/lib/services/core/running/runner';
import { ValueGate } from '@/lib/services/core/redaction/gate';
import { Revealed } from '@/lib/services/core/redaction/revealed';

/** Tracks running and recent exports. Browsers do not show why a download failed, so the page polls for the reason. */

const stopped: PartError = { code: 'STOPPED', message: 'It was stopped in the console.' };
const disconnected: PartError = { code: 'LEFT', message: 'The browser ended the download.' };

export class ExportRun extends Run {
  protected readonly failed = { event: 'exportFailed', message: 'an export failed' };
  /** False until the browser starts the download. */
  private isFetched = false;
  private progress = { nodes: 0, unread: 0, bytes: 0 };
  private isAborted = (): boolean => false;

  constructor(
    cluster: ClusterSettings,
    readonly seen: VisibleSubtrees,
  ) {
    super(cluster, commonAncestorOf(seen.roots));
  }

  get roots(): readonly string[] {
    return this.seen.roots;
  }

  get view(): ExportView {
    const { id, path, startedAt: at, progress, error } = this;
    const state = this.state === 'running' && !this.isFetched ? 'waiting' : this.state;
    return { id, path, at, state, ...progress, error };
  }

  override get isRunning(): boolean {
    return this.isFetched && this.state === 'running';
  }

  /** The state changes at once, although the file only ends after the current batch. */
  override stop(): void {
    if (this.state === 'running') this.end('stopped', stopped);
  }

  /** Tracks the writing of the file. A browser may download it again, unless it was stopped in the console. */
  async write(isAborted: () => boolean, work: () => Promise<void>): Promise<void> {
    if (this.error === stopped) throw new ApiError('BAD_REQUEST', stopped.message);
    this.isFetched = true;
    this.isAborted = isAborted;
    this.progress = { nodes: 0, unread: 0, bytes: 0 };
    await this.execute(work);
  }

  /** Yields the znodes, without system znodes. Throws if the export is stopped or the browser disconnects. */
  async *nodes(wants: Pick<TreeWalkOptions, 'acl' | 'data'>): AsyncGenerator<readonly WalkedZnode[]> {
    const isUnwanted = (): boolean => !this.isRunning || this.isAborted();
    const revealed = new Revealed();
    // A system's tree is useless without its credentials.
    const gate = new ValueGate(this.cluster, { reveals: 'systems', onRevealed: revealed.add });
    try {
      for await (const nodes of walkTree(treeReader(this.cluster, isUnwanted), this.roots, {
        ...wants,
        withoutSystem: true,
        sight: this.seen.sight,
        isMasked: gate.hides,
      })) {
        if (isUnwanted()) throw new ApiError('BAD_REQUEST', (this.error ?? disconnected).message);
        for (const { readable, data } of nodes) {
          this.progress[readable ? 'nodes' : 'unread'] += 1;
          this.progress.bytes += data?.byteLength ?? 0;
        }
        yield nodes;
      }
    } finally {
      revealed.note();
    }
  }

  override failureOf(error: unknown): PartError {
    return this.error === null && this.isAborted()
      ? this.end('stopped', disconnected)
      : super.failureOf(error);
  }
}

const runs = new Runner<ExportRun>('exports', 200, 'This export no longer exists.');

/** Registers an export that waits for its download to start. */
export function announceExport(cluster: ClusterSettings, seen: VisibleSubtrees): ExportRun {
  return runs.keep(new ExportRun(cluster, seen));
}

export const findExport = (cluster: ClusterSettings, id: string): ExportRun => runs.find(cluster, id);

/** Returns the export that was announced for this file, or a new one: a browser may request the URL much later. */
export function exportFor(
  cluster: ClusterSettings,
  seen: VisibleSubtrees,
  id: string | undefined,
): ExportRun {
  const announced = id === undefined ? undefined : runs.get(cluster, id);
  const isSame = announced?.roots.join('\n') === seen.roots.join('\n');
  return announced !== undefined && isSame ? announced : announceExport(cluster, seen);
}
