import { isApiError } from '@/lib/api/errors';
import { setValuesMax } from '@/lib/api/limits';
import type { NodeResponse } from '@/lib/api/znodes';
import { checkSyntax, type LocatedProblem } from '@/lib/data/editing/syntax/check';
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
  readonly syntax: LocatedProblem | null;
}

export interface ExcludedValue {
  readonly key: DraftKey;
  readonly cause: 'deleted' | 'unreadable' | 'masked' | 'denied' | 'notEncodable' | 'tooMany';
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
): Promise<ReviewedValue | ExcludedValue['cause']> {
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
  // The review would show the value without a reveal, which the audit log records.
  if (node.masked || record.znode.masked) return 'masked';
  if (node.dataOmitted !== null) return 'unreadable';
  const session = new ValueSession(store, key);
  await session.follow(node, {}, record);
  const draft = session.get()!;
  const review = await reviewOf(draft, node);
  if (review === null) return 'notEncodable';
  // A parser that fails to load must not prevent saving.
  const syntax = await checkSyntax(draft.shape, draft.toNull ? '' : draft.text).catch(() => null);
  return { ...review, key, draft, stored: JSON.stringify(record), syntax };
}

export async function reviewValues(keys: readonly DraftKey[], source: ReviewSource): Promise<ValuesReview> {
  const results = await Promise.all(keys.slice(0, setValuesMax).map((key) => reviewOne(key, source)));
  return {
    values: results.filter((result) => typeof result !== 'string'),
    excluded: keys.flatMap((key, index) => {
      const cause = results[index] ?? 'tooMany';
      return typeof cause === 'string' ? [{ key, cause }] : [];
    }),
  };
}
