'use client';

import { useMemo, useRef } from 'react';
import { classNameAt } from '@/lib/base/dotted-names';
import { fitName, type Fits } from './fit-name';
import { clockOf } from '@/lib/base/format';
import { checksumAtEnd } from '@/lib/base/name-checksum';
import { dependsOnSiblings, distinctNames, neighboursOf, type ShownPath } from './neighbours';
import { readableName } from '@/lib/base/readable-names';
import { matchedWords, rangesOf } from '@/lib/base/word-ranges';
import { useDisplay } from './display';
import { FittedLine } from './fitted-line';
import { useRoom } from './use-room';
import { shownPathOf, useShownPath } from './use-shown-path';
import { VisibleText } from './visible-text';

/** Joins a name's neighbours into one string, so that an unchanged string means an unchanged rendering. */
export function namesAround(names: readonly string[], index: number): string {
  return dependsOnSiblings(names[index] ?? '') ? neighboursOf(names, index).join('/') : '';
}

export interface SiblingNameProps {
  readonly name: string;
  /** The result of `namesAround`. */
  readonly around: string;
  /** The number of trailing characters to dim: the digits of a sequential name. */
  readonly quiet?: number;
  /** A filter's text, in lower case. It is marked, or else its words are, and the marks stay visible. */
  readonly match?: string;
  /** A heading keeps as much of its package as fits. The rows of a list all lose the same parts. */
  readonly isAlone?: boolean;
  /** The list's own short form of the name. It is shown if it fits and has the match, even where the whole name would. */
  readonly preferred?: string | undefined;
}

/** Returns the matches that a text lacks, to be shown after it. */
const missingIn = (text: string, matched: readonly string[]): string =>
  matched.map((word) => (text.includes(word) ? '' : ` ${word}`)).join('');

/** If shortening hides a match, it leaves room for the match to follow. */
function fitWithMatch(
  name: string,
  others: readonly ShownPath[],
  fits: Fits,
  matched: readonly string[],
  isCompact: boolean,
): string {
  const options = { isCompact, keep: rangesOf(name, matched) };
  const rivals = others.map(({ shown }) => shown[0]!);
  const short = fitName(name, rivals, fits, options);
  return missingIn(short, matched) === ''
    ? short
    : fitName(name, rivals, (text) => fits(text + missingIn(text, matched)), options);
}

/** A child's readable name, shortened so that it still differs from its neighbours. The stored name shows on hover. */
export function SiblingName(props: SiblingNameProps) {
  const { name, around, quiet = 0, match = '', isAlone = false, preferred } = props;
  const clock = clockOf(useDisplay().zone);
  const ref = useRef<HTMLSpanElement>(null);
  const own = useShownPath(name);
  const others = useMemo(
    (): ShownPath[] =>
      around.split('/').flatMap((other) => (other === name || other === '' ? [] : shownPathOf(other, clock))),
    [around, name, clock],
  );
  const distinct = distinctNames(own, others)[0]!;
  const matched = match === '' ? [] : matchedWords([distinct, readableName(name, clock), name], match);
  // A match in a part that is not shown follows the name.
  const withMatch = (text: string): string => text + missingIn(text, matched);
  const whole = withMatch(distinct);
  const fits = useRoom(ref, whole);
  const isPreferred =
    preferred !== undefined &&
    distinct === name &&
    missingIn(preferred, matched) === '' &&
    fits?.(preferred) !== false;
  const short = isPreferred
    ? preferred
    : fits === null
      ? distinct
      : fitWithMatch(distinct, others, fits, matched, !isAlone);
  const digits = quiet > 0 && short.endsWith(name.slice(-quiet)) ? quiet : 0;
  const emphasisTo = short.length - (checksumAtEnd.exec(short)?.[0].length ?? digits);
  return (
    <FittedLine
      ref={ref}
      stored={name}
      whole={whole}
      isCut={fits !== null || short !== distinct}
      isDecoded={distinct !== name}
    >
      <NameParts text={withMatch(short)} emphasisTo={emphasisTo} matched={matched} />
    </FittedLine>
  );
}

interface NamePartsProps {
  readonly text: string;
  /** The characters from here on are dimmed, and so is the package of a class. */
  readonly emphasisTo: number;
  readonly matched: readonly string[];
}

function NameParts({ text, emphasisTo, matched }: NamePartsProps) {
  const emphasisFrom = classNameAt(text);
  const marks = rangesOf(text, matched);
  const isInMatch = (index: number): boolean => marks.some(([from, to]) => index > from && index < to);
  const edges = [0, emphasisFrom, emphasisTo, ...marks.flat()];
  const starts = [...new Set(edges)]
    .filter((edge) => edge < text.length && !isInMatch(edge))
    .sort((a, b) => a - b);
  return starts.map((from, index) => {
    const part = <VisibleText key={from} text={text} from={from} to={starts[index + 1]} />;
    if (marks.some(([start]) => start === from))
      return (
        <mark key={from} className="bg-warn-soft font-semibold text-ink">
          {part}
        </mark>
      );
    if (from >= emphasisFrom && from < emphasisTo) return part;
    return (
      <span key={from} className="text-ink-3">
        {part}
      </span>
    );
  });
}
