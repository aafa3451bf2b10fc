import type { Problem, ProblemOrigin } from '@/lib/api/problems';
import { ruleOf } from './problem-rules';

/** Caches the origin of each problem. Members are queried when a problem appears, for one problem at a time. */

/** A lasting problem is investigated again after this time, because its cause may have changed. */
const refreshMs = 600_000;
/** A problem whose value doubled is investigated sooner, because most of its cause is new. */
const doubledMs = 30_000;
/** A writer is identified only if a reading catches it right after a write. Otherwise the search is repeated. */
const retryMs = 20_000;
const attemptsMax = 4;
/** A problem that was absent for longer counts as new when it comes back. */
const absentMs = 60_000;

interface Known {
  origin: ProblemOrigin | null;
  /** The problem's value when members were queried. */
  readonly value: number;
  /** Searches in a row that have not proven the writer. */
  readonly attempts: number;
  searchedAt: number;
  seenAt: number;
}

const isStorm = ({ kind }: Problem): boolean => ruleOf(kind)?.origin === 'storm';

/**
 * Watch storms are retried without a suspect, and so is the load, whose summary may still be to come. A subtree or a
 * queue may have stopped growing.
 */
function isWriterUnproven(problem: Problem, origin: ProblemOrigin | null): boolean {
  if (ruleOf(problem.kind)?.origin === 'load') return !origin?.client;
  if (origin === null) return false;
  return origin.client === null ? isStorm(problem) : !origin.client.isCertain;
}

/** All members report the same watch storm. */
const keyOf = (problem: Problem): string =>
  isStorm(problem) ? problem.kind : `${problem.kind} ${problem.member}`;

export class Origins {
  private readonly known = new Map<string, Known>();
  private isSearching = false;

  constructor(
    /** Returns null if members have no details for this kind of problem. */
    private readonly finderOf: (problem: Problem) => (() => Promise<ProblemOrigin>) | null,
    private readonly onFault: (problem: Problem, error: unknown) => void,
  ) {}

  /** Adds the known origins to the problems, and searches for missing ones in the background. */
  explain(problems: readonly Problem[], now: number): Problem[] {
    for (const problem of problems) {
      const known = this.known.get(keyOf(problem));
      if (known !== undefined) known.seenAt = now;
    }
    for (const [key, { seenAt }] of this.known) if (Math.abs(now - seenAt) > absentMs) this.known.delete(key);
    return problems.map((problem) => {
      const key = keyOf(problem);
      const known = this.known.get(key);
      const waitMs = problem.value >= 2 * (known?.value ?? Infinity) ? doubledMs : refreshMs;
      if (known === undefined || Math.abs(now - known.searchedAt) > waitMs) this.search(key, problem, now, 1);
      else if (
        now - known.searchedAt > retryMs &&
        known.attempts < attemptsMax &&
        isWriterUnproven(problem, known.origin)
      )
        this.search(key, problem, now, known.attempts + 1);
      const origin = this.known.get(key)?.origin ?? null;
      return origin === null ? problem : { ...problem, origin };
    });
  }

  /** Adds known origins without searching, for a user who sees only some problems, possibly at other paths. */
  explainCached(problems: readonly Problem[]): Problem[] {
    return problems.map((problem) => {
      const origin = this.known.get(keyOf(problem))?.origin ?? null;
      const own = problem.origin?.place?.path;
      const isOfAnother = own !== undefined && own !== origin?.place?.path;
      return origin === null || isOfAnother ? problem : { ...problem, origin };
    });
  }

  private search(key: string, problem: Problem, now: number, attempts: number): void {
    const search = this.isSearching ? null : this.finderOf(problem);
    if (search === null) return;
    this.isSearching = true;
    const { value } = problem;
    const origin = this.known.get(key)?.origin ?? null;
    const known: Known = { origin, value, attempts, searchedAt: now, seenAt: now };
    this.known.set(key, known);
    search()
      .then(
        (found) => {
          const isEmpty = found.place === null && found.client === null;
          // A retry that finds nothing keeps the previous result.
          if (!isEmpty || attempts === 1) known.origin = isEmpty ? null : found;
        },
        (error: unknown) => this.onFault(problem, error),
      )
      .finally(() => (this.isSearching = false));
  }
}
