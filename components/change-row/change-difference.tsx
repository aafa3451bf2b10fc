'use client';

import { useMemo, type ComponentType } from 'react';
import { useTranslations } from 'use-intl';
import { AclChange } from '@/components/ui/acl-change';
import { CertaintyNote } from '@/components/ui/certainty-note';
import { OldNew } from '@/components/ui/change-row';
import type { ValueChangeProps } from '@/components/ui/value-change';
import type { ChangeResponse, NodeImage } from '@/lib/api/changes';
import type { Encoding } from '@/lib/base/encodings';
import { fromBase64 } from '@/lib/data/values/bytes';
import { valuePreview, type ValuePreview } from '@/lib/data/formats/change-preview';
import { ImagePair } from './image-pair';
import { previewBytes } from './preview';
import { limitsBetween, QuotaLimit } from './quota-limits';
import { isApplied, useGapText } from './use-change-words';

export interface ChangeDifferenceProps {
  readonly data: ChangeResponse;
  /** The encoding that is declared for the change's path. */
  readonly encoding: Encoding;
  readonly valueChange: ComponentType<ValueChangeProps>;
}

const noteClass = 'rounded-base bg-warn-soft px-3 py-2 text-warn-text';

/** Shows the state before and after a change, and what the history does not know about it. */
export function ChangeDifference({ data, encoding, valueChange }: ChangeDifferenceProps) {
  const t = useTranslations();
  const gapText = useGapText();
  const { change, before, after } = data;
  const field = useMemo(() => changedField(before, after, encoding), [before, after, encoding]);
  if (change.kind === 'gap') return <p className={noteClass}>{gapText(change)}</p>;
  const limits = change.kind === 'quota' && change.outcome === 'done' ? limitsBetween(before, after) : [];
  const merged = change.recorded?.thinned ?? 0;
  return (
    <>
      {limits.length === 0 && field?.field !== undefined && (
        <p className="flex items-center gap-4">
          <span className="shrink-0 text-ink-2">{t('journal.field')}</span>
          <OldNew {...field} />
        </p>
      )}
      {merged > 0 && <p className={noteClass}>{t('changes.detail.mergedWhy', { count: merged })}</p>}
      <CertaintyNote certainty={data.certainty} className="rounded-base" />
      {limits.length > 0 ? (
        limits.map((limit) => <QuotaLimit key={limit.field} {...limit} />)
      ) : (
        <Images data={data} encoding={encoding} valueChange={valueChange} />
      )}
    </>
  );
}

const fieldCharactersMax = 65_536;

/** Two long lines of JSON hide their difference, so it is also named. */
function changedField(
  before: NodeImage | null,
  after: NodeImage | null,
  encoding: Encoding,
): ValuePreview | null {
  const old = before?.data;
  const now = after?.data;
  if (!old || !now || Math.max(old.length, now.length) > fieldCharactersMax) return null;
  // The line diff names the fields itself.
  return linesOf(before, after) === null ? valuePreview(fromBase64(old), fromBase64(now), encoding) : null;
}

const needsEditor = (bytes: Uint8Array): boolean => bytes.length > previewBytes || bytes.includes(10);

/** Returns both values for the editor's view if either is long or has several lines. Other values are shown whole. */
function linesOf(before: NodeImage | null, after: NodeImage | null) {
  if (before === null || after === null || before.dataHash === after.dataHash) return null;
  if (before.data === null || after.data === null) return null;
  const bytes = { before: fromBase64(before.data), after: fromBase64(after.data) };
  return needsEditor(bytes.before) || needsEditor(bytes.after) ? bytes : null;
}

function Images({ data, encoding, valueChange: Value }: ChangeDifferenceProps) {
  const t = useTranslations('journal');
  const unknown = useTranslations('changes.detail.unknown');
  const { before, after, change } = data;
  const lines = useMemo(() => linesOf(before, after), [before, after]);
  const kind = change.itemKind ?? change.kind;
  const isAcl = kind === 'acl';
  // A missing image of a znode that must have existed is unknown, not absent.
  const hadZnode = isApplied(change) && ['set', 'acl', 'delete'].includes(kind);
  const hasZnode = isApplied(change) && ['set', 'acl', 'create'].includes(kind);
  if (before === null && after === null && !hadZnode && !hasZnode) return null;
  const isRecreated = change.code === 'RECREATED_DURING_WRITE';
  if (isAcl && before?.acl && after?.acl) return <AclChange before={before} after={after} />;
  return (
    <>
      {lines !== null && (
        <Value {...lines} encoding={encoding} beforeLabel={t('before')} afterLabel={t('after')} />
      )}
      <ImagePair
        before={before}
        after={after}
        encoding={encoding}
        withValue={lines === null && !isAcl}
        fallback={{
          before: isRecreated
            ? t('recreatedBefore')
            : hadZnode
              ? unknown(isAcl ? 'acl' : 'old')
              : t('noNode'),
          after: hasZnode
            ? unknown('value')
            : change.outcome === 'done' || isApplied(change)
              ? t('noNode')
              : t(`noChange.${change.outcome}`),
        }}
      />
    </>
  );
}
