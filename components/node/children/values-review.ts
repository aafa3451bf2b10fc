import type { ValueSummary } from '@/lib/api/advice';
import { isApiError } from '@/lib/api/errors';
import { setValuesMax } from '@/lib/api/limits';
import type { NodeResponse } from '@/lib/api/znodes';
import { encodingName } from '@/lib/base/encodings';
import { driftOf } from '@/lib/data/editing/edit';
import { summarize } from '@/lib/data/editing/review/summary';
import { decodeText } from '@/lib/data/values/bytes';
import type { DraftKey, DraftStore } from '@/lib/queries/draft-store';
import { reviewOf, type ValueReview } from '../save/value-review';
import type { Draft } from '../value/draft';
import { isValueRecord } from '../value/value-record';
import { ValueSession } from '../value/value-session';

/** Prepares the drafts of several values for one review, with the steps of a single save. */

export interface ReviewedValue extends ValueReview {
  readonly key: DraftKey;
  readonly draft: Draft;
  /** The stored draft as JSON, to notice later typing in another tab. */
  readonly stored: string;
  /** Null if it needs a merge or a diff. */
  readonly summary: ValueSummary | null;
}

export interface ExcludedValue {
  readonly key: DraftKey;
  readonly cause: 'deleted' | 'unreadable' | 'masked' | 'denied' | 'notEncodable' | 'tooMany';
  /** Set if the text cannot be encoded because of this character. */
  readonly lacked?: { readonly encoding: string; readonly character: string };
}

export interface ValuesReview {
  readonly values: readonly ReviewedValue[];
  /** These cannot be part of the transaction. Their drafts are kept. */
  readonly excluded: readonly ExcludedValue[];
}

export interface ReviewSource {
  readonly store: DraftStore;
  readonly read: (path: string) => Promise<NodeResponse>;
  readonly mayEdit: (path: string) => boolean;
}

async function reviewOne(
  key: DraftKey,
  { store, read, mayEdit }: ReviewSource,
): Promise<ReviewedValue | ExcludedValue | ExcludedValue['cause']> {
  if (!mayEdit(key.path)) return 'denied';
  let node: NodeResponse;
  try {
    node = await read(key.path);
  } catch (error) {
    if (isApiError(error, 'NO_NODE')) return 'deleted';
    if (isApiError(error, 'NO_AUTH') || isApiError(error, 'FORBIDDEN')) return 'unreadable';
    throw error;
  }
  const record = store.read(key);
  if (!isValueRecord(record)) return 'notEncodable';
  // Revealing a masked value is audited, and showing it in this review would bypass that.
  if (node.masked || record.znode.masked) return 'masked';
  if (node.dataOmitted !== null) return 'unreadable';
  const session = new ValueSession(store, key);
  await session.follow(node, {}, record);
  const draft = session.get()!;
  const review = await reviewOf(draft, node);
  if (review === null) {
    const { encoding, lacked } = draft.open.codec;
    const character = draft.open.form === encoding ? lacked(draft.text) : null;
    if (character === null) return 'notEncodable';
    return { key, cause: 'notEncodable', lacked: { encoding: encodingName(encoding), character } };
  }
  const [before, after] = [draft.stored, review.edit.draft].map((value) => value && decodeText(value));
  const { form, declared, layers } = draft.open;
  // Any other value has its own section, which names its encoding.
  const isPlain =
    form === 'utf-8' && declared === 'utf-8' && layers.length === 0 && driftOf(draft, node.stat) === 'none';
  const summary = isPlain && before && after && before !== after ? await summarize(before, after) : null;
  return {
    ...review,
    key,
    draft,
    stored: JSON.stringify(record),
    summary: summary?.isPartial === false ? summary : null,
  };
}

export async function reviewValues(keys: readonly DraftKey[], source: ReviewSource): Promise<ValuesReview> {
  const results = await Promise.all(keys.slice(0, setValuesMax).map((key) => reviewOne(key, source)));
  return {
    values: results.filter(
      (result): result is ReviewedValue => typeof result !== 'string' && 'draft' in result,
    ),
    excluded: keys.flatMap((key, index) => {
      const result = results[index] ?? 'tooMany';
      return typeof result === 'string' ? [{ key, cause: result }] : 'cause' in result ? [result] : [];
    }),
  };
}
