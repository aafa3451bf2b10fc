'use client';

import { useContext, useEffect, useState } from 'react';
import { useTranslations } from 'use-intl';
import { ChangedFields } from '@/components/review/changed-fields';
import { Detail, ShowsDetails } from '@/components/ui/detail';
import { useDisplay } from '@/components/ui/display';
import type { ValueChangeProps } from '@/components/ui/value-change';
import type { ValueSummary } from '@/lib/api/advice';
import { nullAfterReport, runWithLoadRetry } from '@/lib/base/failed-loads';
import { formatBytes, formatNumber } from '@/lib/base/format';
import { LazyDiffView } from '../value/lazy-editors';
import { differingSpan, hexText, noBytes, sameBytes } from '@/lib/data/values/bytes';
import { openValue, type OpenValueOptions, type OpenValue, type Shape } from '../value/open-value';
import { EncodingLine } from './encoding-line';

const autoDetect: OpenValueOptions = {};
const spanShownBytes = 128;

export interface ChangeViewProps extends ValueChangeProps {
  /** Null derives the shape from the values. */
  readonly shape: Shape | null;
  /** How to decode both values. By default the format is detected. */
  readonly how?: OpenValueOptions;
}

/** Shows the changed fields and a diff if both values are text, otherwise the range of bytes that differs. */
export function ChangeView({
  before,
  after,
  beforeLabel,
  afterLabel,
  shape: asked,
  how = autoDetect,
  encoding = how.encoding,
  beforeEncoding = encoding,
}: ChangeViewProps) {
  const t = useTranslations('node.save');
  const { locale } = useDisplay();
  const isDetailed = useContext(ShowsDetails);
  const [review, setReview] = useState<Review | null>(null);
  useEffect(() => {
    let stale = false;
    const cancel = runWithLoadRetry(() =>
      Promise.all([
        openValue(before ?? noBytes, { ...how, encoding: beforeEncoding }),
        openValue(after ?? noBytes, { ...how, encoding }),
      ])
        .then(([old, now]) => reviewOf({ before: old, after: now }, asked))
        .then((found) => stale || setReview(found)),
    );
    return () => {
      cancel();
      stale = true;
    };
  }, [before, after, asked, how, encoding, beforeEncoding]);
  if (review === null) return null;
  const size = (bytes: Uint8Array): string => formatBytes(bytes.length, locale);
  const sizes =
    before !== null && after !== null
      ? t('bytes', { before: size(before), after: size(after) })
      : t(before === null ? 'bytesNew' : 'bytesRemoved', { size: size(before ?? after ?? noBytes) });
  // A value that is only added or only removed has nothing to be compared with.
  const only = (before === null) === (after === null) ? null : before === null ? 'after' : 'before';
  const { shape, texts, fields } = review;
  // The list of changes is shown if it names fields. A list of changed lines is shown only if it can replace the diff.
  const hasLines =
    fields !== null &&
    only === null &&
    (fields.changes[0]?.field !== undefined || !(fields.isPartial || isDetailed));
  return (
    <div className="flex flex-col gap-2">
      {hasLines && <ChangedFields {...fields} />}
      <EncodingLine before={before && review.opened.before} after={after && review.opened.after} />
      <Detail unless={!hasLines || fields.isPartial}>
        <p data-wide className="tnum text-sm text-ink-2">
          {sameBytes(before, after) ? t('same') : sizes}
        </p>
        {texts !== null ? (
          <LazyDiffView
            {...texts}
            beforeLabel={beforeLabel}
            afterLabel={afterLabel}
            shape={shape}
            only={only}
          />
        ) : only !== null ? (
          <BytesBox
            label={only === 'before' ? beforeLabel : afterLabel}
            hex={hexText((before ?? after ?? noBytes).subarray(0, spanShownBytes))}
          />
        ) : (
          <ByteChange
            before={before ?? noBytes}
            after={after ?? noBytes}
            beforeLabel={beforeLabel}
            afterLabel={afterLabel}
          />
        )}
        {/* Totals for the whole value, so that a truncated view cannot hide how much changes. */}
        {texts === null && before !== null && after !== null && !sameBytes(before, after) && (
          <p className="tnum text-xs text-ink-3">
            {t(
              'span',
              spanCounts(before, after, (value) => formatNumber(value, locale)),
            )}
          </p>
        )}
      </Detail>
    </div>
  );
}

interface Review {
  readonly opened: { before: OpenValue; after: OpenValue };
  readonly shape: Shape;
  readonly texts: { before: string; after: string } | null;
  readonly fields: ValueSummary | null;
}

async function reviewOf(opened: Review['opened'], asked: Shape | null): Promise<Review> {
  const shape = asked ?? shapeOf(opened);
  const texts = textsOf(opened, shape);
  if (texts === null || texts.before === texts.after) return { opened, shape, texts, fields: null };
  const fields = await import('@/lib/data/editing/review/summary')
    .then(({ summarize }) => summarize(texts.before, texts.after, shape))
    // The diff is complete without the list.
    .catch(nullAfterReport);
  return { opened, shape, texts, fields };
}

/** Returns hex if either value is not text. */
function shapeOf({ before, after }: { before: OpenValue; after: OpenValue }): Shape {
  if (before.shape === 'hex' || after.shape === 'hex') return 'hex';
  return after.inner.length > 0 ? after.shape : before.shape;
}

function textsOf(
  opened: { before: OpenValue; after: OpenValue },
  shape: Shape,
): { before: string; after: string } | null {
  const { before, after } = opened;
  if (shape === 'hex' || shape === 'base64' || before.text === null || after.text === null) return null;
  // A text diff is meaningless if the values have different layers, such as one compressed and one not.
  if (before.layers.join() !== after.layers.join() && before.inner.length > 0 && after.inner.length > 0)
    return null;
  return { before: before.text, after: after.text };
}

function spanCounts(before: Uint8Array, after: Uint8Array, number: (value: number) => string) {
  const { prefix, suffix } = differingSpan(before, after);
  return {
    from: number(prefix),
    removed: number(before.length - prefix - suffix),
    added: number(after.length - prefix - suffix),
  };
}

function ByteChange(props: {
  before: Uint8Array;
  after: Uint8Array;
  beforeLabel: string;
  afterLabel: string;
}) {
  const { prefix, suffix } = differingSpan(props.before, props.after);
  // Starts at the 16-byte row with the first difference, so that both columns are aligned.
  const from = prefix - (prefix % 16);
  const part = (bytes: Uint8Array): string =>
    hexText(bytes.subarray(from, Math.min(bytes.length - suffix + 16, from + spanShownBytes)));
  return (
    <div className="grid gap-2 sm:grid-cols-2">
      <BytesBox label={props.beforeLabel} hex={part(props.before)} />
      <BytesBox label={props.afterLabel} hex={part(props.after)} />
    </div>
  );
}

function BytesBox({ label, hex }: { readonly label: string; readonly hex: string }) {
  return (
    <div className="min-w-0">
      <p className="mb-1 text-xs font-medium text-ink-2">{label}</p>
      <pre className="min-h-7 overflow-x-auto rounded-base bg-sunken p-2 text-xs" tabIndex={0}>
        {hex}
      </pre>
    </div>
  );
}
