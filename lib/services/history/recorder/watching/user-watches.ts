import 'server-only';
import { rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { clock } from '@/lib/config/clock';
import { consoleHost } from '@/lib/config/host';
import type { ClusterSettings } from '@/lib/config/settings';
import type { HistoryRoot } from '@/lib/data/history/reader';
import { listSegments, removeSegment } from '@/lib/data/history/segments';
import { recorderFolder } from '@/lib/services/core/journal/recorded-history';
import { tryWrite } from '@/lib/store/sqlite/disk-failure';
import { knownTreeName } from './known-tree';
import { watchesMarkName } from './watch-history';
import { WatchRecorder } from './watch-recorder';
import { plainStatus, type WatchStatus } from './watch-status';

/** Runs a watch recorder for users' watches while the cluster's own recorder does not write the history. */

const retryMs = 30_000;

export class UserWatches {
  roots: readonly HistoryRoot[] = [];
  recorder: WatchRecorder | null = null;
  private isAllowed = false;
  private failure: string | null = null;
  private cancelRetry: (() => void) | null = null;
  /** Resolves when no other writer has the history open. */
  private free: Promise<unknown> = Promise.resolve();

  constructor(
    private readonly cluster: ClusterSettings,
    private readonly onChange: () => void,
  ) {}

  setRoots(roots: readonly HistoryRoot[]): void {
    this.roots = roots;
    if (roots.length > 0) this.recorder?.setWatched(roots);
    else if (this.recorder !== null) this.end(true);
    this.startSoon();
  }

  /** Lets it run once the recorder's own sources have ended. */
  allow(ended: Promise<void>): void {
    if (this.isAllowed) return;
    this.isAllowed = true;
    this.free = Promise.all([this.free, ended]);
    this.startSoon();
  }

  /** Resolves when it has closed the history. */
  async stop(): Promise<void> {
    this.isAllowed = false;
    this.failure = null;
    this.cancelRetry?.();
    this.cancelRetry = null;
    this.end(false);
    await this.free;
  }

  get blocksRecorder(): boolean {
    return this.isAllowed;
  }

  /** Returns null while the cluster's recorder is responsible. */
  statusOf(root: HistoryRoot): WatchStatus | null {
    if (!this.isAllowed) return null;
    return (
      this.recorder?.statusOf(root) ??
      plainStatus(this.failure === null ? 'starting' : 'failed', this.failure)
    );
  }

  /** Call this when the cluster's recorder begins to write the history. */
  unmark(): void {
    tryWrite(() => rmSync(path.join(recorderFolder(this.cluster), watchesMarkName), { force: true }));
  }

  private startSoon(): void {
    const { free } = this;
    void free.then(() => {
      if (free !== this.free) return this.startSoon();
      if (this.isAllowed && this.recorder === null && this.cancelRetry === null && this.roots.length > 0)
        this.start();
    });
  }

  private start(): void {
    const { cluster, roots: watched, onChange: status } = this;
    try {
      const folder = recorderFolder(cluster);
      const failed = (_: unknown, reason: string): void => this.fail(reason);
      const isNew = listSegments(path.join(folder, 'changes')).length === 0;
      this.recorder = new WatchRecorder({ cluster, folder, subtrees: [], watched, status, failed });
      if (isNew) writeFileSync(path.join(folder, watchesMarkName), '', { mode: 0o600 });
      this.failure = null;
    } catch (error) {
      this.fail((error as Error).message);
    }
  }

  private fail(reason: string): void {
    const { log } = consoleHost();
    if (reason !== this.failure)
      log.warn({ event: 'watchesFailed', cluster: this.cluster.id, reason }, 'watches stopped');
    this.failure = reason;
    this.end(false);
    this.postpone(retryMs);
    this.onChange();
  }

  postpone(delayMs: number): void {
    this.cancelRetry ??= clock.after(delayMs, () => {
      this.cancelRetry = null;
      this.startSoon();
    });
  }

  /** With `isUnused`, the values of the known tree are deleted too. */
  private end(isUnused: boolean): void {
    const { recorder } = this;
    this.recorder = null;
    if (recorder === null) return;
    const ended = recorder.end().then(() => {
      if (isUnused) removeSegment(path.join(recorder.folder, knownTreeName));
    });
    this.free = Promise.all([this.free, ended]).catch((error: unknown) =>
      consoleHost().log.warn(
        { event: 'recorderNotEnded', err: error },
        'a recorder did not shut down cleanly',
      ),
    );
  }
}
