'use client';

import { Binary, ListTree, PencilLine, WandSparkles, WrapText } from 'lucide-react';
import { useMemo, type Ref } from 'react';
import { useTranslations } from 'use-intl';
import { Badge } from '@/components/ui/badge';
import { Button, IconButton } from '@/components/ui/button';
import { useDisplay } from '@/components/ui/display';
import { formatBytes } from '@/lib/base/format';
import { Segmented } from '@/components/ui/segmented';
import { Select } from '@/components/ui/select';
import { canFormat } from './format-text';
import { lineEndings } from './line-separator';
import { FileButtons } from './file-buttons';
import { FormSelect } from './form-select';
import { shapes, type OpenValue, type Shape } from './open-value';
import { readOnlyCauseOf, type Draft } from './draft';
import { codeEditor } from './lazy-editors';
import { prettyPrintValue } from './pretty-print';
import type { ValueDraft } from './use-value-draft';
import { useFormat, ValueMenu } from './value-menu';

export interface ValueToolbarProps {
  readonly value: ValueDraft & { readonly draft: Draft };
  readonly mayEdit: boolean;
  readonly showsFields: boolean;
  readonly wrapLines: boolean;
  readonly onWrapLines: (wrap: boolean) => void;
  readonly editButton: Ref<HTMLButtonElement>;
  /** Null if editing has already begun or needs no explicit start. */
  readonly onBegin: (() => void) | null;
}

export const hasFields = (shape: Shape): shape is 'json' | 'yaml' | 'properties' =>
  shape === 'json' || shape === 'yaml' || shape === 'properties';

export function ValueToolbar(props: ValueToolbarProps) {
  const { value } = props;
  const { draft, dirty } = value;
  const editing = useTranslations('editing.value');
  const t = useTranslations('node.value');
  const { open, shape, stored } = draft;
  const isRaw = draft.raw || (shape === 'hex' && open.shape !== 'hex');
  return (
    <div className="flex flex-wrap items-center gap-x-2 gap-y-1 border-b border-line px-3 py-1.5">
      <Select<Shape>
        label={t('shape')}
        value={shape}
        onChange={value.setShape}
        options={shapes.map((option) => ({
          value: option,
          label: t(`shapes.${option}`),
          detail: option === open.shape ? t('detected') : undefined,
          disabled: open.text === null && option !== 'hex' && option !== 'base64',
        }))}
        className="w-28"
      />
      {!draft.raw && stored !== null && stored.length > 0 && (
        <FormSelect
          cluster={value.cluster}
          draft={draft}
          chosenForm={draft.chosenForm}
          dirty={dirty}
          onForm={value.setForm}
        />
      )}
      {hasFields(shape) && (
        <Segmented
          label={editing('view')}
          value={props.showsFields ? 'fields' : 'text'}
          onChange={(view) => value.choose({ fields: view === 'fields' })}
          options={(['text', 'fields'] as const).map((view) => ({ value: view, label: editing(view) }))}
        />
      )}
      <ValueBadges draft={draft} />
      <div className="ml-auto flex items-center gap-1">
        {shape !== 'hex' && !props.showsFields && <TextTools {...props} />}
        {(open.shape !== 'hex' || draft.raw || open.layers.length > 0) && (
          <IconButton
            icon={Binary}
            label={t(isRaw ? 'unraw' : 'raw')}
            hint={t(isRaw ? 'unraw' : 'rawHint')}
            className={isRaw ? '!bg-hover !text-ink' : undefined}
            disabled={dirty && (draft.raw || isDecoded(open))}
            onClick={() => toggleRaw(draft, value.setShape, value.setRaw)}
          />
        )}
        <FileButtons draft={draft} onFile={props.mayEdit ? value.setBytes : null} />
        {props.mayEdit && <ValueMenu value={value} draft={draft} />}
      </div>
    </div>
  );
}

function TextTools({ value, mayEdit, wrapLines, onWrapLines, editButton, onBegin }: ValueToolbarProps) {
  const t = useTranslations('node.value');
  const editing = useTranslations('editing.value');
  const format = useFormat();
  const { shape, text, baseText, layout } = value.draft;
  const isEditable = mayEdit && readOnlyCauseOf(value.draft) === null;
  const isLaidOut = layout !== null;
  const isAsStored = value.choice.asStored === true;
  const canLayOut = useMemo(
    () => isLaidOut || (isAsStored && prettyPrintValue(shape, baseText) !== null),
    [isLaidOut, isAsStored, shape, baseText],
  );
  return (
    <>
      {isEditable && (
        // The button keeps its space while editing, so that the text below does not move.
        <Button
          ref={editButton}
          icon={PencilLine}
          className={onBegin === null ? 'invisible mr-1' : 'mr-1'}
          onClick={onBegin ?? undefined}
          onPointerEnter={codeEditor.request}
          onFocus={codeEditor.request}
        >
          {t('edit')}
        </Button>
      )}
      {isEditable && !isLaidOut && canFormat(shape) && (
        <IconButton
          icon={WandSparkles}
          label={t('format')}
          hint={t('formatHint')}
          onClick={() => format(shape, text, value.setText)}
        />
      )}
      {canLayOut && (
        <IconButton
          icon={ListTree}
          label={t('layout')}
          hint={editing('layoutHint')}
          aria-pressed={isLaidOut}
          className={isLaidOut ? '!bg-hover !text-ink' : undefined}
          onClick={() => value.setLayout(!isLaidOut)}
        />
      )}
      <IconButton
        icon={WrapText}
        label={t('wrap')}
        aria-pressed={wrapLines}
        className={wrapLines ? '!bg-hover !text-ink' : undefined}
        onClick={() => onWrapLines(!wrapLines)}
      />
    </>
  );
}

/** Switches between the stored bytes as hex and the decoded value. */
function toggleRaw(draft: Draft, onShape: (shape: Shape) => void, onRaw: (raw: boolean) => void): void {
  if (draft.raw) {
    onRaw(false);
  } else if (isDecoded(draft.open)) {
    onRaw(true);
  } else {
    onShape(draft.shape === 'hex' ? draft.open.shape : 'hex');
  }
}

/** Whether the shown text is anything other than the stored bytes as UTF-8. */
function isDecoded({ layers, form }: OpenValue): boolean {
  return layers.length > 0 || (form !== null && form !== 'utf-8');
}

function ValueBadges({ draft }: { readonly draft: Draft }) {
  const t = useTranslations('node.value');
  const { locale } = useDisplay();
  const { open, stored } = draft;
  const size = formatBytes(stored?.length ?? 0, locale);
  const wrapped = open.layers.length > 0;
  const endings = useMemo(() => lineEndings(open.text ?? ''), [open.text]);
  return (
    <div className="flex flex-wrap items-center gap-1.5">
      <span className="tnum text-xs text-ink-2">
        {wrapped
          ? t('sizeInner', { stored: size, inner: formatBytes(open.inner.length, locale) })
          : t('size', { stored: size })}
      </span>
      {stored === null && <Badge>{t('null')}</Badge>}
      {stored !== null && stored.length === 0 && <Badge>{t('empty')}</Badge>}
      {open.layers.map((packing, index) => (
        <Badge key={index} tone="accent">
          {t(`packings.${packing}`)}
        </Badge>
      ))}
      {open.bom && <Badge>{t('bom')}</Badge>}
      {endings !== 'lf' && <Badge>{t(`endings.${endings}`)}</Badge>}
      {open.text === null && <Badge title={t('notUtf8')}>{t('binary')}</Badge>}
    </div>
  );
}
