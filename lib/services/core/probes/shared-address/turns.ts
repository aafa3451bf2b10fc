import type { SrvrAnswer } from '@/lib/services/core/command-output/state';

/**
 * Detects whether several members answer at one address in turn. `srvr` does not identify the member, but it is the only
 * four-letter word that every server allows. In a quick series of replies from one process, the packet count and the
 * zxid never decrease, and the role stays the same. Pure.
 */

/** Resolves with null if no serving member answered. */
export type AskSrvr = () => Promise<SrvrAnswer | null>;

/** `unsure`: the replies were inconsistent only once, which also happens after `srst`, a restart or an election. */
export type Answerers = 'one' | 'unsure' | 'several';

/** `routine` covers a round-robin over seven members. A random choice between two members needs a longer series. */
export const seriesLength = { routine: 8, thorough: 16, unsure: 32 } as const;
/** A distant or slow member gets a shorter series. */
const withinMs = { one: 2_000, unsure: 4_000 };

export const hasDropped = (was: number | null, is: number | null): boolean =>
  was !== null && is !== null && is < was;

export const isZxidLower = (was: string | null, is: string | null): boolean =>
  was !== null && is !== null && BigInt(is) < BigInt(was);

const goesBack = (before: SrvrAnswer, after: SrvrAnswer): boolean =>
  before.mode !== after.mode ||
  before.version !== after.version ||
  hasDropped(before.received, after.received) ||
  isZxidLower(before.zxid, after.zxid);

/** `first` is an answer that has just arrived. */
export async function answerersAt(first: SrvrAnswer, ask: AskSrvr, length: number): Promise<Answerers> {
  const startedAt = performance.now();
  let found: 'one' | 'unsure' = 'one';
  let last = first;
  for (let asked = 0; asked < (found === 'one' ? length : seriesLength.unsure); asked += 1) {
    if (performance.now() - startedAt > withinMs[found]) break;
    const answer = await ask();
    if (answer === null) continue;
    if (goesBack(last, answer)) {
      if (found === 'unsure') return 'several';
      found = 'unsure';
    }
    last = answer;
  }
  return found;
}
