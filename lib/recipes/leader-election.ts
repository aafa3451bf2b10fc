import type { ZooKeeperClient } from '@/lib/client/client';
import { backoffMs } from '@/lib/client/backoff';
import { isConnectionFault } from '@/lib/client/faults';
import { callSafely } from '@/lib/client/listeners';
import { pause } from '@/lib/client/run-after';
import { isKeeperError } from '@/lib/protocol/errors';
import { joinPath } from '@/lib/protocol/path';
import { Lock, type Held } from './lock';
import { lineOf } from './lock-names';
import { readInTurn } from './read-in-turn';
import { SessionLost } from './session-guard';
import { getIfThere, readWhenPossible, type WaitOptions, type ZnodeOptions } from './waiting';

/** Leader election: a lock whose holder is the leader. The other candidates wait to take over. */

/** The leader's work. It must stop when the signal is aborted, because another candidate may then lead. */
export type Lead = (signal: AbortSignal, fence: bigint, held: Held) => Promise<void>;

/** `await using` ends the candidacy. */
export interface Candidacy extends AsyncDisposable {
  /** Withdraws the candidate. Resolves when it has left the election. */
  end(): Promise<void>;
}

export interface StandOptions {
  /** Receives errors of the leader's work and of rejected requests, before a retry. Defaults to a warning. */
  readonly onFault?: (error: unknown) => void;
}

export class LeaderElection {
  constructor(
    private readonly client: ZooKeeperClient,
    private readonly path: string,
    /** The id that `leader()` and `candidates()` report for this candidate. */
    private readonly id: string,
    private readonly options: ZnodeOptions = {},
  ) {}

  /**
   * Takes part in the election until the candidacy is ended or the client is closed. `lead` runs while this candidate
   * is the leader. When it returns, or the session is lost, the candidate rejoins the election. `fence` increases with
   * each leader.
   */
  stand(lead: Lead, { onFault = this.client.report }: StandOptions = {}): Candidacy {
    const controller = new AbortController();
    const report = (error: unknown): void => callSafely(onFault, [error], this.client.report);
    const done = this.loop(lead, controller.signal, report);
    const end = (): Promise<void> => {
      controller.abort(new Error('the candidacy was ended'));
      return done;
    };
    return { end, [Symbol.asyncDispose]: end };
  }

  private async loop(lead: Lead, ended: AbortSignal, report: (error: unknown) => void): Promise<void> {
    const lock = new Lock(this.client, this.path, this.options);
    const data = Buffer.from(this.id);
    let failures = 0;
    while (!ended.aborted) {
      try {
        await serveTerm(lead, await lock.acquire({ data, signal: ended }), ended);
        failures = 0;
      } catch (error) {
        if (ended.aborted || isConnectionFault(error, 'closed')) return;
        // Rejoin at once with a new session. Other errors need a backoff, because they would recur.
        if (error instanceof SessionLost) continue;
        report(error);
        failures += 1;
        await pause(backoffMs(failures, Math.random()), ended);
      }
    }
  }

  /** Returns the leader's id, or null if there is no leader. */
  async leader(options: WaitOptions = {}): Promise<string | null> {
    const [first] = await this.names(options);
    const found = first === undefined ? null : await getIfThere(this.client, joinPath(this.path, first));
    if (found !== null) return found.data.toString();
    // The leader left between the two reads.
    return first === undefined ? null : this.leader(options);
  }

  /** Returns the ids of all candidates: first the leader, then its successors in order. */
  async candidates(options: WaitOptions = {}): Promise<string[]> {
    const names = await this.names(options);
    const found = await readInTurn(names, (name) => getIfThere(this.client, joinPath(this.path, name)));
    return found.filter((candidate) => candidate !== null).map(({ data }) => data.toString());
  }

  private async names(options: WaitOptions): Promise<string[]> {
    const { client, path } = this;
    try {
      return lineOf((await readWhenPossible(client, () => client.getChildren(path), options)).value.children);
    } catch (error) {
      if (isKeeperError(error, 'NONODE')) return [];
      throw error;
    }
  }
}

/** Runs one term as the leader. An abort by the signal is not an error. */
async function serveTerm(lead: Lead, held: Held, ended: AbortSignal): Promise<void> {
  const signal = AbortSignal.any([held.lost, ended]);
  try {
    await lead(signal, held.fence, held);
  } catch (error) {
    if (!signal.aborted || !isAbort(error, signal)) throw error;
  } finally {
    await held.release();
  }
}

const isAbort = (error: unknown, signal: AbortSignal): boolean =>
  error === signal.reason || (error instanceof Error && error.name === 'AbortError');
