import 'server-only';
import path from 'node:path';
import { clock } from '@/lib/config/clock';
import { consoleHost } from '@/lib/config/host';
import type { ClusterSettings } from '@/lib/config/settings';
import type { HistoryRoot } from '@/lib/data/history/reader';
import { removeSegment } from '@/lib/data/history/segments';
import { knownTreeName } from '@/lib/data/history/watched-folder';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import {
  prepareHistory,
  recordedHistoryOf,
  watchesFolder,
} from '@/lib/services/core/journal/recorded-history';
import { handOver } from './handover';
import { WatchRecorder } from './watch-recorder';
import { plainStatus, type WatchStatus } from './watch-status';

/** Runs a watch recorder for users' watches, with a history of its own, until the cluster's recorder serves them. */

/**
 * What the cluster's recorder does for the watches.
 *
 * - `serves`: it has caught up, and covers them all. They hand over to it.
 * - `lags`: it follows the leader, but late. Their source stays as it is.
 * - `returns`: it may be back soon, with all that it missed. Watches that start would leave a gap, so they wait a little.
 * - `absent`: they run.
 */
export type RecorderService = 'serves' | 'lags' | 'returns' | 'absent';

const graceMs = 10_000;
const retryMs = 30_000;

export class UserWatches {
  roots: readonly HistoryRoot[] = [];
  recorder: WatchRecorder | null = null;
  /** Whether the watches are on their own. Without roots or after a failure, nothing runs even then. */
  isActive = false;
  /** Null while nothing may run. */
  private service: RecorderService | null = null;
  private failure: string | null = null;
  private cancelRetry: (() => void) | null = null;
  private cancelGrace: (() => void) | null = null;
  /** Starts, ends and handovers run one after the other. */
  private work: Promise<void> = Promise.resolve();

  constructor(
    private readonly cluster: ClusterSettings,
    private readonly onChange: () => void,
    /** Waits until the cluster's recorder has every change up to now. Returns false if it does not. */
    private readonly awaitRecorder: () => Promise<boolean>,
  ) {}

  setRoots(roots: readonly HistoryRoot[]): void {
    this.roots = roots;
    if (roots.length > 0) this.recorder?.setWatched(roots);
    else if (this.recorder !== null) this.endAtOnce(true);
    this.adjustSoon();
  }

  follow(service: RecorderService): void {
    if (service === this.service) return;
    this.service = service;
    this.cancelGrace?.();
    if (service === 'absent' || recordedHistoryOf(this.cluster).shift !== null) this.isActive = true;
    else if (service === 'returns') this.awaitReturn(false);
    this.adjustSoon();
  }

  /** While no member answers, the recorder has no chance to return. */
  private awaitReturn(wasOffline: boolean): void {
    this.cancelGrace = clock.after(graceMs, () => {
      const isOffline = clusterSession(this.cluster).view().state === 'disconnected';
      if (isOffline || wasOffline) return this.awaitReturn(isOffline);
      this.isActive = true;
      this.adjustSoon();
    });
  }

  /** Resolves when it has closed its history. */
  async stop(): Promise<void> {
    this.service = this.failure = null;
    this.isActive = false;
    this.cancelGrace?.();
    this.cancelRetry?.();
    this.cancelRetry = null;
    this.enqueue(() => this.end());
    await this.work;
  }

  /** Returns null while the cluster's recorder is responsible. */
  statusOf(root: HistoryRoot): WatchStatus | null {
    if (!this.isActive) return null;
    return (
      this.recorder?.statusOf(root) ??
      plainStatus(this.failure === null ? 'starting' : 'failed', this.failure)
    );
  }

  private enqueue(step: () => Promise<void>): void {
    this.work = this.work.then(step).catch((error: unknown) => this.fail((error as Error).message));
  }

  private adjustSoon(): void {
    this.enqueue(() => this.adjust());
  }

  private async adjust(): Promise<void> {
    if (!this.isActive) return;
    if (this.service === 'serves') await this.handOver();
    if (this.isActive && this.recorder === null && this.cancelRetry === null && this.roots.length > 0)
      this.start();
  }

  private async handOver(): Promise<void> {
    const watches = this.recorder;
    const hasEnded = await handOver(this.cluster, {
      watches,
      isWanted: () => this.service === 'serves' && this.recorder === watches,
      awaitRecorder: this.awaitRecorder,
      endWatches: () => this.end(),
    });
    if (!hasEnded) return;
    this.forgetValues();
    this.failure = null;
    const { service } = this;
    this.isActive = service === 'absent';
    this.cancelGrace?.();
    if (service === 'returns') this.awaitReturn(false);
    this.onChange();
  }

  private start(): void {
    const { cluster, roots: watched, onChange: status } = this;
    prepareHistory(cluster);
    const failed = (_: unknown, reason: string): void => {
      this.fail(reason);
      this.endAtOnce(false);
      this.adjustSoon();
    };
    const folder = watchesFolder(cluster);
    this.recorder = new WatchRecorder({ cluster, folder, subtrees: [], watched, status, failed });
    this.failure = null;
  }

  private fail(reason: string): void {
    const { log } = consoleHost();
    if (reason !== this.failure)
      log.warn({ event: 'watchesFailed', cluster: this.cluster.id, reason }, 'watches stopped');
    if (this.service === null) return;
    this.failure = reason;
    this.cancelRetry ??= clock.after(retryMs, () => {
      this.cancelRetry = null;
      this.adjustSoon();
    });
    this.onChange();
  }

  private endAtOnce(isUnused: boolean): void {
    const ended = this.end(isUnused).catch((error: unknown) => this.fail((error as Error).message));
    this.enqueue(() => ended);
  }

  /** With `isUnused`, the values of the known tree are deleted too. */
  private async end(isUnused = false): Promise<void> {
    const { recorder } = this;
    this.recorder = null;
    await recorder?.end();
    if (isUnused) this.forgetValues();
  }

  private forgetValues(): void {
    removeSegment(path.join(watchesFolder(this.cluster), knownTreeName));
  }
}
