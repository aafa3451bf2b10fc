import { excerpts } from '@/lib/base/text-changes';
import { valuePreview } from '@/lib/data/values/change-preview';
import { readValue } from '@/lib/data/values/read';
import { checkSyntax, type LocatedProblem } from '../syntax/check';
import { intendedShape } from '@/lib/data/text/shape';
import { summarize, type SignedSummary } from './summary';

export interface StoredChange {
  readonly path: string;
  /** Null is a znode without data, and undefined is no znode. */
  readonly before: Uint8Array | null | undefined;
  readonly after: Uint8Array | null;
}

const unpackedBytesMax = 1_048_576;

/** Summarizes and checks a value that is written without the editor. */
export async function reviewStored({
  path,
  before,
  after,
}: StoredChange): Promise<{ value: SignedSummary; problem: LocatedProblem | null }> {
  const [old, now] = await Promise.all(
    [before, after].map(async (data) => data && readValue(data, { path, bytesMax: unpackedBytesMax })),
  );
  const [from, to] = [old?.text ?? null, now?.text ?? null];
  // The text of a binary format is only a rendering.
  const isText = to !== null && now?.form?.startsWith('utf-') === true;
  const problem = isText ? await checkSyntax(intendedShape(to, from), to) : null;
  if (from !== null && to !== null && from !== to) return { value: await summarize(from, to), problem };
  if (before === undefined && to !== null)
    return { value: { changes: [excerpts(undefined, to)], more: 0, isPartial: false }, problem };
  const { more = 0, moreInText = 0, ...change } = valuePreview(before, after);
  return { value: { changes: [change], more: more + moreInText, isPartial: more + moreInText > 0 }, problem };
}
