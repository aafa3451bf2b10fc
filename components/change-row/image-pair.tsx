'use client';

import { useMemo, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { wordMarks } from '@/components/ui/marked-words';
import { Bytes } from '@/components/ui/values';
import { permissionLetters } from '@/lib/api/acl-rules';
import type { NodeImage } from '@/lib/api/changes';
import { encodingName, type Encoding } from '@/lib/base/encodings';
import { textDiff } from '@/lib/base/text-diff';
import { previewOf, type Preview } from './preview';
import { hasSameValue } from './same-value';

export interface ImagePairProps {
  readonly before: NodeImage | null;
  readonly after: NodeImage | null;
  readonly encoding: Encoding;
  /** The placeholder text for a missing side. */
  readonly fallback: { readonly before: string; readonly after: string };
  /** False if the values are shown elsewhere. */
  readonly withValue?: boolean;
}

/** Shows the value and ACL before and after a change, side by side if there is room. */
export function ImagePair({ before, after, encoding, fallback, withValue = true }: ImagePairProps) {
  const shared = { encoding, withValue };
  return (
    <div className="grid gap-3 md:grid-cols-2">
      <Side side="before" image={before} other={after} fallback={fallback.before} {...shared} />
      <Side side="after" image={after} other={before} fallback={fallback.after} {...shared} />
    </div>
  );
}

interface SideProps {
  readonly side: 'before' | 'after';
  readonly image: NodeImage | null;
  readonly other: NodeImage | null;
  readonly encoding: Encoding;
  readonly fallback: string;
  readonly withValue: boolean;
}

function Side({ side, image, other, encoding, fallback, withValue }: SideProps) {
  const t = useTranslations('journal');
  const isNamed =
    withValue &&
    encoding !== 'utf-8' &&
    Boolean(image?.data) &&
    previewOf(image!.data!, encoding).kind === 'text';
  const sameValue = image !== null && other !== null && hasSameValue(image, other);
  return (
    <section className="min-w-0">
      <h3 className="mb-1 text-xs font-medium text-ink-2">{t(side)}</h3>
      {image === null ? (
        <p className="rounded-base border border-line p-3 text-ink-3">{fallback}</p>
      ) : (
        <div className="overflow-hidden rounded-base border border-line">
          <p className="flex flex-wrap gap-x-3 border-b border-line bg-sunken px-2 py-1 text-xs text-ink-2">
            <Bytes value={image.dataLength} />
            {image.version !== null && <span>{t('version', { version: String(image.version) })}</span>}
            {isNamed && <span>{encodingName(encoding)}</span>}
            {sameValue && <span>{t('sameValue')}</span>}
          </p>
          {withValue && <Value side={side} image={image} other={other} encoding={encoding} />}
          <AclLines image={image} />
        </div>
      )}
    </section>
  );
}

/** Marks the words that the other side lacks, if both are whole texts. */
function markedText(side: SideProps['side'], own: Preview, other: Preview | null): ReactNode {
  if (other === null || [own, other].some(({ kind, more }) => kind === 'hex' || more > 0)) return own.text;
  const ranges =
    side === 'before'
      ? textDiff(own.text, other.text).map(([from, to]) => [from, to] as const)
      : textDiff(other.text, own.text).map(([, , from, to]) => [from, to] as const);
  const marked = ranges.flatMap(([from, to], index) => [
    own.text.slice(ranges[index - 1]?.[1] ?? 0, from),
    from < to && (
      <mark key={index} className={wordMarks[side]}>
        {own.text.slice(from, to)}
      </mark>
    ),
  ]);
  return [...marked, own.text.slice(ranges.at(-1)?.[1] ?? 0)];
}

function Value({
  side,
  image,
  other,
  encoding,
}: Pick<SideProps, 'side' | 'other' | 'encoding'> & { readonly image: NodeImage }) {
  const t = useTranslations('journal');
  const preview = useMemo(
    () => (image.data === null ? null : previewOf(image.data, encoding)),
    [image.data, encoding],
  );
  const otherData = other?.data ?? null;
  const text = useMemo(
    () => preview && markedText(side, preview, otherData === null ? null : previewOf(otherData, encoding)),
    [side, preview, otherData, encoding],
  );
  if (preview === null) {
    const note = image.dataOmitted === null ? t('nullValue') : t(`omitted.${image.dataOmitted}`);
    return (
      <p className="px-2 py-1.5 text-ink-3">
        {note}
        {image.dataHash !== null && (
          <span className="block font-mono text-xs break-all">SHA-256 {image.dataHash}</span>
        )}
      </p>
    );
  }
  return (
    <pre
      tabIndex={0}
      aria-label={t('value')}
      className="max-h-56 overflow-auto px-2 py-1.5 text-xs wrap-anywhere whitespace-pre-wrap"
    >
      {text}
      {preview.more > 0 && <span className="text-ink-3"> {t('moreBytes', { count: preview.more })}</span>}
    </pre>
  );
}

function AclLines({ image }: { readonly image: NodeImage }) {
  const t = useTranslations('journal');
  if (image.acl === null) return null;
  return (
    <ul aria-label={t('acl')} className="border-t border-line px-2 py-1 font-mono text-xs">
      {image.acl.map((entry) => (
        <li key={`${entry.scheme}:${entry.id}`} className="break-all">
          {permissionLetters(entry.permissions)} {entry.scheme}:{entry.id}
        </li>
      ))}
    </ul>
  );
}
