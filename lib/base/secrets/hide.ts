import { findSecrets } from './find';
import type { SecretSpan } from './scan';

/** Replaces the secrets in what leaves the console. Call it before a text is cut or compared in parts. Pure. */

export const placeholder = '…';

/** `spans` are in their order. */
export function replaceSpans<Span extends SecretSpan>(
  text: string,
  spans: readonly Span[],
  replacementOf: (span: Span) => string,
): string {
  const parts = spans.map((span, at) => text.slice(spans[at - 1]?.to ?? 0, span.from) + replacementOf(span));
  return parts.join('') + text.slice(spans.at(-1)?.to ?? 0);
}

export const standInFor = ({ isBare }: SecretSpan, mark = placeholder): string =>
  isBare ? `"${mark}"` : mark;

/** `path` is as in `findSecrets`. */
export const hideSecrets = (text: string, path?: string): string =>
  replaceSpans(text, findSecrets(text, path), (span) => standInFor(span));

/** Hides the secrets in all texts of JSON data, as in sentences. The fields in `except` have hidden theirs already. */
export function hideSecretsInData<Data>(data: Data, except: readonly string[] = []): Data {
  const hide = (value: unknown): unknown => {
    if (typeof value === 'string') return hideSecrets(value);
    if (Array.isArray(value)) return value.map(hide);
    if (typeof value !== 'object' || value === null) return value;
    return Object.fromEntries(
      Object.entries(value).map(([key, field]) => [
        hideSecrets(key),
        except.includes(key) ? field : hide(field),
      ]),
    );
  };
  return hide(data) as Data;
}
