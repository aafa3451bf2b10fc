import type { Viewer } from '@/lib/access/viewer';
import type { Candidate } from '@/lib/api/evidence';
import { isOutageKind, type ProblemKind } from '@/lib/api/problem-kinds';
import type { ProblemOf } from '@/lib/api/problems';
import { localizeKey, type ServerTexts } from '@/lib/i18n/localize';
import { type Observation, observed } from '@/lib/services/core/probes/quorum/observations';
import type { LogClue } from '@/lib/services/ensemble/logs/analyse';
import { evidenceOf } from './evidence';

/** Confirms or excludes causes by observations and log findings. The others keep their order. Pure. */

/** Each has a name, a check and a fix in lib/i18n/en/server/evidence.ts. */
export type Cause = keyof ServerTexts['evidence']['causes'];

/** A recognised line of a member's log. Pass these in `Facts.logs`. */
export interface LogFinding extends Partial<Pick<LogClue, 'needs' | 'isFatal' | 'isPast' | 'series'>> {
  readonly member: string;
  /** When the line was written. */
  readonly at: number;
  readonly cause: Cause;
  /** True if the line names the cause outright. False if it only points to it, as "Cannot open channel" does. */
  readonly proves: boolean;
  /** Null if the viewer may not see it. */
  readonly line: string | null;
  /** The log ends with this failure, and the console has never seen the member run. So its age does not matter. */
  readonly isLastKnown?: boolean;
}

/** Removes the lines that name clients or znodes. Their causes name neither. */
export const logsWithin = (logs: readonly LogFinding[], { reach }: Viewer): LogFinding[] =>
  logs.map((one) => (one.needs === undefined || reach.hasAll(one.needs) ? one : { ...one, line: null }));

type Seen = readonly (Observation | null | undefined)[];

export interface Hypothesis {
  readonly cause: Cause;
  /** Observations that show it directly. */
  readonly proof?: Seen;
  readonly excluding?: Seen;
  /** A more specific form of another hypothesis. It is listed only if a log points to it. */
  readonly needsLog?: boolean;
}

/** A member logs a failure before the console notices its effect. Older lines belong to another incident. */
const logLeadMs = 120_000;
const linesMax = 3;
const order = { confirmed: 0, possible: 1, excluded: 2 } as const;

function candidateOf(hypothesis: Hypothesis, logs: readonly LogFinding[]): Candidate[] {
  const { cause, needsLog = false } = hypothesis;
  const found = logs.filter((finding) => finding.cause === cause);
  if (needsLog && found.length === 0) return [];
  const lines = found
    .sort((left, right) => Number(right.proves) - Number(left.proves) || right.at - left.at)
    .slice(0, linesMax)
    .map(({ member, at, line }) => (line === null ? null : observed('logLine', member, 'log', at, { line })));
  const excluding = evidenceOf(hypothesis.excluding ?? []);
  const proof = evidenceOf(hypothesis.proof ?? []);
  const isConfirmed = proof.length > 0 || found.some(({ proves }) => proves);
  const status = excluding.length > 0 ? 'excluded' : isConfirmed ? 'confirmed' : 'possible';
  return [
    {
      cause,
      status,
      text: localizeKey(`evidence.causes.${cause}.name`),
      next: localizeKey(`evidence.causes.${cause}.${status === 'confirmed' ? 'fix' : 'check'}`),
      supporting: [...evidenceOf(lines), ...proof],
      excluding,
    },
  ];
}

/** Returns the findings that may be about a problem. Only a crash loop includes failures that the member has recovered from. */
function findingsFor(
  { kind, member, since }: ProblemOf<ProblemKind>,
  logs: readonly LogFinding[],
): LogFinding[] {
  return logs.flatMap((finding) => {
    if ((member ?? finding.member) !== finding.member) return [];
    if (finding.isPast === true && kind !== 'crashLoop') return [];
    if (finding.at >= since - logLeadMs) return [finding];
    return finding.isLastKnown === true ? [{ ...finding, proves: false }] : [];
  });
}

/** Any fatal message can explain an outage, so no list of hypotheses has to name its cause. */
function withFatalCauses(hypotheses: readonly Hypothesis[], logs: readonly LogFinding[]): Hypothesis[] {
  const causes = new Set(logs.filter(({ isFatal }) => isFatal).map(({ cause }) => cause));
  for (const { cause } of hypotheses) causes.delete(cause);
  return [...[...causes].map((cause) => ({ cause })), ...hypotheses];
}

/** Adds the evidence for a problem and its candidates. */
export function withReasoning<Kind extends ProblemKind>(
  problem: ProblemOf<Kind>,
  evidence: Seen,
  hypotheses: readonly Hypothesis[],
  logs: readonly LogFinding[],
): ProblemOf<Kind> {
  const own = findingsFor(problem, logs);
  const candidates = (isOutageKind(problem.kind) ? withFatalCauses(hypotheses, own) : hypotheses)
    .flatMap((hypothesis) => candidateOf(hypothesis, own))
    .sort((left, right) => order[left.status] - order[right.status]);
  return { ...problem, evidence: evidenceOf(evidence), candidates };
}
