'use client';

import { CircleAlert, EyeOff, PencilLine } from 'lucide-react';
import { useLayoutEffect, useRef, useState, type ClipboardEvent, type KeyboardEvent } from 'react';
import { useTranslations } from 'use-intl';
import type { KeptDraft } from '@/components/editing/use-draft';
import { useDisplay } from '@/components/ui/display';
import { Skeleton } from '@/components/ui/panel';
import { shortcutOf } from '@/components/ui/shortcuts';
import { VisibleText } from '@/components/ui/visible-text';
import { listedValueBytesMax } from '@/lib/api/limits';
import type { NodeResponse } from '@/lib/api/znodes';
import { encodingName } from '@/lib/base/encodings';
import { formatBytes } from '@/lib/base/format';
import type { Drift } from '@/lib/data/editing/edit';
import type { ValueRecord } from '../value/value-record';
import { inPlaceText, previewLine, recordWith, type CellValue } from './cell-value';

/** More than the widest cell shows. */
const shownCharactersMax = 300;

export function ValueText({ value, bytes }: { readonly value: CellValue; readonly bytes: number }) {
  const t = useTranslations('node.children.values');
  const { locale } = useDisplay();
  if (value.kind === 'loading') return <Skeleton className="h-3 w-16" />;
  if (value.kind !== 'text')
    return (
      <span className="flex min-w-0 items-center gap-1 text-xs text-ink-2 italic">
        {(value.kind === 'masked' || value.kind === 'noAuth') && (
          <EyeOff aria-hidden size={12} className="shrink-0" />
        )}
        <span className="truncate pr-0.5">
          {value.kind === 'undecoded'
            ? t('undecoded', { encoding: encodingName(value.encoding) })
            : t(value.kind, { size: formatBytes(bytes, locale) })}
        </span>
      </span>
    );
  const text = value.text.slice(0, listedValueBytesMax);
  const line = previewLine(text);
  return (
    <span translate="no" title={text} className="truncate font-mono text-xs">
      <VisibleText text={line} to={Math.min(line.length, shownCharactersMax)} />
    </span>
  );
}

export function DraftMark({ drift }: { readonly drift: Drift }) {
  const t = useTranslations('editing');
  const [Icon, tone, label] =
    drift === 'none'
      ? [PencilLine, 'text-accent-text', t('value.unsaved')]
      : [CircleAlert, 'text-warn-text', t(`drift.${drift}`)];
  return (
    <span role="img" aria-label={label} title={label} className={`ml-auto shrink-0 ${tone}`}>
      <Icon aria-hidden size={12} />
    </span>
  );
}

/** Where the work continues after a cell. `elsewhere` means that the focus has already left the table. */
export type CellExit = 'next' | 'previous' | 'row' | 'editor' | 'elsewhere';

interface ValueInputProps {
  readonly label: string;
  readonly node: NodeResponse;
  readonly kept: KeptDraft<ValueRecord>;
  readonly onExit: (exit: CellExit) => void;
}

/** Every keystroke goes to the draft, so nothing is lost when the row disappears. */
export function ValueInput({ label, node, kept, onExit }: ValueInputProps) {
  // The draft is based on the value that the user saw, even if it changes during the typing.
  const [start] = useState({ node, record: kept.value });
  const [text, setText] = useState(() => inPlaceText(node, kept.value) ?? '');
  const field = useRef<HTMLInputElement>(null);
  useLayoutEffect(() => {
    field.current?.focus({ preventScroll: true });
    field.current?.select();
  }, []);
  const store = (record: ValueRecord | null): void => (record === null ? kept.drop() : kept.keep(record));
  const type = (next: string): void => {
    setText(next);
    store(recordWith(start.node, start.record, next));
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    // The bar of unsaved changes handles this key. The review then returns the focus to the table.
    if (shortcutOf(event, 'value') === 'save') return onExit('row');
    const key = shortcutOf(event, 'children');
    if (key === null || key === 'childOpen' || event.key === 'F2') return;
    event.preventDefault();
    if (key === 'cellRevert') store(start.record);
    onExit(key === 'cellRevert' ? 'row' : key === 'cellPrevious' ? 'previous' : 'next');
  };
  // The field would replace line breaks with spaces.
  const onPaste = (event: ClipboardEvent<HTMLInputElement>): void => {
    const pasted = event.clipboardData.getData('text/plain');
    if (!/[\r\n]/.test(pasted.trimEnd())) return;
    event.preventDefault();
    const { selectionStart, selectionEnd } = event.currentTarget;
    type(text.slice(0, selectionStart ?? 0) + pasted + text.slice(selectionEnd ?? 0));
    onExit('editor');
  };
  return (
    <input
      ref={field}
      aria-label={label}
      value={text}
      autoCapitalize="off"
      autoComplete="off"
      autoCorrect="off"
      spellCheck={false}
      enterKeyHint="next"
      onChange={(event) => type(event.target.value)}
      onKeyDown={onKeyDown}
      onPaste={onPaste}
      // The user may switch windows to copy a value.
      onBlur={() => document.hasFocus() && onExit('elsewhere')}
      className="-mx-1.5 h-full min-w-0 grow rounded-base bg-surface px-1.5 font-mono text-xs outline-2 -outline-offset-2 outline-accent-text max-sm:text-[16px]"
    />
  );
}
