import { randomInt } from 'node:crypto';
import { singleton } from '@/lib/config/singleton';
import { numberOf, type SrvrAnswer } from '@/lib/services/core/command-output/state';
import { roleOf } from '../readings/reading';
import { type AskSrvr, hasDropped } from '../shared-address/turns';

/**
 * Verifies that an AdminServer or a Prometheus endpoint belongs to the member at a client address. Port numbers
 * prove nothing behind a port-forward, and two idle servers report equal metrics. But each `srvr` increments the
 * member's count of received packets. So the console sends a random number of them, several times, and checks
 * that the endpoint's count follows.
 */

const rounds = 4;
const wordsMax = 3;
/** A count that is further ahead of the member's must be confirmed by another `srvr`. */
const aheadMax = 5;
/** A result holds for this long without being confirmed. */
const validMs = 30_000;

/** mntr's keys without `zk_`. Null if the endpoint did not answer. */
type Figures = ReadonlyMap<string, string> | null;

export interface Endpoint<Reply extends { readonly result: Figures }> {
  readonly url: string;
  readonly read: () => Promise<Reply>;
  readonly askSrvr: AskSrvr;
}

/** `silent`: the endpoint does not answer. `unproven`: the member does not. `foreign`: they contradict each other. */
export type Rejection = 'silent' | 'unproven' | 'foreign';

const receivedOf = (figures: Figures): number | null => numberOf(figures?.get('packets_received'));

/** A Prometheus endpoint reports neither role nor version. */
function contradicts(figures: NonNullable<Figures>, srvr: SrvrAnswer): boolean {
  const state = figures.get('server_state');
  const version = figures.get('version');
  return (
    (state !== undefined && roleOf(state) !== roleOf(srvr.mode)) ||
    (version !== undefined && version !== srvr.version) ||
    hasDropped(srvr.received, receivedOf(figures))
  );
}

async function challenge({
  read,
  askSrvr,
}: Endpoint<{ readonly result: Figures }>): Promise<Rejection | null> {
  let reported = -1;
  for (let round = 0; round <= rounds; round += 1) {
    const answers = await Promise.all(Array.from({ length: 1 + randomInt(wordsMax) }, askSrvr));
    const counts = answers.flatMap((answer) => answer?.received ?? []);
    if (counts.length < answers.length) return 'unproven';
    // The member counts a `srvr` before it replies, so each reply must exceed the endpoint's previous count.
    if (Math.min(...counts) <= reported) return 'foreign';
    if (round === rounds) break;
    const received = receivedOf((await read()).result);
    if (received === null) return 'silent';
    if (received < Math.max(...counts)) return 'foreign';
    reported = received;
  }
  return null;
}

const running = singleton('endpointChallenges', () => new Map<string, Promise<unknown>>());

/** Challenges of one URL run one at a time, because the `srvr` commands of one would change the count that another checks. */
function challengeInTurn(endpoint: Endpoint<{ readonly result: Figures }>): Promise<Rejection | null> {
  const next = () => challenge(endpoint);
  const turn = (running().get(endpoint.url) ?? Promise.resolve()).then(next, next);
  running().set(endpoint.url, turn);
  return turn.finally(() => {
    if (running().get(endpoint.url) === turn) running().delete(endpoint.url);
  });
}

/** What is known about one endpoint of one member. */
export class EndpointProof {
  /** The endpoint's count when it was last found to be the member's own, and the time. */
  private proven: { readonly received: number; readonly at: number } | null = null;
  private rejectedAt = -Infinity;
  private proving: Promise<Rejection | null> | null = null;

  get isCurrent(): boolean {
    return this.proven !== null && performance.now() - this.proven.at < validMs;
  }

  get isRejected(): boolean {
    return performance.now() - this.rejectedAt < validMs;
  }

  /** Returns the endpoint's reply if it is the member's own. `srvr` is the member's reply of a moment ago. */
  async read<Reply extends { readonly result: Figures }>(
    endpoint: Endpoint<Reply>,
    srvr: SrvrAnswer | null,
  ): Promise<Reply | Rejection> {
    if (this.isRejected) return 'foreign';
    const first = await this.attempt(endpoint, srvr);
    if (first !== 'foreign') return first;
    // A `srst` or an election between two replies also looks like a contradiction, so try once more.
    const second = await this.attempt(endpoint, await endpoint.askSrvr());
    if (second === 'foreign') this.rejectedAt = performance.now();
    return second;
  }

  private async attempt<Reply extends { readonly result: Figures }>(
    endpoint: Endpoint<Reply>,
    srvr: SrvrAnswer | null,
  ): Promise<Reply | Rejection> {
    const { proven } = this;
    const reply = await endpoint.read();
    if (reply.result === null) return 'silent';
    const received = receivedOf(reply.result);
    if (received === null) return 'unproven';
    const rejection = await this.check(endpoint, srvr, reply.result, proven?.received ?? null);
    if (rejection === 'foreign') this.proven = null;
    if (rejection !== null) return rejection;
    this.proven = { received, at: performance.now() };
    return reply;
  }

  private async check(
    endpoint: Endpoint<{ readonly result: Figures }>,
    srvr: SrvrAnswer | null,
    figures: NonNullable<Figures>,
    proven: number | null,
  ): Promise<Rejection | null> {
    const received = receivedOf(figures)!;
    const continues = proven !== null && proven <= received;
    // A member at maxClientCnxns refuses `srvr`. A recent verification stays valid while the endpoint's count does not fall.
    if (srvr === null || srvr.received === null) return continues && this.isCurrent ? null : 'unproven';
    if (contradicts(figures, srvr)) return 'foreign';
    if (!continues) return (this.proving ??= challengeInTurn(endpoint).finally(() => (this.proving = null)));
    if (received - srvr.received <= aheadMax) return null;
    return hasDropped(received, (await endpoint.askSrvr())?.received ?? null) ? 'foreign' : null;
  }
}
