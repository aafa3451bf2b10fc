'use client';

import { useMemo } from 'react';
import { useTranslations } from 'use-intl';
import { useDisplay } from '@/components/ui/display';
import type { ProtobufHint } from '@/lib/api/protobuf';
import { encodingName } from '@/lib/base/encodings';
import { formatBytes } from '@/lib/base/format';
import { isEncoding, unpackedBytesMax, type Packing } from '@/lib/data/values/decoded-value';
import { innerOf, readOnlyCauseOf, type Draft } from './draft';
import type { OpenValue } from './open-value';
import type { ValueDraft } from './use-value-draft';
import { useFormName } from './view-items';

/** The notes above the editor: how the value was decoded, and how it is saved. */
export function ValueNotes({ draft, mayEdit }: { readonly draft: Draft; readonly mayEdit: boolean }) {
  const t = useTranslations('node.value');
  const { form, protobuf, stuck } = draft.open;
  return (
    <>
      {!draft.raw && draft.chosenForm === null && form !== 'schema' && (
        <MismatchNote hint={protobuf?.hint ?? null} />
      )}
      {stuck !== null && <UnpackFailedNote packing={stuck} />}
      {mayEdit && <PackingNote draft={draft} lockedBy={readOnlyCauseOf(draft)} />}
      {draft.replaces === true && (
        <p className="border-b border-line bg-warn-soft px-3 py-1 text-xs text-warn-text">{t('replaces')}</p>
      )}
      {draft.toNull && (
        <p role="status" className="border-b border-line bg-warn-soft px-3 py-1 text-xs text-warn-text">
          {t('toNull')}
        </p>
      )}
    </>
  );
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
  const { layers } = draft.open;
  const packings = layers.map((packing) => t(`packings.${packing}`)).join(' + ');
  if (lockedBy === null && layers.length === 0) return null;
  return (
    <p className="border-b border-line bg-accent-soft px-3 py-1 text-xs text-accent-text">
      {lockedBy === 'packing' ? (
        t('fixedPacking', { packings })
      ) : lockedBy === 'form' ? (
        <FormLock open={draft.open} />
      ) : (
        t('packedNote', { packings })
      )}
    </p>
  );
}

function FormLock({ open }: { readonly open: OpenValue }) {
  const t = useTranslations('node');
  const nameOf = useFormName(open);
  const { form, text, codec, isUndecoded } = open;
  const encoding = encodingName(codec.encoding);
  const character = useMemo(
    () => (form === codec.encoding ? codec.lacked(text ?? '') : null),
    [form, text, codec],
  );
  if (isUndecoded) return t('encoding.fixedUndecoded');
  if (character !== null) return t('encoding.fixedLacked', { encoding, character });
  return t('value.fixedForm', { form: form === null ? '' : nameOf(form) });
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

export function DraftErrorNote({ value, message }: { readonly value: ValueDraft; readonly message: string }) {
  const t = useTranslations('node.value');
  const protobuf = useTranslations('protobuf');
  const encodings = useTranslations('node.encoding');
  if (value.draft === null || !value.dirty) return null;
  // UTF-8 can hold any text, which saves encoding it on each keystroke.
  if (value.draft.open.form === 'utf-8' && value.draft.shape !== 'base64') return null;
  const inner = innerOf(value.draft);
  if (!('fault' in inner)) return null;
  const { reason = null, lacked = null } = inner.fault;
  const at = String(inner.fault.at + 1);
  const { form, codec } = value.draft.open;
  const name =
    form === 'schema'
      ? message
      : form === null || isEncoding(form)
        ? encodingName(codec.encoding)
        : t(`forms.${form}`);
  return (
    <p role="alert" className="border-t border-line bg-danger-soft px-3 py-1 text-xs text-danger-text">
      {lacked !== null
        ? encodings('lacked', { encoding: name, character: lacked })
        : reason === null
          ? t(`faults.${inner.fault.kind}`, { at })
          : protobuf('invalid', { message: name, reason })}
    </p>
  );
}
