import { applyEdits, type Edit } from '../edits';
import { isWindowsPath } from '../escapes';
import { lineEndOf } from '../field';
import type { Scalar } from '../scalars';
import type { StoredText } from '../stored-text';
import { isPlainText, keepsType, plainTypeOf } from '../yaml-plain';
import { escapeIn, withHarmlessEscapes, type Escaping } from './escaping';
import type { Escapes, Misread } from './misread';
import type { Part } from './parts';
import { readBack, shownReading, type Reading } from './read-back';
import { spellingsOf } from './spellings';

/** Writes the replacements within one key or value, and reads the result back. Pure. */

export interface WriteContext {
  readonly stored: StoredText;
  readonly escaping: Escaping;
  /** With the optional escapes, for a match that was found by decoding some. */
  readonly withOptionalEscapes: () => Escaping;
  readonly escapes: Escapes;
  /** False for a text that only looks like its format. It gets no quotes. */
  readonly isValid: () => boolean;
}

export interface Written {
  readonly edits: readonly Edit[];
  readonly misread: Misread | null;
}

type Spell = (part: Part) => string;

const isWord = ({ text }: Part): boolean => /^\w[\w./@-]*$/.test(text);
/** Texts that a number or a boolean prints again, unlike `1.10` and `007`. */
const printsAgain = /^(?:0|-?[1-9]\d*|-?(?:0|[1-9]\d*)\.\d*[1-9]|true|false|null)$/;

