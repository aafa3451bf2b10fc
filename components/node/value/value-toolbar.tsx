'use client';

import { Check, Copy, PencilLine, WandSparkles } from 'lucide-react';
import { useMemo, type Ref } from 'react';
import { useTranslations } from 'use-intl';
import { Badge } from '@/components/ui/badge';
import { Button } from '@/components/ui/button';
import { useDisplay } from '@/components/ui/display';
import { useCopy } from '@/components/ui/values';
import { formatBytes } from '@/lib/base/format';
import { isEncoding } from '@/lib/data/values/decoded-value';
import { WriteButton } from '../write-button';
import { readOnlyCauseOf, storedTextOf, type Draft } from './draft';
import { EncodingBadge } from './encoding/encoding-badge';
import { canFormat } from './format-text';
import { codeEditor } from './lazy-editors';
import { lineEndings } from './line-separator';
import type { ShownValue } from './use-value-draft';
import { useFormat, ValueMenu } from './value-menu';
import { useFormName, ViewSwitch, type ValueView } from './view-items';

export interface ValueToolbarProps {
  readonly value: ShownValue;
  readonly readOnly: string | null;
  readonly view: ValueView;
  readonly editButton: Ref<HTMLButtonElement>;
  /** Null if editing has already begun. */
  readonly onBegin: (() => void) | null;
}

export function ValueToolbar({ value, readOnly, view, editButton, onBegin }: ValueToolbarProps) {
  const t = useTranslations('node.value');
  const format = useFormat();
  const { draft } = value;
  const { shape, text, layout } = draft;
  const mayEdit = readOnly === null;
  const isEditableText = mayEdit && readOnlyCauseOf(draft) === null && view === 'text';
  return (
    <div className="@container flex flex-wrap items-center gap-1 border-b border-line px-3 py-1.5">
      <ViewSwitch value={value} view={view} />
      {draft.replaces === true ? <EncodingBadge value={value} /> : <ValueFacts value={value} />}
      {/* The indented view is already formatted until it is edited. */}
      {isEditableText && canFormat(shape) && text !== layout?.shown && (
        <Button
          tone="quiet"
          icon={WandSparkles}
          title={t('formatHint')}
          onClick={() => format(shape, text, value.setText)}
        >
          <span className="@max-lg:sr-only">{t('format')}</span>
        </Button>
      )}
      <CopyValue key={`copy ${draft.path}`} draft={draft} />
      {(isEditableText || !mayEdit) && (
        // The button keeps its space while editing, so that its neighbours do not move.
        <WriteButton
          refused={readOnly}
          tone={value.dirty ? 'default' : 'primary'}
          ref={editButton}
          icon={PencilLine}
          className={onBegin === null && mayEdit ? 'invisible' : undefined}
          onClick={onBegin ?? undefined}
          onPointerEnter={codeEditor.preload}
          onFocus={codeEditor.preload}
        >
          {t('edit')}
        </WriteButton>
      )}
      <ValueMenu key={draft.path} value={value} mayEdit={mayEdit} />
    </div>
  );
}

function CopyValue({ draft }: { readonly draft: Draft }) {
  const t = useTranslations('node.value');
  const common = useTranslations('common');
  const [copied, copy] = useCopy();
  return (
    <>
      <Button tone="quiet" icon={copied ? Check : Copy} onClick={() => copy(storedTextOf(draft))}>
        <span className="@max-lg:sr-only">{t('copy')}</span>
      </Button>
      <span role="status" className="sr-only">
        {copied ? common('copied') : ''}
      </span>
    </>
  );
}

/** Says how the value is decoded and stored. */
function ValueFacts({ value }: { readonly value: ShownValue }) {
  const { draft } = value;
  const t = useTranslations('node.value');
  const { locale } = useDisplay();
  const { open, stored, shape } = draft;
  const nameOf = useFormName(open);
  const size = formatBytes(stored?.length ?? 0, locale);
  const endings = useMemo(() => lineEndings(open.text ?? ''), [open.text]);
  return (
    <div className="flex min-w-0 flex-1 @lg:pl-2 @max-lg:order-last @max-lg:basis-full flex-wrap items-center gap-x-1.5 gap-y-0.5 text-xs text-ink-2">
      {draft.raw && <Badge>{t('raw')}</Badge>}
      {shape !== 'text' && shape !== 'hex' && <span className="font-medium">{t(`shapes.${shape}`)}</span>}
      <span className="tnum">
        {open.layers.length > 0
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
      {open.form !== null && !isEncoding(open.form) && !open.isUndecoded && (
        <Badge tone="accent">{nameOf(open.form)}</Badge>
      )}
      <EncodingBadge value={value} />
      {open.bom && <Badge>{t('bom')}</Badge>}
      {endings !== 'lf' && <Badge>{t(`endings.${endings}`)}</Badge>}
    </div>
  );
}
