'use client';

import {
  dependsOnSiblings,
  differenceOf,
  distinctName,
  readableName,
  type Clock,
} from '@/lib/base/readable-names';
import { useDisplay } from './display';
import { clockOf } from '@/lib/base/format';
import { NodeName } from './node-name';

/** The number of neighbours to compare on each side: about one screen. */
const neighboursMax = 30;

/** Joins a name's neighbours into one string, so that an unchanged string means an unchanged rendering. */
export function namesAround(names: readonly string[], index: number): string {
  if (!dependsOnSiblings(names[index] ?? '')) return '';
  return names.slice(Math.max(0, index - neighboursMax), index + neighboursMax + 1).join('/');
}

/** A child's readable name, truncated so that it still differs from its neighbours. The stored name shows on hover. */
export function SiblingName({
  name,
  around,
  quiet = 0,
}: {
  readonly name: string;
  /** The result of `namesAround`. */
  readonly around: string;
  /** The number of trailing characters to dim. */
  readonly quiet?: number;
}) {
  const { zone } = useDisplay();
  const clock: Clock = clockOf(zone);
  const siblings = around === '' ? [] : around.split('/');
  const shown = distinctName(name, siblings, clock);
  // A name that stays encoded must be compared with the stored names.
  const isKept = shown !== readableName(name, clock);
  const others = isKept ? siblings : siblings.map((other) => readableName(other, clock));
  return (
    <NodeName
      name={shown}
      title={shown === name ? name : `${shown}\n${name}`}
      isDecoded={shown !== name}
      quietFrom={shown.length - quiet}
      difference={differenceOf(shown, others)}
    />
  );
}
