import type { ClipboardEventHandler } from 'react';
import { checksumAtEnd, differenceOf } from '@/lib/base/readable-names';
import { cx } from './cx';
import { VisibleText } from './visible-text';

/** The number of trailing characters that stay visible: enough for a sequence number and a distinguishing suffix. */
const tailLength = 12;

export interface NodeNameProps {
  readonly name: string;
  /** Characters from this index on are dimmed: the digits of a sequential name. */
  readonly quietFrom?: number;
  /** The tooltip. Defaults to the name. */
  readonly title?: string;
  /** The neighbours. The parts in which the name differs from them stay visible. */
  readonly others?: readonly string[];
  readonly onCopy?: ClipboardEventHandler<HTMLElement>;
  /** Underlines the name, because it is stored differently. */
  readonly isDecoded?: boolean;
  /** A filter's text, in lower case. Its first occurrence is marked, and stays visible. */
  readonly match?: string;
}

/** A name or a path, truncated to fit without hiding the part that differs. Pages use `ReadablePath` for znodes. */
export function NodeName(props: NodeNameProps) {
  const { name, quietFrom = name.length, title = name, others = [], match = '', onCopy } = props;
  const look = cx('min-w-0 font-mono text-xs whitespace-pre', props.isDecoded === true && 'explained');
  const at = match === '' ? -1 : indexOfMatch(name, match);
  const plain = segmentsOf(name, others, at >= 0);
  const segments = (at < 0 ? plain : withMatch(plain, at, at + match.length)).filter(
    ({ from }, index, all) => from !== (all[index + 1]?.from ?? name.length),
  );
  const parts = segments.map(({ from }, index) => {
    const part = (
      <Part
        name={name}
        from={from}
        to={segments[index + 1]?.from ?? name.length}
        quietFrom={from === at ? name.length : quietFrom}
      />
    );
    return (
      <bdi key={index} dir="ltr">
        {from === at ? <mark className="bg-warn-soft font-semibold text-ink">{part}</mark> : part}
      </bdi>
    );
  });
  if (segments.length === 1) {
    return (
      <span className={cx('block', segments[0]!.look, look)} title={title} onCopy={onCopy}>
        {parts}
      </span>
    );
  }
  return (
    <span className={cx('flex overflow-hidden', look)} title={title} onCopy={onCopy}>
      {/* Screen readers would read the segments as separate words, so they get the whole name here. */}
      <span className="sr-only select-none">{name}</span>
      {segments.map((segment, index) => (
        <span key={index} aria-hidden className={cx(segment.look, 'whitespace-pre')}>
          {parts[index]}
        </span>
      ))}
    </span>
  );
}

interface Segment {
  readonly from: number;
  /** Segments shrink in turn: common parts first, and the differing part last. */
  readonly look: string;
}

const whole = { from: 0, look: 'truncate' };
/** A long path loses its beginning, because its end distinguishes it from its neighbours. */
const withoutStart = 'truncate text-left [direction:rtl]';
const shortUrl = /^(.*?)([a-z][a-z\d+.-]*:\/\/)([^ /]*)[^#]*( #[\da-f]{6})$/i;

/** Only İ gets longer in lower case, which would shift the index. */
export const indexOfMatch = (name: string, match: string): number =>
  name.replaceAll('İ', 'i').toLowerCase().indexOf(match);

/** Gives the match its own segment. All segments before it can shrink, so that they never push it out of view. */
function withMatch(segments: readonly Segment[], start: number, end: number): Segment[] {
  const shrinkable = (look: string): string => cx(look.replace(/shrink-0|min-w-\S+/, ''), 'truncate');
  return [
    ...segments
      .filter(({ from }) => from < start)
      .map(({ from, look }, index, all) => ({
        from,
        look: cx(shrinkable(look), (all[index + 1]?.from ?? start) - from > 1 && 'min-w-[2ch]'),
      })),
    { from: start, look: 'max-w-full shrink-0 truncate' },
    { from: end, look: segments.findLast(({ from }) => from <= end)!.look.replace(/min-w-\S+/, '') },
    ...segments.filter(({ from }) => from > end),
  ];
}

function segmentsOf(name: string, others: readonly string[], hasMatch: boolean): Segment[] {
  const url = checksumAtEnd.test(name) ? shortUrl.exec(name) : null;
  if (url !== null) {
    const [, parent = '', protocol = '', host = '', checksum = ''] = url;
    return [
      { from: 0, look: cx('shrink-[100000000]', withoutStart) },
      { from: parent.length, look: cx('truncate', hasMatch && 'shrink-[10000]') },
      { from: parent.length + protocol.length, look: 'max-w-[calc(100%-8ch)] shrink-0 truncate' },
      {
        from: parent.length + protocol.length + host.length,
        look: 'shrink-[10000] overflow-hidden text-ellipsis',
      },
      { from: name.length - checksum.length, look: hasMatch ? 'shrink-[10000] truncate' : 'shrink-0' },
    ];
  }
  const difference = differenceOf(name, others);
  if (difference === null && name.startsWith('/')) return [{ from: 0, look: withoutStart }];
  if (name.length <= tailLength * 2) return [whole];
  if (difference === null) return [whole, { from: name.length - tailLength, look: 'shrink-0' }];
  const { first, last } = difference;
  const cuts = [...(first > 5 ? [first] : []), ...(last - first > 16 ? [last] : [])];
  if (cuts.length === 0) return [whole];
  return [
    { from: 0, look: 'min-w-[5ch] shrink-[100000] truncate' },
    ...cuts.map((from, index) => ({
      from,
      look: index < cuts.length - 1 ? 'min-w-[12ch] shrink-[300] truncate' : 'truncate',
    })),
  ];
}

interface PartProps {
  readonly name: string;
  readonly from: number;
  readonly to: number;
  readonly quietFrom: number;
}

function Part({ name, from, to, quietFrom }: PartProps) {
  const at = Math.min(Math.max(quietFrom, from), to);
  return (
    <>
      <VisibleText text={name} from={from} to={at} />
      {at < to && (
        <span className="text-ink-3">
          <VisibleText text={name} from={at} to={to} />
        </span>
      )}
    </>
  );
}
