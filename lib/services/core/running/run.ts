import 'server-only';
import { randomUUID } from 'node:crypto';
import type { PartFault } from '@/lib/api/common';
import { isApiError } from '@/lib/api/errors';
import { clock } from '@/lib/config/clock';
import { consoleHost } from '@/lib/config/host';
import type { ClusterSettings } from '@/lib/config/settings';
import { askerKey } from '../access/asker';
import { asApiError } from '../clusters/failures';
import { clusterSession } from '../clusters/sessions';

/** One piece of work on a cluster that a person started. Each kind adds what it finds and how that is shown. */
export abstract class Run {
  readonly id = randomUUID();
  readonly startedAt = clock.now();
  state: 'running' | 'done' | 'stopped' | 'failed' = 'running';
  error: PartFault | null = null;
  stopAsked = false;
  private readonly askers = new Set([askerKey()]);

  constructor(
    readonly cluster: ClusterSettings,
    readonly path: string,
  ) {}

  /** What the log says when the console itself fails. */
  protected abstract readonly failed: { readonly event: string; readonly message: string };

  get isRunning(): boolean {
    return this.state === 'running';
  }

  /** Whether whoever asks now may read what it finds: it looked at what somebody else may see. */
  get isOfAsker(): boolean {
    return this.askers.has(askerKey());
  }

  /** For somebody who wants the same and may see all of it. */
  share(): this {
    this.askers.add(askerKey());
    return this;
  }

  /** The work looks at `stopAsked` between two batches. What it found until then is kept. */
  stop(): void {
    this.stopAsked = true;
  }

  /** It is no longer kept. What it has on disk goes. */
  dropped(): void {}

  /** Does the work, with the cluster's session kept open. Throws what ended it early. */
  async follow(work: () => Promise<void>): Promise<void> {
    this.state = 'running';
    this.error = null;
    const release = clusterSession(this.cluster).hold();
    try {
      await work();
      // Also if it was stopped after its last batch.
      this.error = null;
      this.state = this.stopAsked ? 'stopped' : 'done';
    } catch (error) {
      this.failureOf(error);
      throw error;
    } finally {
      release();
    }
  }

  /** What ended it. The first failure counts. */
  failureOf(error: unknown): PartFault {
    if (this.error !== null) return this.error;
    const state = this.stopAsked ? 'stopped' : 'failed';
    const known = asApiError(error, clusterSession(this.cluster), this.path);
    if (isApiError(known)) return this.end(state, { code: known.code, message: known.message });
    const { event, message } = this.failed;
    consoleHost().log.error({ event, cluster: this.cluster.id, err: error }, message);
    return this.end(state, {
      code: 'INTERNAL',
      message: 'The console failed at this; its log says why.',
    });
  }

  protected end(state: Run['state'], error: PartFault): PartFault {
    this.state = state;
    this.error = error;
    return error;
  }
}
