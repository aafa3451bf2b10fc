import { readFileSync } from 'node:fs';
import path from 'node:path';
import { root } from '../support/project-files.ts';
import { upgradeRows } from './changelog';

/** The intended differences from the last release (docs/develop/testing.md). */

export const reasonsFile = 'tests/releases/reasons.json';

export interface Reason {
  /** What changed, and why. */
  readonly reason: string;
  /** Words from its row in the changelog's upgrade table. Null if nobody who follows the manual has to act. */
  readonly upgrade: string | null;
  /** The fingerprints of changed steps, by `script > step`. */
  readonly replay?: Readonly<Record<string, string>>;
  /** The messages of `rules/surface`. */
  readonly programs?: readonly string[];
  /** The messages of `install/chart-surface`. */
  readonly chart?: readonly string[];
}

export const storedReasons = (): Reason[] => JSON.parse(readFileSync(path.join(root, reasonsFile), 'utf8'));

const changedDefault = /^default of |^chart value .* changed from | default( .*)? changed from /;

function problemOf(entry: Reason, rows: readonly string[], scripts: readonly string[]): string | null {
  const { reason, upgrade, replay = {}, programs = [], chart = [] } = entry;
  const steps = Object.keys(replay);
  const unknown = steps.find((step) => !scripts.some((script) => step.startsWith(`${script} > `)));
  if (!reason) return 'It needs a text in "reason".';
  if (steps.length + programs.length + chart.length === 0) return 'It lists no difference.';
  if (unknown !== undefined) return `"${unknown}" does not begin with a recorded script.`;
  if (upgrade === null)
    return programs.some((message) => changedDefault.test(message))
      ? 'A changed default needs a row in the upgrade table, and words from it in "upgrade".'
      : null;
  if (!upgrade) return 'It needs "upgrade": words from its row in the upgrade table, or null.';
  return rows.some((row) => row.includes(upgrade))
    ? null
    : `No row of the upgrade table under "Unreleased" contains "${upgrade}".`;
}

/** Checks all that needs no test run. `scripts` are those that have stored answers. */
export function reasonProblems(
  reasons: readonly Reason[],
  changelog: string,
  scripts: readonly string[],
): string[] {
  const rows = upgradeRows(changelog);
  return reasons.flatMap((entry, index) => {
    const problem = problemOf(entry, rows, scripts);
    return problem === null ? [] : `Entry ${index + 1} of ${reasonsFile}: ${problem}`;
  });
}
