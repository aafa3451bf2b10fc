'use client';

import { Binary, CircleSlash2, Ellipsis, ListTree, PencilLine, WandSparkles, WrapText } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { Badge } from '@/components/ui/badge';
import { Button, IconButton } from '@/components/ui/button';
import { useDisplay } from '@/components/ui/display';
import { formatBytes } from '@/lib/base/format';
import { Menu, MenuItem } from '@/components/ui/menu';
import { Select } from '@/components/ui/select';
import { canFormat } from './format-text';
import { lineEndings } from './line-separator';
import type { ValueForm } from '@/lib/data/values/decoded-value';
import { FileButtons } from './file-buttons';
import { FormSelect } from './form-select';
import { shapes, type OpenValue, type Shape } from './open-value';
import type { Draft } from './draft';

export interface ValueToolbarProps {
  readonly cluster: string;
  readonly draft: Draft;
  readonly onShape: (shape: Shape) => void;
  readonly onRaw: (raw: boolean) => void;
  readonly onForm: (form: ValueForm | null) => void;
  readonly chosenForm: ValueForm | null;
  /** Null if the value cannot be replaced. */
  readonly onFile: ((bytes: Uint8Array) => Promise<void>) | null;
  /** The toggle for pretty-printing. Null if it would change nothing. */
  readonly layout: { readonly isOn: boolean; readonly toggle: () => void } | null;
  /** Switching between raw and decoded is disabled while there are unsaved edits. */
  readonly dirty: boolean;
  readonly wrapLines: boolean;
  readonly onWrapLines: (wrap: boolean) => void;
  /** Null if the value cannot be edited. */
  readonly edit: {
    /** The value can be replaced, but not edited in its decoded form. */
    readonly isLocked: boolean;
    readonly format: () => void;
    readonly setToNull: () => void;
    /** Null if editing has already begun or needs no explicit start. */
    readonly begin: (() => void) | null;
    /** Called on hover or focus of the Edit button, to preload the editor. */
    readonly preload: () => void;
  } | null;
}

export function ValueToolbar(props: ValueToolbarProps) {
  const { draft, onShape, onRaw, dirty, wrapLines, onWrapLines, edit, layout } = props;
  const t = useTranslations('node.value');
  const { open, shape, stored } = draft;
  const isRaw = draft.raw || (shape === 'hex' && open.shape !== 'hex');
  return (
    <div className="flex flex-wrap items-center gap-x-2 gap-y-1 border-b border-line px-3 py-1.5">
      <Select<Shape>
        label={t('shape')}
        value={shape}
        onChange={onShape}
        options={shapes.map((value) => ({
          value,
          label: t(`shapes.${value}`),
          detail: value === open.shape ? t('detected') : undefined,
          disabled: open.text === null && value !== 'hex' && value !== 'base64',
        }))}
        className="w-28"
      />
      {!draft.raw && stored !== null && stored.length > 0 && <FormSelect {...props} />}
      <ValueBadges draft={draft} />
      <div className="ml-auto flex items-center gap-1">
        {edit !== null && !edit.isLocked && shape !== 'hex' && (
          // The button keeps its space while editing, so that the text below does not move.
          <Button
            icon={PencilLine}
            className={edit.begin === null ? 'invisible mr-1' : 'mr-1'}
            onClick={edit.begin ?? undefined}
            onPointerEnter={edit.preload}
            onFocus={edit.preload}
          >
            {t('edit')}
          </Button>
        )}
        {edit !== null && !edit.isLocked && canFormat(shape) && (
          <IconButton icon={WandSparkles} label={t('format')} hint={t('formatHint')} onClick={edit.format} />
        )}
        {layout !== null && (
          <IconButton
            icon={ListTree}
            label={t('layout')}
            aria-pressed={layout.isOn}
            className={layout.isOn ? '!bg-hover !text-ink' : undefined}
            onClick={layout.toggle}
          />
        )}
        {shape !== 'hex' && (
          <IconButton
            icon={WrapText}
            label={t('wrap')}
            aria-pressed={wrapLines}
            className={wrapLines ? '!bg-hover !text-ink' : undefined}
            onClick={() => onWrapLines(!wrapLines)}
          />
        )}
        {(open.shape !== 'hex' || draft.raw || open.layers.length > 0) && (
          <IconButton
            icon={Binary}
            label={t(isRaw ? 'unraw' : 'raw')}
            hint={t(isRaw ? 'unraw' : 'rawHint')}
            className={isRaw ? '!bg-hover !text-ink' : undefined}
            disabled={dirty && (draft.raw || isDecoded(open))}
            onClick={() => toggleRaw(draft, onShape, onRaw)}
          />
        )}
        <FileButtons draft={draft} onFile={props.onFile} />
        {edit !== null && (
          <Menu align="end" trigger={<IconButton icon={Ellipsis} label={t('more')} />}>
            <MenuItem icon={CircleSlash2} disabled={draft.stored === null} onSelect={edit.setToNull}>
              {t('setNull')}
            </MenuItem>
          </Menu>
        )}
      </div>
    </div>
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
  const endings = open.text === null ? 'lf' : lineEndings(open.text);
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
