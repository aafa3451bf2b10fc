import { excerpts } from '@/lib/base/text-changes';
import { valuePreview } from '@/lib/data/formats/change-preview';
import { isEncoding } from '@/lib/data/values/decoded-value';
import { readValue } from '@/lib/data/values/read';
import type { UnpackZstd } from '@/lib/data/values/zstd';
import { checkSyntax, type LocatedProblem } from '../syntax/check';
import { intendedShape, syntaxFor } from '@/lib/data/formats/shape';
import type { Encoding } from '@/lib/base/encodings';
import { summarize, type SignedSummary } from './summary';

export interface StoredChange {
  readonly path: string;
  readonly encoding: Encoding;
  /** Null is a znode without data, and undefined is no znode. */
  readonly before: Uint8Array | null | undefined;
  readonly after: Uint8Array | null;
}

const unpackedBytesMax = 1_048_576;

const readBoth = ({ path, encoding, before, after }: StoredChange, zstd: UnpackZstd) =>
  Promise.all(
    [before, after].map(
      async (data) => data && readValue(data, { path, encoding, bytesMax: unpackedBytesMax, zstd }),
    ),
  );

type ReadValue = Awaited<ReturnType<typeof readBoth>>[number];

/** The text of a binary format is only a rendering. */
const textOf = (value: ReadValue): string | null =>
  value?.form && isEncoding(value.form) ? value.text : null;

/**
 * The old value decides the dialect.
 * Without one, JSON must be strict, and the new text decides between properties and `.env`.
 */
function syntaxOf(path: string, from: string | null, to: string): string {
  const shape = intendedShape(to, from);
  return syntaxFor(shape, from ?? (shape === 'json' ? '' : to), path);
}

/** The name of the format that the new value breaks, unless the old one did too. */
export async function brokenFormat(change: StoredChange, zstd: UnpackZstd): Promise<string | null> {
  const [from = null, to = null] = (await readBoth(change, zstd)).map(textOf);
  if (to === null) return null;
  const shape = intendedShape(to, from);
  const syntax = syntaxOf(change.path, from, to);
  if ((await checkSyntax(syntax, to)) === null) return null;
  const wasBroken =
    from !== null && intendedShape(from) === shape && (await checkSyntax(syntax, from)) !== null;
  return wasBroken ? null : shape === 'properties' ? shape : shape.toUpperCase();
}

/** Summarizes and checks a value that is written without the editor. */
export async function reviewStored(
  change: StoredChange,
  zstd: UnpackZstd,
): Promise<{ value: SignedSummary; problem: LocatedProblem | null }> {
  const { path, encoding, before, after } = change;
  const [old, now] = await readBoth(change, zstd);
  const from = old?.text ?? null;
  const to = now?.text ?? null;
  const isText = to !== null && textOf(now) !== null;
  const problem = isText ? await checkSyntax(syntaxOf(path, from, to), to) : null;
  if (from !== null && to !== null && from !== to) return { value: await summarize(from, to), problem };
  if (before === undefined && to !== null)
    return { value: { changes: [excerpts(undefined, to)], more: 0, isPartial: false }, problem };
  const { more = 0, moreInText = 0, ...first } = valuePreview(before, after, encoding);
  return { value: { changes: [first], more: more + moreInText, isPartial: more + moreInText > 0 }, problem };
}
