import type { ClipboardEventHandler } from 'react';
import { differenceOf, type Difference } from '@/lib/base/readable-names';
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
}

/** A znode's name, truncated to fit without hiding the part that differs from its siblings. */
export function NodeName(props: NodeNameProps) {
  const { name, quietFrom = name.length, title = name, others = [], onCopy } = props;
  const difference = differenceOf(name, others);
  const look = cx('min-w-0 font-mono text-xs whitespace-pre', props.isDecoded === true && 'explained');
  const boundaries = cutsOf(name, difference);
  const part = (from: number, to: number) => <Part name={name} from={from} to={to} quietFrom={quietFrom} />;
  if (boundaries.length === 0) {
    return (
      <span className={cx('block truncate', look)} title={title} onCopy={onCopy}>
        {part(0, name.length)}
      </span>
    );
  }
  const last = boundaries.length - 1;
  return (
    <span className={cx('flex', look)} title={title} onCopy={onCopy}>
      {/* Screen readers would read the segments as separate words, so they get the whole name here. */}
      <span className="sr-only select-none">{name}</span>
      {[0, ...boundaries].map((from, index) => (
        <span key={index} aria-hidden className={segmentClass(index, last, difference !== null)}>
          {part(from, boundaries[index] ?? name.length)}
        </span>
      ))}
    </span>
  );
}

/** Returns the indexes at which a new segment begins. */
function cutsOf(name: string, difference: Difference | null): number[] {
  if (name.length <= tailLength * 2) return [];
  if (difference === null) return [name.length - tailLength];
  const { first, last } = difference;
  const cuts = first > 5 ? [first] : [];
  return last - first > 16 ? [...cuts, last] : cuts;
}

/** Segments shrink in turn: the common prefix first, and the differing part last. */
function segmentClass(index: number, last: number, differs: boolean): string {
  if (!differs) return index === 0 ? 'truncate' : 'shrink-0';
  if (index === 0) return 'min-w-[5ch] shrink-[100000] truncate';
  return index <= last ? 'min-w-[12ch] shrink-[300] truncate' : 'min-w-0 truncate';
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
