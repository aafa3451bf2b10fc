'use client';

import { useMemo, useState } from 'react';
import { useTranslations } from 'use-intl';
import { useDisplay } from '@/components/ui/display';
import { formatBytes } from '@/lib/base/format';
import { useToast } from '@/components/ui/toast';
import { unpackedBytesMax, type Packing } from '@/lib/data/values/decoded-value';
import { readOnlyCauseOf, innerOf, type Draft } from './draft';
import { formatText } from './format-text';
import { LazyHexValue, codeEditor } from './lazy-editors';
import { lineSeparatorOf } from './line-separator';
import { prettyPrintValue } from './pretty-print';
import { TextValue } from './text-value';
import type { ProtobufHint } from '@/lib/api/protobuf';
import type { ValueDraft } from './use-value-draft';

import { ValueToolbar } from './value-toolbar';
import type { NodeResponse } from '@/lib/api/znodes';

export interface ValueTabProps {
  readonly node: NodeResponse;
  readonly value: ValueDraft;
  /** Why the value is read-only. Null if it can be changed. */
  readonly readOnly: string | null;
  /** The user asked to edit. The editor takes the focus and calls `onEditing`. */
  readonly editing: boolean;
  readonly onEditing: () => void;
  readonly onLoadFull: () => void;
  /** Requests a masked value. Null if the user lacks the permission. */
  readonly onReveal: (() => void) | null;
  readonly loadingFull: boolean;
  readonly onSave: () => void;
}

export function ValueEditor(props: ValueTabProps) {
  const { draft } = props.value;
  return draft && <DraftEditor {...props} value={{ ...props.value, draft }} />;
}

interface DraftEditorProps extends ValueTabProps {
  readonly value: ValueDraft & { readonly draft: Draft };
}

function DraftEditor({ node, value, readOnly, editing, onEditing, onSave }: DraftEditorProps) {
  const t = useTranslations('node.value');
  const [wrapLines, setWrapLines] = useState(true);
  const [begunIn, setBegunIn] = useState<string | null>(null);
  const [focusing, setFocusing] = useState(false);
  const { draft } = value;
  const format = useFormat(value, draft);
  // A change to any of these means a different text, which needs a new editor.
  const textKey = `${draft.path}@${draft.czxid}${lineSeparatorOf(draft.baseText)}${String(draft.raw)}`;
  const begun = begunIn === textKey || editing || draft.started;
  const lockedBy = readOnlyCauseOf(draft);
  const isLocked = readOnly !== null || lockedBy !== null;
  const { reading, layout } = useLayout(value, draft, begun);
  const begin = (): void => {
    setBegunIn(textKey);
    setFocusing(true);
  };
  const shared = {
    text: draft.text,
    readOnly: isLocked,
    label: t('editor', { path: draft.path }),
    onSave,
    takeFocus: editing || focusing,
    onFocused: () => {
      if (editing) setBegunIn(textKey);
      setFocusing(false);
      onEditing();
    },
  };
  return (
    <div className="flex h-full min-h-0 flex-col">
      <ValueToolbar
        cluster={value.cluster}
        draft={draft}
        onShape={(shape) => void value.setShape(shape)}
        onRaw={value.setRaw}
        onForm={value.setForm}
        chosenForm={value.choice.form ?? null}
        onFile={readOnly === null ? value.setBytes : null}
        layout={layout}
        dirty={value.dirty}
        wrapLines={wrapLines}
        onWrapLines={setWrapLines}
        edit={
          readOnly === null
            ? {
                isLocked,
                format: () => void format(),
                setToNull: value.setToNull,
                begin: begun || isLocked || draft.shape === 'hex' ? null : begin,
                preload: () => codeEditor.request(),
              }
            : null
        }
      />
      {!draft.raw && value.choice.form === undefined && draft.open.form !== 'schema' && (
        <MismatchNote hint={draft.open.protobuf?.hint ?? null} />
      )}
      {draft.open.stuck !== null && <UnpackFailedNote packing={draft.open.stuck} />}
      {readOnly === null && <PackingNote draft={draft} lockedBy={lockedBy} />}
      {draft.toNull && (
        <p role="status" className="border-b border-line bg-warn-soft px-3 py-1 text-xs text-warn-text">
          {t('toNull')}
        </p>
      )}
      <div className="min-h-40 grow overflow-hidden">
        {draft.shape === 'hex' ? (
          <LazyHexValue
            key={`${draft.path}@${draft.czxid}${String(draft.raw)}`}
            {...shared}
            onText={value.setText}
          />
        ) : (
          <TextValue
            key={textKey}
            {...shared}
            begun={begun}
            reading={reading}
            onBegin={begin}
            shape={draft.shape}
            wrapLines={wrapLines}
            onChange={value.setText}
          />
        )}
      </div>
      <DraftErrorNote value={value} message={node.protobuf?.message ?? ''} />
    </div>
  );
}

