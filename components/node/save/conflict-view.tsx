'use client';

import { useEffect, useState, type RefObject } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { Tooltip } from '@/components/ui/tooltip';
import type { ConflictDetails } from '@/lib/api/znodes';
import { fromBase64, hexText, noBytes } from '@/lib/data/values/bytes';
import type { Draft } from '../value/draft';
import { LazyCompareEditor } from '../value/lazy-editors';
import { openValue, type Shape } from '../value/open-value';

export interface ConflictViewProps {
  readonly draft: Draft;
  readonly mine: Uint8Array | null;
  readonly details: ConflictDetails;
}

/** Shows base, theirs and yours side by side (stacked on a phone), with each side's changes highlighted. */
export function ConflictView({ draft, mine, details }: ConflictViewProps) {
  const t = useTranslations('node.conflict');
  const version = String(details.stat?.version ?? draft.version);
  const [theirs] = useState(() => (details.data === null ? null : fromBase64(details.data)));
  const base = useReadable(draft.stored, draft);
  const theirText = useReadable(theirs, draft);
  const mineText = useReadable(mine, draft);
  const unreadable = details.data === null && (details.stat?.dataLength ?? 0) > 0;
  return (
    <div className="grid gap-3 lg:grid-cols-3">
      <Side
        label={t('base', { version: String(draft.version) })}
        text={base}
        base={null}
        isNull={draft.stored === null}
        shape={draft.shape}
      />
      {details.stat === null || unreadable ? (
        <section>
          <h3 className="mb-1 text-xs font-medium text-ink-2">{t('theirs', { version })}</h3>
          <p className="rounded-base bg-sunken p-3 text-sm text-ink-2">
            {details.stat === null ? t('deleted') : t('unreadable')}
          </p>
        </section>
      ) : (
        <Side
          label={t('theirs', { version })}
          text={theirText}
          base={base}
          isNull={theirs === null}
          shape={draft.shape}
        />
      )}
      <Side label={t('yours')} text={mineText} base={base} isNull={mine === null} shape={draft.shape} />
    </div>
  );
}

/** Decodes bytes like the draft does: to text if possible, otherwise to hex. Returns null while decoding. */
function useReadable(bytes: Uint8Array | null, { path, raw, shape, open: shown }: Draft): string | null {
  const { form, protobuf } = shown;
  const [text, setText] = useState<string | null>(null);
  useEffect(() => {
    let stale = false;
    void openValue(bytes ?? noBytes, { path, raw, form, protobuf }).then((open) => {
      const asText = shape === 'hex' || shape === 'base64' ? null : open.text;
      if (!stale) setText(asText ?? hexText(open.inner));
    });
    return () => {
      stale = true;
    };
  }, [bytes, shape, path, raw, form, protobuf]);
  return text;
}

interface SideProps {
  readonly label: string;
  readonly text: string | null;
  readonly base: string | null;
  readonly isNull: boolean;
  readonly shape: Shape;
}

function Side({ label, text, base, isNull, shape }: SideProps) {
  const t = useTranslations('node.value');
  return (
    <section className="min-w-0">
      <h3 className="mb-1 text-xs font-medium text-ink-2">{label}</h3>
      <div className="h-40 md:h-[36vh] overflow-hidden rounded-base border border-line">
        {isNull ? (
          <p className="p-3 text-sm text-ink-3">{t('null')}</p>
        ) : (
          text !== null && <LazyCompareEditor text={text} base={base} shape={shape} label={label} />
        )}
      </div>
    </section>
  );
}

export interface ConflictChoicesProps {
  readonly details: ConflictDetails;
  readonly primary: RefObject<HTMLButtonElement | null>;
  readonly needsReason: boolean;
  /** Overwriting only requests approval. */
  readonly isRequest: boolean;
  readonly onKeep: () => void;
  readonly onOverwrite: () => void;
  readonly onDiscard: () => void;
}

/** Offers to discard, overwrite or keep editing. If the znode was deleted, only discarding is left. */
export function ConflictChoices(props: ConflictChoicesProps) {
  const { details, primary, needsReason, onKeep, onOverwrite, onDiscard } = props;
  const t = useTranslations('node.conflict');
  const { stat } = details;
  return (
    <>
      <Button onClick={onDiscard}>{t('discard')}</Button>
      {stat !== null && (
        <>
          <Tooltip content={t('overwriteHint', { version: String(stat.version) })}>
            <Button className="!text-danger-text" disabled={needsReason} onClick={onOverwrite}>
              {t(props.isRequest ? 'requestOverwrite' : 'overwrite')}
            </Button>
          </Tooltip>
          <Tooltip content={t('keepHint')}>
            <Button ref={primary} tone="primary" onClick={onKeep}>
              {t('keep')}
            </Button>
          </Tooltip>
        </>
      )}
    </>
  );
}
