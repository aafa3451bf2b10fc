import type { DataDifference } from './members';
import type { ProblemOf } from './problems';

/** The Overview and the Members page describe a member with different data by this problem. Browsers load this. */
export function differenceProblem(difference: DataDifference): ProblemOf<'dataDiffers'> {
  const { member, by, value, against, since, isCertain } = difference;
  return { kind: 'dataDiffers', tone: 'danger', member, since, value, against, isCertain, words: { by } };
}
