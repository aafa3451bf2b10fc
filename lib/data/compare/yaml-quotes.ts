import { escapeSpecial } from '@/lib/data/text/escapes';
import { escapesOf } from '@/lib/data/text/scalars';
import { TextView } from '@/lib/data/text/text-view';
import { isPlainText, keepsType, plainTypeOf, unprintable } from '@/lib/data/text/yaml-plain';
import { yamlScalars, type YamlScalar } from '@/lib/data/text/yaml-scalars';
import { applyEdits, type Edit } from './edits';
import { slowCharsMax } from './root';
import { structureOf } from './structure';

/** Adds the quotes and escapes that substitutions need in YAML, so that applications read them as they were typed. Pure. */

export interface WordEdit extends Edit {
  /** The rule's text, unless the rule or the match has escapes of its own. */
  readonly typed?: string;
}

/** The text of a plain scalar after the edits. */
function editedText(old: string, start: number, edits: readonly Edit[]): string {
  const view = new TextView(old, escapesOf(old, { style: 'plain', start: 0, end: old.length }));
  const indexAt = (offset: number): number => view.indexAt(offset - start);
  return applyEdits(
    view.text,
    edits.map(({ span, text }) => ({ span: [indexAt(span[0]), indexAt(span[1])], text })),
  );
}

/** `auto=5` may make a number, but `latest=1.10` must not lose its zero. */
function staysPlain(text: string, old: string, isInBrackets: boolean): boolean {
  const [type, oldType] = [plainTypeOf(text), plainTypeOf(old)];
  if (type === 'text') return isPlainText(text, old, isInBrackets);
  if (oldType === 'text') return /^(?:0|-?[1-9]\d*|-?(?:0|[1-9]\d*)\.\d*[1-9]|true|false|null)$/.test(text);
  return (type === 'boolean' && /^(?:true|false)$/i.test(old)) || keepsType(text, old);
}

function inScalar(
  source: string,
  { style, start, end, isInBrackets }: YamlScalar,
  edits: readonly WordEdit[],
): readonly Edit[] | null {
  if (style === 'literal' || style === 'folded') return edits;
  const hasControl = edits.some(({ typed = '' }) => typed.includes('\n') || typed.search(unprintable) >= 0);
  if (style === 'single' && hasControl) return null;
  if (style !== 'plain')
    return edits.map((edit) => {
      const { span, typed = '' } = edit;
      const text = style === 'single' ? typed.replaceAll("'", "''") : escapeSpecial('yaml', typed);
      return text === typed ? edit : { span, text };
    });
  const old = source.slice(start, end);
  const text = editedText(old, start, edits);
  return staysPlain(text, old, isInBrackets)
    ? edits
    : [{ span: [start, end], text: `"${escapeSpecial('yaml', text)}"` }];
}

/** An edit that includes syntax, such as `a: 1=a: 2`, stays as it is. So do all edits of other formats. Null if no spelling fits. */
export function withYamlQuotes(source: string, edits: readonly WordEdit[]): readonly Edit[] | null {
  if (edits.length === 0 || source.length > slowCharsMax || /^\s*(?:<|\{\s*")/.test(source)) return edits;
  const parts: (readonly Edit[])[] = [];
  let next = 0;
  const takeWhile = (test: (edit: Edit) => boolean): readonly WordEdit[] => {
    const first = next;
    while (next < edits.length && test(edits[next]!)) next += 1;
    return edits.slice(first, next);
  };
  for (const scalar of yamlScalars(source)) {
    parts.push(takeWhile(({ span }) => span[0] < scalar.start));
    const isEntered = next > 0 && edits[next - 1]!.span[1] > scalar.start;
    const own = takeWhile(({ span }) => span[0] < scalar.end);
    const isWithin = own.length > 0 && !isEntered && own.at(-1)!.span[1] <= scalar.end;
    const written = isWithin ? inScalar(source, scalar, own) : own;
    if (written === null) return null;
    parts.push(written);
    if (next === edits.length) break;
  }
  const quoted = [...parts.flat(), ...edits.slice(next)];
  const isChanged = quoted.some((edit, at) => edit !== edits[at]);
  return isChanged && structureOf(source)?.dialect.startsWith('YAML') === true ? quoted : edits;
}
