import type { SrvrAnswer } from '../command-output/state';

/**
 * Finds out whether several members answer at one address in turn. `srvr` names no member, but it is the only word that
 * every server allows, and one process's answers to a quick series of them never go back. Pure.
 */

/** Resolves with null if no serving member answered. */
export type AskSrvr = () => Promise<SrvrAnswer | null>;

/** `unsure`: the answers went back once, as they also do after `srst`, a restart or an election. */
export type Answerers = 'one' | 'unsure' | 'several';

/** Enough for a round-robin over seven members. A random choice between two needs more to be noticed for certain. */
export const seriesLength = { routine: 8, thorough: 16, unsure: 32 } as const;
/** A distant or slow member gets a shorter series. */
const withinMs = { one: 2_000, unsure: 4_000 };

export const isLower = (was: number | null, is: number | null): boolean =>
  was !== null && is !== null && is < was;

export const isZxidLower = (was: string | null, is: string | null): boolean =>
  was !== null && is !== null && BigInt(is) < BigInt(was);

const goesBack = (before: SrvrAnswer, after: SrvrAnswer): boolean =>
  before.mode !== after.mode ||
  before.version !== after.version ||
  isLower(before.received, after.received) ||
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
