'use client';

import { defaultRangeExtractor, useVirtualizer } from '@tanstack/react-virtual';
import { useCallback, useEffect, useMemo, useRef, useState, type KeyboardEvent } from 'react';
import { useTranslations } from 'use-intl';
import { shortcutOf } from '@/components/ui/shortcuts';
import { EmptyState } from '@/components/ui/states';
import { visibleRows } from '@/lib/data/editing/fields/rows';
import { FieldRow } from './field-row';
import type { FieldActions, FieldsState } from './use-fields';

interface FieldListProps {
  readonly state: FieldsState;
  readonly actions: FieldActions;
  readonly readOnly: boolean;
  readonly onShowText: () => void;
}

const rowPx = 32;

/** Shift+Enter starts a new line. */
const isNextKey = (event: KeyboardEvent): boolean =>
  event.key === 'Enter' &&
  shortcutOf(event, 'children') === 'cellEdit' &&
  (event.target as Element).matches('input, textarea');

export function FieldList({ state, actions, readOnly, onShowText }: FieldListProps) {
  const { form, rows: all, collapsed, matches, focus } = state;
  const t = useTranslations('editor.fields');
  const scroller = useRef<HTMLDivElement>(null);
  const rows = useMemo(() => visibleRows(all, collapsed, matches?.fields), [all, collapsed, matches]);
  const requested = useMemo(() => rows.findIndex(({ field }) => field === focus?.field), [rows, focus]);
  const [focused, setFocused] = useState(-1);
  // oxlint-disable-next-line react/incompatible-library -- its functions are called in this render only
  const virtualizer = useVirtualizer({
    count: rows.length,
    getScrollElement: () => scroller.current,
    getItemKey: useCallback((index: number) => rows[index]!.id, [rows]),
    estimateSize: () => rowPx,
    overscan: 6,
    paddingStart: 4,
    paddingEnd: 4,
    // A row keeps the focus while it is scrolled out of view.
    rangeExtractor: (range) =>
      [...new Set([...defaultRangeExtractor(range), focused, requested])]
        .filter((index) => index >= 0 && index < range.count)
        .sort((one, other) => one - other),
  });
  const handled = useRef(focus);
  useEffect(() => {
    if (handled.current === focus || focus === undefined) return;
    handled.current = focus;
    const row = scroller.current?.querySelector(`[data-index="${requested}"]`);
    const input = row?.querySelector<HTMLInputElement>(focus.isValue ? 'textarea' : 'input, textarea');
    (input ?? row?.querySelector('button') ?? scroller.current)?.focus();
    if (focus.isValue || (focus.field !== undefined && form.inputs.has(focus.field))) input?.select();
  });
  useEffect(() => void scroller.current?.scrollTo({ top: 0 }), [state.filter]);
  const showText = useRef(onShowText);
  useEffect(() => {
    showText.current = onShowText;
  });
  const stableShowText = useCallback(() => showText.current(), []);
  const onKeyDown = (event: KeyboardEvent, index: number): void => {
    if (!isNextKey(event)) return;
    event.preventDefault();
    const from = event.target instanceof HTMLInputElement ? index : index + 1;
    const next = rows.find(({ field }, at) => at >= from && field.kind === 'scalar');
    if (next !== undefined) actions.focusValue(next);
  };
  return (
    <div
      ref={scroller}
      tabIndex={-1}
      className="@container min-h-0 flex-1 overflow-y-auto outline-none contain-strict"
    >
      {rows.length === 0 && <EmptyState title={t(matches === null ? 'empty' : 'noMatch')} />}
      <ul aria-label={t('label')} className="relative" style={{ height: virtualizer.getTotalSize() }}>
        {virtualizer.getVirtualItems().map(({ index, key, start }) => {
          const row = rows[index]!;
          return (
            <li
              key={key}
              ref={virtualizer.measureElement}
              data-index={index}
              aria-posinset={index + 1}
              aria-setsize={rows.length}
              onFocus={() => setFocused(index)}
              onKeyDown={(event) => onKeyDown(event, index)}
              className="absolute inset-x-0"
              style={{ top: start }}
            >
              <FieldRow
                document={form.document}
                row={row}
                input={form.inputs.get(row.field)}
                isCollapsed={collapsed.has(row.field)}
                readOnly={readOnly}
                actions={actions}
                onShowText={stableShowText}
              />
            </li>
          );
        })}
      </ul>
    </div>
  );
}
