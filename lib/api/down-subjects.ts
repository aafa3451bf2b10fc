import type { Problem } from './problems';

/** What is down, for the Overview, the list of clusters and the browser tab alike. Browsers load this, so it has no schema. */

export interface DownSubjects {
  /** The first two of `count`. Applications come first. */
  readonly names: string[];
  readonly count: number;
  readonly tone: 'warn' | 'danger';
  /** They were down at their last reading, and cannot be checked now. */
  readonly isUnchecked: boolean;
}

const namesMax = 2;

/** `problems` must be ranked. Unchecked ones count only if there are no others. */
export function downSubjectsOf(problems: readonly Problem[]): DownSubjects | null {
  const all = problems.filter(({ isDown, target }) => isDown === true && target !== undefined);
  if (all.length === 0) return null;
  const checked = all.filter(({ unchecked }) => unchecked === undefined);
  const down = checked.length > 0 ? checked : all;
  const applications = down.filter(({ application }) => application !== undefined);
  const names = [...new Set([...applications, ...down].map(({ target }) => target!))];
  return {
    names: names.slice(0, namesMax),
    count: names.length,
    tone: down.some(({ tone }) => tone === 'danger') ? 'danger' : 'warn',
    isUnchecked: checked.length === 0,
  };
}
