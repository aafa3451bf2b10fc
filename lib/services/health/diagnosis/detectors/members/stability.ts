import type { CriterionReason } from '@/lib/api/health-criteria';
import { observed, servesInEnsemble } from '@/lib/services/core/probes/quorum/observations';
import { type Elections, electionWindowMs, nearMs } from '@/lib/services/ensemble/elections/election-record';
import { areStrangers } from './agreement';
import { withReasoning } from '../../evidence/candidates';
import type { Facts, ProblemDetector } from '../../facts/facts';

/** Finds elections that repeat without a restart or a reconfig. Pure. */

const electionsMin = 3;
/** A restart or a reconfig that explains an election is known after this time. */
const judgedAfterMs = 20_000;
/** A series has ended after twice its longest recent gap, but not before this. */
const quietMinMs = 180_000;
const evidenceMax = 5;

const totalOf = (series: readonly Elections[]): number => series.reduce((sum, { count }) => sum + count, 0);

const isPlanned = ({ from, at }: Elections, { restarts, now }: Facts): boolean =>
  restarts.some(({ steps, endedAt }) =>
    steps.some(
      ({ attempt, doneAt }) =>
        attempt !== null && attempt.beganAt <= at && from <= (doneAt ?? endedAt ?? now) + nearMs,
    ),
  );

/** Returns the elections without an explanation, unless they have ended. */
function currentSeries(facts: Facts): Elections[] {
  const open = facts.elections.filter((one) => one.cause !== 'explained' && !isPlanned(one, facts));
  const lastAt = open.findLast(({ at }) => facts.now - at >= judgedAfterMs)?.at ?? facts.now;
  const series = open.filter(({ at }) => lastAt - at <= electionWindowMs);
  const newest = series.slice(-electionsMin);
  const longest = Math.max(0, ...newest.slice(1).map(({ at }, index) => at - newest[index]!.at));
  const quietMs = Math.min(electionWindowMs, Math.max(quietMinMs, 2 * longest));
  return facts.now - (series.at(-1)?.at ?? -Infinity) > quietMs ? [] : series;
}

export const repeatedElections: ProblemDetector<'repeatedElections'> = (facts) => {
  const { now, rows, logs, availability } = facts;
  const series = currentSeries(facts);
  const judged = series.filter(({ at }) => now - at >= judgedAfterMs);
  const isCertain = totalOf(judged.filter(({ cause }) => cause === 'unexplained')) >= electionsMin;
  // Two rolling restarts cause at most this many. If the console cannot see restarts, only more make a problem, an uncertain one.
  const byRestartsMax = 2 * Math.max(electionsMin, availability.quorum.voters ?? rows.length);
  if ((!isCertain && totalOf(judged) <= byRestartsMax) || areStrangers(facts)) return [];
  const since = series[0]!.from;
  const figures = { since, value: totalOf(series), against: series.at(-1)!.at - since };
  const seen = series
    .slice(-evidenceMax)
    .map(({ at, epoch, count }) => observed('elected', null, 'srvr', at, { epoch, count }));
  const causes = ['slowStorage', 'diskHangs', 'paused', 'peerLink', 'cpuStarved', 'largePacket'] as const;
  const problem = { kind: 'repeatedElections', tone: 'warn', member: null, ...figures, isCertain } as const;
  const hypotheses = causes.map((cause) => ({
    cause,
    needsLog: cause === 'diskHangs' || cause === 'largePacket',
  }));
  return [withReasoning(problem, seen, hypotheses, logs)];
};

export function stabilityCriterion(facts: Facts): CriterionReason {
  if (facts.availability.quorum.mode === 'standalone') return 'noElections';
  const isRead = facts.rows.some(
    ({ reading }) => reading !== null && reading.zxid !== null && servesInEnsemble(reading),
  );
  if (!isRead) return 'epochUnread';
  const series = currentSeries(facts);
  const isUnclear = totalOf(series) >= electionsMin && series.some(({ cause }) => cause === 'unknown');
  return isUnclear ? 'electionsUnclear' : 'steadyLeader';
}
