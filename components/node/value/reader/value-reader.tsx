'use client';

import { useLayoutEffect, useMemo, useRef, useState, type CSSProperties, type KeyboardEvent } from 'react';
import { useFoundSpot } from '@/components/ui/found-text';
import { shortcutOf } from '@/components/ui/shortcuts';
import type { Shape } from '../open-value';
import { foldsOf } from './folds';
import { Line } from './line';
import { hasFolds, type CaretPosition } from './caret-position';
import { tokenLinesOf } from './tokens';

export interface ValueReaderProps {
  readonly text: string;
  readonly shape: Shape;
  readonly wrapLines: boolean;
  readonly label: string;
  readonly busy: boolean;
  /** The initial scroll position. */
  readonly scrollTop: number;
  /** Reports the first visible line. */
  readonly onScroll: (top: CaretPosition | null) => void;
  /** Called on hover or focus, to preload the editor. Null if the text is read-only. */
  readonly onPreload: (() => void) | null;
  /** Starts editing at the clicked position or the first visible line. Null if the text is read-only. */
  readonly onEdit: ((caret: CaretPosition | null) => void) | null;
  readonly onSave: () => void;
}

/** A read-only view with the browser's own selection and search. Its layout matches the editor's, so nothing shifts. */
export function ValueReader(props: ValueReaderProps) {
  const { text, shape, wrapLines, label, busy, onPreload, onEdit } = props;
  const host = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => void host.current?.scrollTo({ top: props.scrollTop }), [props.scrollTop]);
  const lines = useMemo(() => tokenLinesOf(text, shape), [text, shape]);
  const found = useFoundSpot(text);
  useLayoutEffect(
    () => void host.current?.querySelector('mark')?.scrollIntoView({ block: 'center', inline: 'nearest' }),
    [found],
  );
  const folds = useMemo(() => foldsOf(text, shape), [text, shape]);
  const [foldedIn, setFoldedIn] = useState<{ text: string; lines: ReadonlySet<number> } | null>(null);
  const folded = foldedIn?.text === text ? foldedIn.lines : noLines;
  const setFolded = (next: ReadonlySet<number>): void => setFoldedIn({ text, lines: next });
  const onKeyDown = (event: KeyboardEvent): void => {
    const shortcut = shortcutOf(event, 'value');
    if (shortcut === 'edit' && onEdit !== null) onEdit(firstVisibleLine(host.current!));
    else if (shortcut === 'valueAll') window.getSelection()?.selectAllChildren(host.current!);
    else if (shortcut === 'save') props.onSave();
    else return;
    event.preventDefault();
  };
  const onClick = (): void => {
    const selection = window.getSelection();
    if (onEdit !== null && selection?.isCollapsed !== false)
      onEdit(caretPositionOf(host.current!, selection) ?? firstVisibleLine(host.current!));
  };
  return (
    <div
      ref={host}
      role="textbox"
      aria-multiline
      aria-readonly
      aria-label={label}
      aria-busy={busy || undefined}
      aria-keyshortcuts={onEdit === null ? undefined : 'E Enter'}
      tabIndex={0}
      onKeyDown={onKeyDown}
      onClick={onClick}
      onScroll={({ currentTarget }) => props.onScroll(firstVisibleLine(currentTarget))}
      onPointerEnter={onPreload ?? undefined}
      onFocus={onPreload ?? undefined}
      className="reader"
      style={{ '--digits': String(lines.length).length, '--folds': hasFolds(shape) ? 1 : 0 } as CSSProperties}
    >
      {shownLines(lines.length, folds, folded).map(({ index, skipped }) => (
        <Line
          key={index}
          index={index}
          runs={lines[index]!}
          found={found?.line === index + 1 ? found : null}
          wrapLines={wrapLines}
          skipped={skipped}
          fold={
            folds.has(index)
              ? { isFolded: folded.has(index), toggle: () => setFolded(toggled(folded, index)) }
              : null
          }
        />
      ))}
    </div>
  );
}

const noLines: ReadonlySet<number> = new Set();

function toggled(lines: ReadonlySet<number>, line: number): ReadonlySet<number> {
  const next = new Set(lines);
  if (!next.delete(line)) next.add(line);
  return next;
}

/** Returns the lines that are not folded away, each with the number of folded lines directly above it. */
function shownLines(
  count: number,
  folds: ReadonlyMap<number, number>,
  folded: ReadonlySet<number>,
): { readonly index: number; readonly skipped: number }[] {
  const shown: { index: number; skipped: number }[] = [];
  let last = -1;
  for (let index = 0; index < count; index += 1) {
    shown.push({ index, skipped: index - last - 1 });
    last = index;
    if (folded.has(index)) index = Math.max(index, (folds.get(index) ?? index + 1) - 1);
  }
  return shown;
}

/** Returns the caret's position, or null if it is outside the lines. */
function caretPositionOf(host: HTMLElement, selection: Selection | null): CaretPosition | null {
  const node = selection?.focusNode ?? null;
  const element = node instanceof Element ? node : (node?.parentElement ?? null);
  const line = element?.closest('[data-line]') ?? null;
  if (selection === null || node === null || line === null || !host.contains(line)) return null;
  const before = document.createRange();
  before.setStart(line, 0);
  before.setEnd(node, selection.focusOffset);
  return positionIn(host, line, before.toString().length);
}

function firstVisibleLine(host: HTMLElement): CaretPosition | null {
  const { top } = host.getBoundingClientRect();
  const line = [...host.querySelectorAll('[data-line]')].find(
    (one) => one.getBoundingClientRect().top >= top,
  );
  return line === undefined ? null : positionIn(host, line, 0);
}

function positionIn(host: HTMLElement, line: Element, column: number): CaretPosition {
  const whole = document.createRange();
  whole.selectNodeContents(line);
  const { top } = whole.getClientRects()[0] ?? line.getBoundingClientRect();
  return {
    line: Number(line.getAttribute('data-line')) + 1,
    column,
    top: top - host.getBoundingClientRect().top,
  };
}
