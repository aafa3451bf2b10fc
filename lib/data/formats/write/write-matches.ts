import type { Edit } from '../edits';
import { DuplicateKey } from '../field';
import { slowCharsMax } from '../root';
import type { StoredText } from '../stored-text';
import { readAs } from '../structure';
import { escapingOf, optionalEscapesIn } from './escaping';
import { shortened, type Escapes, type Misread } from './misread';
import { partOf, type Insertion, type Part } from './parts';
import { asTyped, editOf, ScalarWriter, type WriteContext, type Written } from './scalar-writer';

/** Replaces the matches of a search or a rule. An application then reads each new text as it was typed, or the result says what it reads. Pure. */

export interface MatchOptions {
  readonly escapes?: Escapes;
  /** Whether a text that could also be `.env` gets Java's escapes. */
  readonly assumesJava?: boolean;
}

function once<Value>(make: () => Value): () => Value {
  let made: { value: Value } | undefined;
  return () => (made ??= { value: make() }).value;
}

function isValid({ format, source }: StoredText): boolean {
  if ((format !== 'yaml' && format !== 'xml') || source.length > slowCharsMax) return true;
  try {
    return readAs(format, source) !== null;
  } catch (error) {
    return error instanceof DuplicateKey;
  }
}

function contextOf(stored: StoredText, escapes: Escapes): WriteContext {
  const format = stored.format === 'keyValue' ? 'properties' : stored.format!;
  const escaping = escapingOf(format, stored.source);
  return {
    stored,
    escaping,
    escapes,
    withOptionalEscapes: once(() => ({ ...escaping, optional: optionalEscapesIn(format, stored.source) })),
    isValid: once(() => isValid(stored)),
  };
}

function writeScalar(
  context: WriteContext,
  parts: readonly Part[],
  isAlone: boolean,
  assumesJava: boolean,
): Written {
  const { stored, escaping } = context;
  const isUnknown = stored.format === 'keyValue';
  const staysAsTyped = isUnknown && !assumesJava && !parts.some(({ isDecoded }) => isDecoded);
  const own: WriteContext = staysAsTyped ? { ...context, escapes: 'never' } : context;
  const [{ scalar }] = parts as [Part];
  if (scalar === undefined)
    return { edits: parts.map((part) => editOf(stored.source, part, asTyped(own, part))), misread: null };
  const writer = new ScalarWriter(own, scalar, parts);
  const written = staysAsTyped
    ? { edits: writer.patch(({ text }) => text), misread: null }
    : writer.write(isAlone);
  if (!isUnknown || !isAlone || scalar.style !== 'plain' || parts.some(({ is }) => is === 'syntax'))
    return written;
  return writer.inBothFormats(written, escaping, { ...escaping, format: 'env' });
}

/** A question about the format comes first, and a reading that is probably intended comes last. */
const rankOf = (misread: Misread | null): number =>
  misread === null ? 0 : misread.dotenv === undefined ? (misread.isSpelled ? 1 : 2) : 3;

/** The matches are in order. Null if it is unclear which characters of a replacement are syntax. Reports one misreading. */
export function writeMatches(
  stored: StoredText,
  insertions: readonly Insertion[],
  { escapes = 'auto', assumesJava = false }: MatchOptions = {},
): Written | null {
  const parts = insertions.map((insertion) => partOf(stored, insertion, escapes));
  if (!parts.every((part) => part !== null)) return null;
  let misread: Misread | null = parts.find((part) => part.misread !== undefined)?.misread ?? null;
  if (stored.format === null)
    return {
      edits: parts.map((part) => editOf(stored.source, part, part.text)),
      misread: misread && shortened(misread),
    };
  const context = contextOf(stored, escapes);
  const edits: Edit[] = [];
  for (let first = 0, next = 1; first < parts.length; first = next, next += 1) {
    const { scalar } = parts[first]!;
    while (next < parts.length && parts[next]!.scalar === scalar) next += 1;
    const [start, end] = scalar?.outer ?? [0, 0];
    const isAlone = (parts[first - 1]?.match.end ?? 0) <= start && (parts[next]?.match.start ?? end) >= end;
    const written = writeScalar(context, parts.slice(first, next), isAlone, assumesJava);
    for (const edit of written.edits) edits.push(edit);
    if (rankOf(written.misread) > rankOf(misread)) misread = written.misread;
  }
  return { edits, misread: misread && shortened(misread) };
}
