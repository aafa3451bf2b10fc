'use client';

import { ChevronDown, ChevronRight, Lock, Plus, Trash2 } from 'lucide-react';
import { memo, useId } from 'react';
import { useTranslations } from 'use-intl';
import { IconButton } from '@/components/ui/button';
import { cx } from '@/components/ui/cx';
import type { FieldDocument } from '@/lib/data/editing/fields/document';
import { inputLengthMax, isShared, lockOf } from '@/lib/data/editing/fields/entry-edits';
import { storedInput, type FieldInput } from '@/lib/data/editing/fields/form';
import type { Row } from '@/lib/data/editing/fields/rows';
import { canAddTo } from '@/lib/data/editing/fields/tree-edits';
import type { FieldActions } from './use-fields';

interface FieldRowProps {
  readonly document: FieldDocument;
  readonly row: Row;
  readonly input: FieldInput | undefined;
  readonly isCollapsed: boolean;
  readonly readOnly: boolean;
  readonly actions: FieldActions;
  readonly onShowText: () => void;
}

interface CellProps extends FieldRowProps {
  readonly input: FieldInput;
  readonly name: string;
  readonly noteId: string;
  /** The ids of the note and the comment. */
  readonly describedBy: string;
}

const indentPx = 14;
/** The width of the chevron, and the border and padding of a key. */
const keyInsetPx = 31;
const linesMax = 8;
const inputClass = 'min-w-0 flex-1 rounded-base border px-1.5 font-mono text-xs aria-invalid:border-danger';
const verbatim = { spellCheck: false, autoComplete: 'off', autoCapitalize: 'off', autoCorrect: 'off' };

const indentOf = ({ depth }: Row): string => `min(${depth * indentPx}px, 20%)`;

export const FieldRow = memo(function FieldRow(props: FieldRowProps) {
  const { document, row, readOnly, actions } = props;
  const t = useTranslations('editor.fields');
  const { kind, children } = row.field;
  const input = props.input ?? storedInput(document, row.field);
  const name =
    row.parent.field.kind === 'map'
      ? row.name.slice(0, row.name.length - row.field.name.length) + input.writtenKey
      : row.name;
  const noteId = useId();
  const commentId = useId();
  const describedBy = row.comment === '' ? noteId : `${noteId} ${commentId}`;
  const cell = { ...props, input, name, noteId, describedBy };
  return (
    <div className="flex flex-wrap items-start gap-x-1 px-2 py-0.5 hover:bg-hover">
      {row.comment !== '' && (
        <p
          id={commentId}
          className="min-w-0 basis-full pt-1.5 text-xs wrap-anywhere whitespace-pre-line text-ink-2"
          style={{ paddingLeft: `calc(${indentOf(row)} + ${keyInsetPx}px)` }}
        >
          {row.comment}
        </p>
      )}
      <KeyCell {...cell} />
      {kind === 'scalar' ? (
        <ValueCell {...cell} />
      ) : (
        <span className="px-1.5 text-xs leading-7 whitespace-nowrap text-ink-3 @xl:flex-1">
          {t(kind === 'map' ? 'count' : 'items', { count: children.length })}
        </span>
      )}
      {kind === 'scalar' && document.format.shape !== 'properties' && <TypeCell {...cell} />}
      {!readOnly && canAddTo(row) && (
        <IconButton icon={Plus} label={t('addTo', { name })} onClick={() => actions.add(row)} />
      )}
      {!readOnly &&
        (canAddTo(row.parent) ? (
          <IconButton icon={Trash2} label={t('remove', { name })} onClick={() => actions.remove(row, name)} />
        ) : (
          <span className="w-7" />
        ))}
      {!readOnly && <Note {...cell} />}
    </div>
  );
});

