import 'server-only';
import { mntrReader, parseSrvr, type SrvrAnswer } from '@/lib/services/core/command-output/state';
import {
  isAnswer,
  isNotServing,
  isRefusal,
  type ProbeWord,
  type WordReply,
  type WordResult,
} from '../sources/ask-word';
import type { ProbeReading } from '../readings/reading';
import { SharedRecord } from './shared-facts';
import { SharedStall } from './shared-stall';

/**
 * Completes a probe of an address that leads to several members. One answer says little about the others, so it
 * sends more requests: to find a serving member, to get the leader's follower count, and to find queued requests
 * while the zxid does not advance.
 */

/** If two of five members do not serve, this many random tries all miss the other three once in 150,000 probes. */
const triesMax = 13;
/** Fewer tries are enough if the previous probe already found an outage. */
const triesInOutage = 4;
const queueTries = 7;
/** Requests are sent in parallel, because each one that reaches an unresponsive host waits for its timeout. */
const batch = 3;
const withinMs = 2_000;
/** The minimum interval of the extra requests, which does not shrink when an open page makes probes more frequent. */
const extraEveryMs = 8_000;
/** After this many failed searches for the leader, search less often. The address may lead only to other members. */
const fruitless = { searches: 3, everyMs: 60_000 };

const leaderValues = mntrReader(['server_state', 'quorum_size']);

const notServing: WordReply = { kind: 'notServing', text: '' };

type Ask = (word: ProbeWord) => Promise<WordResult>;

export interface SharedRound {
  /** The replies from which the reading is built. */
  readonly mntr: WordResult;
  readonly srvr: WordResult;
  /** The answers of all serving members to `srvr`. */
  readonly states: readonly SrvrAnswer[];
}

/** A member in read-only mode has no leader, like one that does not serve. */
const isReadOnly = (result: WordResult): boolean =>
  isAnswer(result) && /^(Mode: |zk_server_state\t)read-only/m.test(result.text);

const isServing = (result: WordResult): result is WordReply => isAnswer(result) && !isReadOnly(result);
const hasNoLeader = (result: WordResult): boolean => isNotServing(result) || isReadOnly(result);

const statesOf = (results: readonly WordResult[]): SrvrAnswer[] =>
  results.flatMap((one) => (isServing(one) ? [parseSrvr(one.text)] : []));

const isLeader = (result: WordResult): boolean =>
  isAnswer(result) && leaderValues(result.text).get('server_state') === 'leader';

export class SharedProbe {
  private readonly record = new SharedRecord();
  private readonly stall: SharedStall;
  private last: ProbeReading | null = null;
  private queueTriedAt = -Infinity;
  private soughtAt = -Infinity;
  private missedSearches = 0;

  /** `opensSession` resolves with whether it succeeded. */
  constructor(opensSession: () => Promise<boolean>) {
    this.stall = new SharedStall(opensSession);
  }

  /** `isSpread`: successive connections are known to reach different members. */
  async askOthers(
    at: number,
    first: Omit<SharedRound, 'states'>,
    ask: Ask,
    isSpread: boolean,
  ): Promise<SharedRound> {
    const replies = await this.askStates(at, first.srvr, ask, isSpread);
    const states = statesOf(replies);
    const srvr = replies.find(isServing) ?? replies.find(hasNoLeader) ?? first.srvr;
    const mntr = states.length > 0 && isSpread ? await this.seekLeader(at, first.mntr, ask) : first.mntr;
    // Discard the `mntr` reply of a read-only member if others serve. The reading is then built from `srvr`.
    return { mntr: states.length > 0 && isReadOnly(mntr) ? notServing : mntr, srvr, states };
  }

  private async askStates(at: number, first: WordResult, ask: Ask, isSpread: boolean): Promise<WordResult[]> {
    const replies = [first];
    const startedAt = performance.now();
    const mayTryQueue = isSpread && Math.abs(at - this.queueTriedAt) >= extraEveryMs;
    const wanted = (): number => {
      const states = statesOf(replies);
      if (states.length > 0)
        return mayTryQueue && !states.some((one) => this.record.isAhead(one)) ? queueTries : 0;
      if (replies.some(isRefusal)) return 0;
      const isKnown =
        this.last?.role === 'looking' || this.last?.role === 'readOnly'
          ? replies.some(hasNoLeader)
          : this.last?.up === false;
      return isKnown ? triesInOutage : triesMax;
    };
    while (replies.length < wanted() && performance.now() - startedAt < withinMs)
      replies.push(...(await Promise.all(Array.from({ length: batch }, () => ask('srvr')))));
    if (replies.length >= queueTries) this.queueTriedAt = at;
    return replies;
  }

  /** Repeats `mntr` until the leader answers. On average, that costs as much as probing each member at its own address. */
  private async seekLeader(at: number, first: WordResult, ask: Ask): Promise<WordResult> {
    const everyMs = this.missedSearches >= fruitless.searches ? fruitless.everyMs : extraEveryMs;
    const isDue = Math.abs(at - this.soughtAt) >= everyMs || (this.isShort && this.missedSearches === 0);
    if (isRefusal(first) || !isDue) return first;
    const replies = [first];
    const startedAt = performance.now();
    const tries = Math.min(triesMax, 2 * (this.last?.quorumSize ?? 3) + 1);
    while (!isLeader(replies.at(-1)!) && replies.length < tries && performance.now() - startedAt < withinMs)
      replies.push(await ask('mntr'));
    this.soughtAt = at;
    this.missedSearches = isLeader(replies.at(-1)!) ? 0 : this.missedSearches + 1;
    return replies.findLast(isServing) ?? first;
  }

  private get isShort(): boolean {
    return this.last !== null && lacksFollowers(this.last);
  }

  /** Adds the facts about the ensemble to a reading, and clears the fields that only the leader would report. */
  complete(reading: ProbeReading, states: readonly SrvrAnswer[], isSpread: boolean): ProbeReading {
    const { answers, isLeadersEpoch, count } = this.record.add(reading, states);
    const queues = [reading, ...states].flatMap(({ outstanding }) => outstanding ?? []);
    const outstanding = queues.length === 0 ? null : Math.max(...queues);
    const zxid = states.length === 0 ? null : this.record.zxid;
    const signs = this.stall.add(reading.at, { zxid, outstanding });
    const shared = { isSpread, answers, isLeadersEpoch, count, outstanding, ...signs };
    // Assign in place, so that all readings keep the same V8 object shape.
    this.last = Object.assign(reading, {
      zxid,
      shared,
      // This probe's mntr may have reached a member that does not serve.
      quorumSize: reading.quorumSize ?? (count && this.last?.quorumSize) ?? null,
      syncedFollowers: null,
      syncedObservers: null,
      learners: null,
    });
    return reading;
  }
}

/** Whether the leader behind a shared address counts fewer followers than it should. */
export function lacksFollowers({ shared, quorumSize }: ProbeReading): boolean {
  const count = shared?.count ?? null;
  return count !== null && count.followers < (quorumSize === null ? count.highest : quorumSize - 1);
}
