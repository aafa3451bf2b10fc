import type { MemberRow } from './member-row';

/** Detects a process that keeps exiting and being restarted, for example by a supervisor. */

interface RestartLoop {
  /** The first of these starts. */
  readonly since: number;
  readonly starts: number;
  /** All members restart, one at a time, as under a wrong liveness probe. */
  readonly isInTurn: boolean;
}

const startsMin = 3;
/** Kubernetes waits up to five minutes before it restarts a container. */
const gapMaxMs = 360_000;
/** The loop has ended when the time since the last start exceeds its longest gap by this much. */
const overAfterMs = 12_000;

/** Members that start closer together than this failed together. */
const oneByOneMs = 3_000;

/** Whether every other member starts before this one starts again. */
function areInTurn(starts: readonly number[], others: readonly MemberRow[]): boolean {
  return (
    others.length > 0 &&
    starts.slice(1).every((at, index) => {
      const from = starts[index]!;
      const between = others.map((other) => other.starts.filter((start) => start > from && start < at));
      const all = [from, ...between.flat(), at].sort((left, right) => left - right);
      const isApart = all.slice(1).every((start, i) => start - all[i]! >= oneByOneMs);
      return isApart && between.every((some) => some.length > 0);
    })
  );
}

export function anyRestartLoop(row: MemberRow, all: readonly MemberRow[], now: number): RestartLoop | null {
  const first = row.starts.findLastIndex(
    (at, index, starts) => index === 0 || at - starts[index - 1]! > gapMaxMs,
  );
  const starts = row.starts.slice(Math.max(0, first));
  if (starts.length < startsMin) return null;
  const longest = Math.max(...starts.slice(1).map((at, index) => at - starts[index]!));
  if (now - starts.at(-1)! > longest + overAfterMs) return null;
  const others = all.filter(({ name }) => name !== row.name);
  return { since: starts[0]!, starts: starts.length, isInTurn: areInTurn(starts, others) };
}

/** Returns the loop of a member that fails by itself. */
export function restartLoop(row: MemberRow, all: readonly MemberRow[], now: number): RestartLoop | null {
  const loop = anyRestartLoop(row, all, now);
  return loop?.isInTurn === false ? loop : null;
}