/** Returns the pretty-printed text (until editing begins) and its toggle. */
function useLayout(value: ValueDraft, { shape, text }: Draft, begun: boolean) {
  const { choice, choose, dirty } = value;
  const canLayOut = !begun && !dirty;
  const laidOut = useMemo(() => (canLayOut ? prettyPrintValue(shape, text) : null), [canLayOut, shape, text]);
  const isOn = choice.asStored !== true;
  return {
    reading: isOn ? laidOut : null,
    layout: laidOut === null ? null : { isOn, toggle: () => choose({ asStored: isOn }) },
  };
}

function useFormat(value: ValueDraft, { shape, text }: Draft): () => Promise<void> {
  const t = useTranslations('node.value');
  const toast = useToast();
  return async () => {
    try {
      value.setText(await formatText(shape, text, lineSeparatorOf(text)));
    } catch (error) {
      const message = error instanceof Error ? error.message : '';
      toast({ tone: 'danger', title: t('formatFailed', { message }) });
    }
  };
}

/** Explains that saving packs the value again, or why the decoded value is read-only. */
function PackingNote({
  draft,
  lockedBy,
}: {
  readonly draft: Draft;
  readonly lockedBy: 'packing' | 'form' | null;
}) {
  const t = useTranslations('node.value');
  const { layers, form } = draft.open;
  const packings = layers.map((packing) => t(`packings.${packing}`)).join(' + ');
  if (lockedBy === null && layers.length === 0) return null;
  return (
    <p className="border-b border-line bg-accent-soft px-3 py-1 text-xs text-accent-text">
      {lockedBy === 'packing'
        ? t('fixedPacking', { packings })
        : lockedBy === 'form'
          ? t('fixedForm', { form: form === null ? '' : t(`forms.${form}`) })
          : t('packedNote', { packings })}
    </p>
  );
}

/** Explains why a value is not shown as the protobuf message that is assigned to its path. */
function MismatchNote({ hint }: { readonly hint: ProtobufHint | null }) {
  const t = useTranslations('protobuf');
  if (hint === null) return null;
  return (
    <p className="border-b border-line bg-warn-soft px-3 py-1 text-xs text-warn-text">
      {hint.fault ?? t('mismatch', { message: hint.message })}
    </p>
  );
}

function UnpackFailedNote({ packing }: { readonly packing: Packing }) {
  const t = useTranslations('node.value');
  const { locale } = useDisplay();
  const values = { packing: t(`packings.${packing}`), max: formatBytes(unpackedBytesMax, locale) };
  return (
    <p className="border-b border-line bg-warn-soft px-3 py-1 text-xs text-warn-text">{t('stuck', values)}</p>
  );
}

function DraftErrorNote({ value, message }: { readonly value: ValueDraft; readonly message: string }) {
  const t = useTranslations('node.value');
  const protobuf = useTranslations('protobuf');
  if (value.draft === null || !value.dirty) return null;
  const inner = innerOf(value.draft);
  if (!('fault' in inner)) return null;
  const { reason = null } = inner.fault;
  const at = String(inner.fault.at + 1);
  const { form } = value.draft.open;
  const name = form === null || form === 'schema' ? message : t(`forms.${form}`);
  return (
    <p role="alert" className="border-t border-line bg-danger-soft px-3 py-1 text-xs text-danger-text">
      {reason === null
        ? t(`faults.${inner.fault.kind}`, { at })
        : protobuf('invalid', { message: name, reason })}
    </p>
  );
}
