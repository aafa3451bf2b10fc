import type { Problem } from '@/lib/api/problems';
import { visibleName } from '@/lib/base/visible-name';
import type { ClosedSubtree } from './closed-facts';

/** Subtrees that the console was not let into: applications without the right user are refused there, too. Pure. */

const readersMax = 3;

/** The one that was met first speaks for all; nobody need do anything unless an application is refused. */
export function closedSubtrees(closed: readonly ClosedSubtree[]): Problem[] {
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
}
