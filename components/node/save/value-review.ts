import type { NodeResponse } from '@/lib/api/znodes';
import { driftOf, type Current, type Edit, type Merger } from '@/lib/data/editing/edit';
import { intendedShape, syntaxFor } from '@/lib/data/formats/shape';
import { fromBase64, sameBytes } from '@/lib/data/values/bytes';
import { decodingOf, isDraftError, storedOf, type Draft } from '../value/draft';
import type { Value } from './value-merger';

/** A draft and a znode, as the editing model takes them. */
export interface ValueReview {
  readonly edit: Edit<Value>;
  readonly current: Current<Value>;
  readonly merger: Merger<Value>;
}

const withoutOtherSide: Merger<Value> = { same: sameBytes, merge: ({ mine }) => mine };

function contentOf({ data, dataOmitted }: NodeResponse): Value | undefined {
  if (dataOmitted !== null) return undefined;
  return data === null ? null : fromBase64(data);
}

/** Returns null if the draft's text cannot be encoded. */
export async function reviewOf(draft: Draft, node: NodeResponse | null): Promise<ValueReview | null> {
  const mine = await storedOf(draft);
  if (isDraftError(mine)) return null;
  const edit = { base: { czxid: draft.czxid, version: draft.version, content: draft.stored }, draft: mine };
  // A replacement has no base value, so it cannot be merged, even with a value that has become readable.
  const content = node === null || draft.replaces === true ? undefined : contentOf(node);
  const current = node && { czxid: node.stat.czxid, version: node.stat.version, content };
  if (current?.content === undefined || driftOf(draft, current) === 'none')
    return { edit, current, merger: withoutOtherSide };
  // Most saves need no merge, and so none of its parsers.
  const { valueMerger } = await import('./value-merger');
  const values = { base: draft.stored, mine, theirs: current.content };
  return { edit, current, merger: await valueMerger(values, { ...decodingOf(draft), raw: false }) };
}

/** Returns what the syntax check needs of a draft. */
export const syntaxInputOf = ({ path, shape, toNull, text, baseText }: Draft) => ({
  path,
  shape: shape === 'text' && baseText === '' ? intendedShape(text) : syntaxFor(shape, baseText, path),
  text: toNull ? '' : text,
});