/** Writes a part that is no text, with at most the escapes that change nothing. */
export function asTyped(context: WriteContext, part: Part): string {
  if (context.escapes === 'never') return part.text;
  const escaping = escapingFor(context, part);
  const { optional } = /["\\\r\n]/.test(part.text) ? context.escaping : escaping;
  return withHarmlessEscapes({ ...escaping, optional }, part.scalar?.style, part.text);
}

function escapingFor(
  { stored, escaping, withOptionalEscapes }: WriteContext,
  { match, isDecoded, scalar }: Part,
): Escaping {
  const hasLetters = match.view
    .escapesIn(match)
    .some(({ start, text }) => text > '\u00a0' && stored.source[start] === '\\');
  const escapesLetters = hasLetters || (escaping.escapesLetters && scalar?.style !== 'comment');
  return { ...(isDecoded ? withOptionalEscapes() : escaping), escapesLetters };
}

export const editOf = (source: string, { match, start, end }: Part, text: string): Edit => ({
  span: [match.start, match.end],
  text: source.slice(match.start, start) + text + source.slice(end, match.end),
});

export class ScalarWriter {
  private readonly old: string;

  constructor(
    private readonly context: WriteContext,
    private readonly scalar: Scalar,
    private readonly parts: readonly Part[],
  ) {
    this.old = context.stored.source.slice(...scalar.outer);
  }

  /** `isAlone` is false if another match reaches into the scalar, so that it cannot be read back. */
  write(isAlone: boolean): Written {
    const { context, scalar, parts } = this;
    const { format } = context.escaping;
    const isPath = format === 'properties' && scalar.style === 'plain' && isWindowsPath(this.old);
    const spell: Spell = (part) => {
      if (isPath && !part.isDecoded) return part.text;
      return part.is === 'text' ? this.asText(part) : asTyped(context, part);
    };
    const needsNoCheck = parts.every(isWord) && !isPath && !(format === 'yaml' && scalar.style === 'plain');
    if (!isAlone || needsNoCheck || scalar.style === 'comment' || parts.some(({ is }) => is === 'syntax'))
      return { edits: this.patch(spell), misread: null };
    const wanted = this.wantedText(context.escaping);
    if (wanted === null || isPath || parts.some(({ is }) => is !== 'text')) return this.patched(spell);
    const source = this.spellings(spell, wanted).find((one) => this.isExact(one, wanted));
    const verbatim: Spell = (part) => (part.isDecoded ? spell(part) : part.text);
    if (source === undefined || (source !== this.sourceWith(verbatim) && !context.isValid()))
      return this.patched(source === undefined ? spell : verbatim);
    const edits =
      source === this.sourceWith(spell) ? this.patch(spell) : [{ span: scalar.outer, text: source }];
    return { edits, misread: this.misreadOf(source) };
  }

  /** For a text that could be properties or `.env`: reports the result unless both read it as it was typed. */
  inBothFormats({ edits }: Written, java: Escaping, env: Escaping): Written {
    const [start] = this.scalar.outer;
    const isInside = edits.every(({ span }) => span[0] >= start && span[1] <= this.scalar.outer[1]);
    const source = isInside
      ? applyEdits(
          this.old,
          edits.map(({ span, text }) => ({ span: [span[0] - start, span[1] - start], text })),
        )
      : this.sourceWith((part) => asTyped(this.context, part));
    const [reads, dotenv] = [java, env].map(
      (escaping) => readBack(escaping, this.scalar, source)?.text ?? null,
    );
    const forJava = this.wantedText(java);
    const forEnv = this.wantedText(env);
    const isRight = (forJava === null || reads === forJava) && (forEnv === null || dotenv === forEnv);
    const typed = forEnv ?? forJava ?? '';
    return { edits, misread: isRight ? null : { typed, reads: reads!, type: 'text', dotenv } };
  }

  patch(spell: Spell): Edit[] {
    return this.parts.map((part) => editOf(this.context.stored.source, part, spell(part)));
  }

  private patched(spell: Spell): Written {
    return { edits: this.patch(spell), misread: this.misreadOf(this.sourceWith(spell)) };
  }

  private asText(part: Part): string {
    const { style, start, end } = this.scalar;
    const text = escapeIn(escapingFor(this.context, part), style, part.text);
    if (this.context.escaping.format !== 'yaml' || !text.includes('\n') || !/literal|folded/.test(style))
      return text;
    const indent = /^ *(?=\S)/m.exec(this.context.stored.source.slice(start, end))?.[0] ?? '';
    return text.replaceAll('\n', lineEndOf(this.old) + indent);
  }

  private sourceWith(spell: Spell): string {
    const [start] = this.scalar.outer;
    return applyEdits(
      this.old,
      this.parts.map((part) => ({ span: [part.start - start, part.end - start], text: spell(part) })),
    );
  }

  /** Reads the scalar with a word in the place of each part. Null if the words are not in what an application reads. */
  private wantedText(escaping: Escaping): string | null {
    let word = 'Qz0';
    while (this.old.includes(word)) word += this.old.length;
    const pieces = readBack(
      escaping,
      this.scalar,
      this.sourceWith(() => `${word}w`),
    )?.text.split(`${word}w`);
    if (pieces?.length !== this.parts.length + 1) return null;
    return pieces.map((piece, index) => piece + (this.parts[index]?.text ?? '')).join('');
  }

  /** A block keeps its header, which can depend on the lines around it. */
  private spellings(spell: Spell, wanted: string): string[] {
    const { old: source, scalar, context } = this;
    const own = context.escaping.format === 'env' ? [] : [this.sourceWith(spell)];
    if (scalar.style === 'literal' || scalar.style === 'folded') return own;
    const text = readBack(context.escaping, scalar, source)?.text ?? source;
    const part = scalar.style === 'key' ? 'key' : 'value';
    return [...own, ...spellingsOf(context.escaping, { ...scalar, source, text }, wanted, part)];
  }

  private isExact(source: string, wanted: string): boolean {
    const { escaping, escapes } = this.context;
    if (readBack(escaping, this.scalar, source)?.text !== wanted) return false;
    if (escaping.format !== 'yaml' || /^["'|>]/.test(source)) return true;
    const type = plainTypeOf(wanted);
    const oldType = plainTypeOf(this.old);
    if (type === 'text') return isPlainText(wanted, this.old, this.scalar.isInBrackets === true);
    // `auto=5` may make a number, but `latest=1.10` must not lose its zero.
    if (oldType === 'text') return escapes !== 'always' && printsAgain.test(wanted);
    if (escapes === 'always' && (type !== oldType || /\.\d+0$/.test(wanted))) return false;
    return (type === 'boolean' && /^(?:true|false)$/i.test(this.old)) || keepsType(wanted, this.old);
  }

  private misreadOf(source: string): Misread | null {
    const { escaping } = this.context;
    const wanted = this.wantedText(escaping);
    const read = readBack(escaping, this.scalar, source);
    if (wanted === null && this.parts.every(isWord)) return null;
    const typed = wanted ?? this.parts[0]!.text;
    if (read === null || wanted === null) return { typed, reads: null, type: 'text' };
    if (read.text === wanted && this.keepsMeaning(read)) return null;
    // `DOM\tom` also looks escaped.
    const isSpelled = this.parts.every((part) => part.isSpelled) && !/\p{Cc}/u.test(read.text);
    return { typed, reads: shownReading(read), type: read.type, ...(isSpelled && { isSpelled }) };
  }

  /** The version `1.10` is the number 1.1. */
  private keepsMeaning({ text, type }: Reading): boolean {
    // What replaces `30s` or `${PORT}` is not a password of digits.
    if (type === 'text' || (/^(?:\d+[a-z]{1,3}|\$\{.*\})$/i.test(this.old) && printsAgain.test(text)))
      return true;
    const isLikeOld = type === plainTypeOf(this.old) && (type === 'boolean' || keepsType(text, this.old));
    return isLikeOld && !/\.\d+0$/.test(text);
  }
}