function KeyCell({ row, input, name, describedBy, isCollapsed, readOnly, actions }: CellProps) {
  const t = useTranslations('editor.fields');
  const Chevron = isCollapsed ? ChevronRight : ChevronDown;
  return (
    <div
      className="flex h-7 min-w-0 flex-1 items-center @xl:w-2/5 @xl:flex-none"
      style={{ paddingLeft: indentOf(row) }}
    >
      {row.field.children.length === 0 ? (
        <span className="w-6 shrink-0" />
      ) : (
        <button
          type="button"
          aria-label={t('contents', { name })}
          aria-expanded={!isCollapsed}
          onClick={() => actions.toggle(row)}
          className="grid size-6 shrink-0 place-items-center rounded-base text-ink-3"
        >
          <Chevron aria-hidden size={14} />
        </button>
      )}
      {row.parent.field.kind === 'map' ? (
        <input
          {...verbatim}
          aria-label={t('keyOf', { name })}
          aria-invalid={input.keyProblem !== undefined}
          aria-describedby={describedBy}
          title={name}
          value={input.key}
          readOnly={readOnly || isShared(row) || /[\r\n]/.test(input.key)}
          onChange={(event) => actions.setKey(row, event.target.value)}
          className={cx(
            inputClass,
            'h-7 truncate border-transparent text-role-follower not-read-only:hover:border-control',
          )}
        />
      ) : (
        <span title={name} className="truncate px-1.5 font-mono text-xs text-ink-3">
          {row.parent.parent === null ? t('document', { number: row.index + 1 }) : `[${row.index}]`}
        </span>
      )}
    </div>
  );
}

function ValueCell({ document, row, input, name, describedBy, readOnly, actions }: CellProps) {
  const lock = lockOf(document, row);
  const value = lock === 'tooLong' ? `${input.value.slice(0, 500)}…` : input.value;
  return (
    <textarea
      {...verbatim}
      aria-label={name === '' ? '""' : name}
      aria-invalid={input.isValueRefused}
      aria-describedby={describedBy}
      rows={value.split('\n', linesMax).length}
      value={value}
      readOnly={readOnly || lock !== null}
      onChange={(event) => actions.setValue(row, event.target.value)}
      className={cx(
        inputClass,
        'field-sizing-content max-h-40 resize-none border-control bg-surface py-1 leading-4.5 read-only:border-line read-only:bg-sunken @max-xl:order-1 @max-xl:ml-6 @max-xl:basis-full',
      )}
    />
  );
}

function TypeCell({ document, row, input, name, readOnly, actions }: CellProps) {
  const t = useTranslations('editor.fields');
  if (readOnly || lockOf(document, row) !== null)
    return <span className="w-20 px-1 text-xs leading-7 text-ink-3">{t(`types.${input.type}`)}</span>;
  // These types discard the value, and arrow keys change a select at once.
  // So they are offered only for an empty or null value.
  const replacing = input.value === '' || input.type === 'null' ? (['null', 'map', 'list'] as const) : [];
  const types = [...new Set(['text', 'number', 'boolean', ...replacing, input.type] as const)];
  const selected = input.wanted === 'number' || input.wanted === 'boolean' ? input.wanted : input.type;
  return (
    <select
      aria-label={t('typeOf', { name })}
      value={selected}
      onChange={(event) => actions.setType(row, types[event.target.selectedIndex]!)}
      className="h-7 w-20 rounded-base text-xs text-ink-3 *:bg-surface *:text-ink"
    >
      {types.map((type) => (
        <option key={type} value={type}>
          {t(`types.${type}`)}
        </option>
      ))}
    </select>
  );
}

function Note({ document, row, input, noteId, onShowText }: CellProps) {
  const t = useTranslations('editor.fields');
  const { keyProblem, wanted, type } = input;
  const lock = isShared(row.parent) ? null : lockOf(document, row);
  const refusal = document.format.name === 'env' ? 'notLiteral' : 'inexact';
  const problem = keyProblem ?? (input.isValueRefused === true ? refusal : null);
  return (
    <p
      id={noteId}
      aria-live="polite"
      className="order-2 basis-full pl-6 text-xs not-empty:py-0.5 @xl:pl-[calc(40%+4px)]"
    >
      {problem !== null && <span className="text-danger-text">{t(problem, { key: input.writtenKey })} </span>}
      {wanted !== 'auto' && wanted !== type && (
        <span className="text-warn-text">
          {t(`retyped.${wanted === 'text' ? 'null' : wanted}`, { type: t(`types.${type}`) })}
        </span>
      )}
      {lock !== null && (
        <span className="text-ink-3">
          <Lock aria-hidden size={11} className="mr-1 inline" />
          {t(`locks.${lock}`, { limit: inputLengthMax })}{' '}
        </span>
      )}
      {(lock !== null || problem === 'inexact' || problem === 'notLiteral') && (
        <button type="button" onClick={onShowText} className="link min-h-6">
          {t('editText')}
        </button>
      )}
    </p>
  );
}
