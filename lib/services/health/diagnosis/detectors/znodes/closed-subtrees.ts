import type { Problem } from '@/lib/api/problems';
import { visibleName } from '@/lib/base/visible-name';
import type { ProblemDetector } from '../../facts/facts';

/** Reports subtrees that the console may not read, because applications without the right login fail there too. Pure. */

const readersMax = 3;

/** The earliest subtree represents all. It is only a note, because it matters only if an application is denied access. */
export const closedSubtrees: ProblemDetector<'closedSubtree'> = ({ closed }) => {
  const [first] = [...closed].sort((left, right) => left.since - right.since);
  if (first === undefined) return [];
  const { path, since, readers } = first;
  const names = (readers ?? []).slice(0, readersMax).map(visibleName);
  const who = readers === null ? 'hidden' : names.length === 0 ? 'nobody' : 'known';
  return [
    {
      kind: 'closedSubtree',
      tone: 'note',
      member: null,
      isCertain: true,
      since,
      value: closed.length,
      against: null,
      words: { path: visibleName(path), who, readers: names.join(', ') },
      origin: { place: { path, count: 0, watches: null }, client: null },
    },
  ];
};

/** The value counts hidden subtrees too. */
export const withoutOtherSubtrees = (problem: Problem): Problem => ({ ...problem, value: 1 });
