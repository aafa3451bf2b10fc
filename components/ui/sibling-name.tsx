'use client';

import { dependsOnSiblings } from '@/lib/base/readable-names';
import { ReadablePath, type ReadablePathProps } from './readable-path';

/** The number of neighbours to compare on each side: about one screen. */
const neighboursMax = 30;

/** Joins a name's neighbours into one string, so that an unchanged string means an unchanged rendering. */
export function namesAround(names: readonly string[], index: number): string {
  if (!dependsOnSiblings(names[index] ?? '')) return '';
  return names.slice(Math.max(0, index - neighboursMax), index + neighboursMax + 1).join('/');
}

interface SiblingNameProps extends Pick<ReadablePathProps, 'quiet' | 'match'> {
  readonly name: string;
  /** The result of `namesAround`. */
  readonly around: string;
}

/** A child's readable name, truncated so that it still differs from its neighbours. The stored name shows on hover. */
export function SiblingName({ name, around, ...rest }: SiblingNameProps) {
  return <ReadablePath path={name} truncate among={around === '' ? [] : around.split('/')} {...rest} />;
}
