'use client';

import { FileText, Plus } from 'lucide-react';
import { useEffect, useState, type KeyboardEvent, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { useSyntaxError } from '@/components/review/use-syntax-error';
import { Button } from '@/components/ui/button';
import { SearchInput } from '@/components/ui/input';
import { shortcutOf } from '@/components/ui/shortcuts';
import { EmptyState } from '@/components/ui/states';
import { Skeleton } from '@/components/ui/panel';
import { reportFailedLoad } from '@/lib/base/failed-loads';
import {
  loadFormat,
  topOf,
  type FieldShape,
  type Format,
  type Unreadable,
} from '@/lib/data/editing/fields/document';
import { refusedField } from '@/lib/data/editing/fields/form';
import { canAddTo } from '@/lib/data/editing/fields/tree-edits';
import { saveHold } from '../save-hold';
import { FieldList } from './field-list';
import { FormatQuestion } from './format-question';
import { useFields } from './use-fields';

export interface FieldsViewProps {
  readonly path: string;
  /** Without a byte order mark. */
  readonly text: string;
  readonly shape: FieldShape;
  readonly readOnly: boolean;
  readonly onChange: (text: string) => void;
  readonly onSave: () => void;
  readonly onShowText: () => void;
}

/** More rows are filtered only when typing pauses. */
const instantRowsMax = 2_000;
const filterPauseMs = 250;

/** JSON, YAML or properties as a form of keys and values. */
export default function FieldsView(props: FieldsViewProps) {
  const { shape } = props;
  const t = useTranslations('editor.fields');
  const [format, setFormat] = useState<Format | 'failed'>();
  useEffect(() => {
    let isStale = false;
    void loadFormat(shape)
      .catch((error: unknown) => {
        reportFailedLoad(error);
        return 'failed' as const;
      })
      .then((loaded) => isStale || setFormat(loaded));
    return () => {
      isStale = true;
    };
  }, [shape]);
  if (format === 'failed') return <TextOffer {...props}>{t('unreadable.notLoaded')}</TextOffer>;
  return format?.shape === shape ? (
    <Fields {...props} format={format} />
  ) : (
    <Skeleton className="m-3 h-3.5 w-2/3" />
  );
}

function Fields(props: FieldsViewProps & { readonly format: Format }) {
  const { readOnly, onShowText } = props;
  const t = useTranslations('editor.fields');
  const { state, actions } = useFields(props.format, props, props.onChange);
  const isHeld = !('reason' in state) && refusedField(state.form) !== undefined;
  useEffect(() => {
    saveHold.set(isHeld ? actions.showRefused : null);
    return () => saveHold.set(null);
  }, [isHeld, actions]);
  if ('reason' in state) return <UnreadableText {...props} unreadable={state} />;
  const { form, rows, matches, notice } = state;
  const top = topOf(form.document);
  const onKeyDown = (event: KeyboardEvent): void => {
    if (shortcutOf(event, 'value') !== 'save') return;
    event.preventDefault();
    if (!readOnly) props.onSave();
  };
  return (
    <div onKeyDown={onKeyDown} className="flex h-full min-h-0 flex-col bg-surface">
      <div className="flex items-center gap-2 border-b border-line px-3 py-1.5">
        <Filter applied={state.filter} isSlow={rows.length > instantRowsMax} onApply={actions.setFilter} />
        <span role="status" className="tnum mr-auto text-xs text-ink-3">
          {matches === null
            ? t('count', { count: rows.length })
            : t('matches', { count: matches.count, total: rows.length })}
        </span>
        {!readOnly && canAddTo(top) && (
          <Button icon={Plus} onClick={() => actions.add(top)}>
            {t(top.field.kind === 'map' ? 'addField' : 'addItem')}
          </Button>
        )}
      </div>
      <FieldList state={state} actions={actions} readOnly={readOnly} onShowText={onShowText} />
      {!readOnly && <FormatQuestion state={state} onChoose={actions.chooseFormat} />}
      {notice !== undefined && !readOnly && (
        <div className="flex items-center justify-between gap-2 border-t border-line bg-sunken px-3 py-1 text-xs">
          <span role="alert" className="min-w-0 break-words">
            {notice === 'inexact' ? t('inexact') : t('removed', { name: notice.removed })}
          </span>
          {notice === 'inexact' ? (
            <Button onClick={onShowText}>{t('editText')}</Button>
          ) : (
            <Button onClick={actions.undo}>{t('restore')}</Button>
          )}
        </div>
      )}
    </div>
  );
}

function Filter(props: {
  readonly applied: string;
  readonly isSlow: boolean;
  readonly onApply: (filter: string) => void;
}) {
  const { applied, isSlow, onApply } = props;
  const t = useTranslations('editor.fields');
  const [pending, setPending] = useState<string | null>(null);
  useEffect(() => {
    if (pending === null) return;
    const timer = setTimeout(() => {
      onApply(pending);
      setPending(null);
    }, filterPauseMs);
    return () => clearTimeout(timer);
  }, [pending, onApply]);
  return (
    <SearchInput
      label={t('filter')}
      value={pending ?? applied}
      onChange={(event) => (isSlow ? setPending : onApply)(event.target.value)}
      className="max-w-72 min-w-0 flex-1"
    />
  );
}

function UnreadableText({ unreadable, ...props }: FieldsViewProps & { readonly unreadable: Unreadable }) {
  const t = useTranslations('editor.fields.unreadable');
  const error = useSyntaxError(unreadable.reason === 'tooLarge' ? 'text' : props.shape, props.text);
  const values = { key: '', limit: 0, length: props.text.length, ...unreadable };
  return <TextOffer {...props}>{error === null ? t(unreadable.reason, values) : error?.message}</TextOffer>;
}

function TextOffer({ readOnly, onShowText, children }: FieldsViewProps & { readonly children: ReactNode }) {
  const t = useTranslations('editor.fields');
  return (
    <EmptyState
      icon={FileText}
      title={t('unreadable.title')}
      actions={<Button onClick={onShowText}>{t(readOnly ? 'showText' : 'editText')}</Button>}
    >
      {children}
    </EmptyState>
  );
}
