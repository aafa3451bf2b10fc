'use client';

import { useVirtualizer } from '@tanstack/react-virtual';
import {
  useEffect,
  useId,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
  type ClipboardEvent,
  type KeyboardEvent,
  type MouseEvent,
  type RefObject,
} from 'react';
import { useTranslations } from 'use-intl';
import { shortcutOf } from '@/components/ui/shortcuts';
import { useToast } from '@/components/ui/toast';
import { encodingName } from '@/lib/base/encodings';
import { hexText, parseHex } from '@/lib/data/values/bytes';
import type { TextCodec } from '@/lib/data/values/text-codec';
import { orTooMany, stepFor, typeText, type HexStep } from './hex-keys';
import {
  bytesPerRow,
  hexBytesMax,
  moveCursor,
  writeBytesAtCursor,
  removed,
  selectionOf,
  type HexPane,
  type HexState,
} from './hex-model';
import { HexRow, hexRowHeightPx } from './hex-row';
import { useHexState } from './use-hex-state';

export interface HexEditorProps {
  /** At most `hexBytesMax`. */
  readonly bytes: Uint8Array;
  /** For text that is typed, pasted or copied in the text column. */
  readonly codec: TextCodec;
  readonly readOnly: boolean;
  readonly label: string;
  readonly onChange: (bytes: Uint8Array) => void;
  readonly onSave: () => void;
  /** Requests the focus. The editor calls `onFocused` once it has it. */
  readonly takeFocus: boolean;
  readonly onFocused: () => void;
}

/** A virtualized hex editor. The focus stays on the grid, and `aria-activedescendant` names the byte at the cursor. */
export default function HexEditor(props: HexEditorProps) {
  const { codec, readOnly, label, takeFocus, onFocused } = props;
  const refuse = useRefusalToast(codec);
  const id = useId();
  const grid = useRef<HTMLDivElement>(null);
  const [state, setState] = useHexState(props.bytes, props.onChange);
  const { bytes, cursor, pane } = state;
  const perRow = useBytesPerRow(grid);
  const rows = Math.floor(bytes.length / perRow) + 1;
  // oxlint-disable-next-line react/incompatible-library -- its functions are called in this render only
  const virtualizer = useVirtualizer({
    count: rows,
    getScrollElement: () => grid.current,
    estimateSize: () => hexRowHeightPx,
    overscan: 12,
  });
  useEffect(() => {
    if (!takeFocus) return;
    grid.current?.focus();
    onFocused();
  }, [takeFocus, onFocused]);
  const apply = (step: HexStep): void => {
    if (!('state' in step)) return refuse(step);
    setState(step.state);
    virtualizer.scrollToIndex(Math.floor(step.state.cursor / perRow));
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (shortcutOf(event, 'value') === 'save' || event.key === 'Enter') {
      event.preventDefault();
      return props.onSave();
    }
    const pageRows = Math.max(1, Math.floor((grid.current?.clientHeight ?? 0) / hexRowHeightPx) - 1);
    const step = stepFor(event, state, { perRow, pageRows }, readOnly, codec);
    if (step === null) return;
    event.preventDefault();
    event.stopPropagation();
    apply(step);
  };
  const onPointer = (event: MouseEvent): void => {
    const cell = (event.target as HTMLElement).closest<HTMLElement>('[data-at]');
    if (cell === null) return;
    const next = moveCursor(state, Number(cell.dataset['at']), event.shiftKey);
    apply({ state: { ...next, pane: cell.dataset['pane'] as HexPane } });
  };
  const clipboard = useClipboard(state, props, apply);
  const selection = useMemo(() => selectionOf(state), [state]);
  return (
    <div className="flex h-full min-h-0 flex-col">
      <div
        ref={grid}
        role="grid"
        aria-label={label}
        aria-rowcount={rows}
        aria-readonly={readOnly}
        aria-multiselectable
        aria-activedescendant={`${id}-${cursor}`}
        tabIndex={0}
        onKeyDown={onKeyDown}
        onMouseDown={onPointer}
        {...clipboard}
        className="min-h-0 grow overflow-auto font-mono text-xs outline-none focus-visible:ring-2 focus-visible:ring-accent focus-visible:ring-inset"
      >
        <div role="presentation" className="relative" style={{ height: virtualizer.getTotalSize() }}>
          {virtualizer.getVirtualItems().map(({ index, start }) => (
            <HexRow
              key={index}
              id={id}
              index={index}
              top={start}
              perRow={perRow}
              bytes={bytes.subarray(index * perRow, (index + 1) * perRow)}
              cursor={cursor}
              pane={pane}
              selection={selection}
            />
          ))}
        </div>
      </div>
      <StatusLine state={state} selection={selection} readOnly={readOnly} />
    </div>
  );
}

