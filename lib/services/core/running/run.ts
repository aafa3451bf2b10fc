import 'server-only';
import { randomUUID } from 'node:crypto';
import type { PartError } from '@/lib/api/common';
import { isApiError } from '@/lib/api/errors';
import type { WorkSpeed } from '@/lib/api/speed';
import { clock } from '@/lib/config/clock';
import { consoleHost } from '@/lib/config/host';
import type { ClusterSettings } from '@/lib/config/settings';
import type { TreeOrigin } from '@/lib/data/subtree/source';
import { callerKey } from '../access/caller';
import { asApiError } from '../clusters/failures';
import { clusterSession } from '../clusters/sessions';
import { speedOf } from './speed';

/** A task that a user started on a cluster. Subclasses add their results and views. */
export abstract class Run {
  readonly id = randomUUID();
  readonly startedAt = clock.now();
  state: 'running' | 'done' | 'stopped' | 'failed' = 'running';
  error: PartError | null = null;
  isStopRequested = false;
  private readonly callers = new Set([callerKey()]);

  constructor(
    readonly cluster: ClusterSettings,
    readonly path: string,
  ) {}

  /** The log entry for an internal error. */
  protected abstract readonly failed: { readonly event: string; readonly message: string };

  get isRunning(): boolean {
    return this.state === 'running';
  }

  /** The speed of a walk that has read `done` znodes. The recorder's copy does not depend on the members' pace. */
  speedAt(done: number, total: number | null, { source }: TreeOrigin): WorkSpeed | undefined {
    const clusters = source === 'members' ? [this.cluster.id] : [];
    return this.isRunning ? speedOf(this, { done, total, clusters }) : undefined;
  }

  /** Whether the caller may read the results, which depend on the permissions of the user who started the run. */
  get isVisibleToCaller(): boolean {
    return this.callers.has(callerKey());
  }

  /** Gives the caller access to this run. The caller must be allowed to see all of its results. */
  share(): this {
    this.callers.add(callerKey());
    return this;
  }

  /** The work checks `stopAsked` between batches. Its results so far are kept. */
  stop(): void {
    this.isStopRequested = true;
  }

  /** Called when the run is evicted, to delete its files. */
  dropped(): void {}

  /** Runs the work while holding the cluster's session. Rethrows the error that ended it. */
  async execute(work: () => Promise<void>): Promise<void> {
    this.state = 'running';
    this.error = null;
    const release = clusterSession(this.cluster).hold();
    try {
      await work();
      // Clear the error, even if the run was stopped after its last batch.
      this.error = null;
      this.state = this.isStopRequested ? 'stopped' : 'done';
    } catch (error) {
      this.failureOf(error);
      throw error;
    } finally {
      release();
    }
  }

  /** Records and returns the error that ended the run. The first one wins. */
  failureOf(error: unknown): PartError {
    if (this.error !== null) return this.error;
    const state = this.isStopRequested ? 'stopped' : 'failed';
    const known = asApiError(error, clusterSession(this.cluster), this.path);
    if (isApiError(known)) return this.end(state, { code: known.code, message: known.message });
    const { event, message } = this.failed;
    consoleHost().log.error({ event, cluster: this.cluster.id, err: error }, message);
    return this.end(state, {
      code: 'INTERNAL',
      message: 'An internal error occurred. See the console log for details.',
    });
  }

  protected end(state: Run['state'], error: PartError): PartError {
    this.state = state;
    this.error = error;
    return error;
  }
}
