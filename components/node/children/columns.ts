import { shortPath } from '@/lib/base/readable-names';
import type { RowStat } from '@/lib/queries/row-stats';
import type { InstanceLayout } from './instance-columns';

/** The table's columns. A column appears as soon as any row has content for it, and then stays. */

/**
 * Add a new column here. The type check then asks for its layout, cell, order and heading.
 *
 * The browser sorts, because the server lists children only by name.
 */
export type ChildColumn = 'znodes' | 'bytes' | 'added' | 'size' | 'children' | 'version' | 'modified';

export interface Columns {
  readonly hasValues: boolean;
  /** The figures, with their classes. */
  readonly figures: readonly (readonly [ChildColumn, string])[];
  /** Set if the children are shown as instances. It replaces all other columns. */
  readonly instances?: InstanceLayout;
}

export interface Contents {
  readonly hasValues: boolean;
  readonly hasChildren: boolean;
}

export const noContents: Contents = { hasValues: false, hasChildren: false };

/** Returns `known` itself unless the rows add something. */
export function contentsWith(known: Contents, rows: readonly (RowStat | undefined)[]): Contents {
  const hasValues =
    known.hasValues || rows.some((row) => row?.fault?.code === 'NO_AUTH' || Boolean(row?.stat?.dataLength));
  const hasChildren = known.hasChildren || rows.some((row) => Boolean(row?.stat?.numChildren));
  return hasValues === known.hasValues && hasChildren === known.hasChildren
    ? known
    : { hasValues, hasChildren };
}

/** Once subtree sizes are measured, their columns replace value, version and time. */
export function columnsOf(contents: Contents, isMeasured: boolean): Columns {
  const hasValues = contents.hasValues && !isMeasured;
  // On a phone and in a narrow pane, some columns are hidden to leave room for the value column.
  const besideValue = (hidden: string): string => (hasValues ? hidden : '');
  // From left to right.
  const layouts: Record<ChildColumn, readonly [isShown: boolean, classes: string]> = {
    znodes: [isMeasured, 'sm:w-19'],
    bytes: [isMeasured, 'sm:w-19'],
    added: [isMeasured, 'w-21 max-sm:hidden'],
    size: [contents.hasValues, `w-13 max-sm:hidden ${besideValue('@max-[560px]:hidden')}`],
    children: [contents.hasChildren, 'sm:w-16'],
    version: [!isMeasured, `w-14 max-sm:hidden ${besideValue('@max-[820px]:hidden')}`],
    modified: [!isMeasured, `sm:w-18 @min-[980px]:w-52 ${besideValue('max-sm:hidden @max-[440px]:hidden')}`],
  };
  const figures = (Object.keys(layouts) as ChildColumn[]).flatMap((column) => {
    const [isShown, classes] = layouts[column];
    return isShown ? [[column, classes] as const] : [];
  });
  return { hasValues, figures };
}

export const rowClass = 'flex items-center gap-x-2 px-3';
export const nameClass = ({ hasValues, instances }: Columns): string =>
  hasValues || instances !== undefined
    ? 'min-w-0 sm:w-(--name-width) sm:max-w-1/2 sm:shrink-0'
    : 'min-w-0 flex-1';

const sampledNames = 500;
/** Room for the mark of an ephemeral. */
const marginPx = 20;
const namePxMin = 96;

/** Returns the width that the names need, so that the values can have the rest. Rows off screen cannot be laid out. */
export function nameWidthPx(names: readonly string[]): number {
  const style = getComputedStyle(document.body);
  const canvas = document.createElement('canvas').getContext('2d');
  if (canvas === null) return 0;
  canvas.font = `12px ${style.getPropertyValue('--font-code')}`;
  const widths = names.slice(0, sampledNames).map((name) => canvas.measureText(shortPath(name)).width);
  return Math.max(namePxMin, Math.ceil(Math.max(...widths)) + marginPx);
}