function useRefusalToast({ encoding }: TextCodec): (step: HexStep) => void {
  const t = useTranslations('node');
  const toast = useToast();
  return (step) =>
    toast({
      tone: 'danger',
      title:
        'lacked' in step
          ? t('encoding.lacked', { encoding: encodingName(encoding), character: step.lacked })
          : t('value.hex.tooMany', { max: String(hexBytesMax) }),
    });
}

/** Returns how many bytes fit in a row. Measures before the first paint and on every resize. */
function useBytesPerRow(grid: RefObject<HTMLDivElement | null>): number {
  const [perRow, setPerRow] = useState(16);
  useLayoutEffect(() => {
    const element = grid.current;
    if (element === null) return;
    const measure = (): void => setPerRow(bytesPerRow(element.clientWidth));
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    return () => observer.disconnect();
  }, [grid]);
  return perRow;
}

interface StatusLineProps {
  readonly state: HexState;
  readonly selection: ReturnType<typeof selectionOf>;
  readonly readOnly: boolean;
}

function StatusLine({ state, selection, readOnly }: StatusLineProps) {
  const t = useTranslations('node.value.hex');
  const { cursor, bytes, pane } = state;
  return (
    <p
      role="status"
      className="tnum flex flex-wrap gap-x-4 border-t border-line px-3 py-1 text-xs text-ink-2"
    >
      <span>{t('at', { offset: `0x${cursor.toString(16)}`, total: String(bytes.length) })}</span>
      {selection !== null && <span>{t('selected', { count: selection.to - selection.from })}</span>}
      {!readOnly && <span>{state.insert ? t('insert') : t('overwrite')}</span>}
      <span>{pane === 'hex' ? t('paneHex') : t('paneText')}</span>
    </p>
  );
}

/** Copies and pastes as hex in the hex pane, and as text in the text pane. */
function useClipboard(state: HexState, { readOnly, codec }: HexEditorProps, apply: (step: HexStep) => void) {
  const t = useTranslations('node.value');
  const toast = useToast();
  const copy = (event: ClipboardEvent): boolean => {
    const selection = selectionOf(state);
    if (selection === null) return false;
    const chosen = state.bytes.slice(selection.from, selection.to);
    event.clipboardData.setData(
      'text/plain',
      state.pane === 'hex' ? hexText(chosen) : new TextDecoder(codec.encoding).decode(chosen),
    );
    event.preventDefault();
    return true;
  };
  return {
    onCopy: (event: ClipboardEvent) => void copy(event),
    onCut: (event: ClipboardEvent) => {
      if (!readOnly && copy(event)) apply({ state: removed(state, false) });
    },
    onPaste: (event: ClipboardEvent) => {
      if (readOnly) return;
      event.preventDefault();
      const text = event.clipboardData.getData('text/plain');
      if (state.pane === 'text') return apply(typeText(state, text, codec));
      const parsed = parseHex(text.replace(/0x/gi, '  '));
      if ('bytes' in parsed) return apply(orTooMany(writeBytesAtCursor(state, parsed.bytes)));
      toast({ tone: 'danger', title: t('faults.hex', { at: String(parsed.faultAt + 1) }) });
    },
  };
}
