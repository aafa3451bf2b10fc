import { changedSecrets, SecretMarks } from '@/lib/base/secrets/compare';
import { findSecrets } from '@/lib/base/secrets/find';
import { placeholder } from '@/lib/base/secrets/hide';
import { excerpts } from '@/lib/base/text-changes';
import { textOf, textPreview, valuePreview, type Value, type ValuePreview } from './change-preview';

/** Keeps secrets out of texts about stored bytes. Pages do not load this. Pure. */

/** For bytes in no known format, which may have text between them. */
export const hasSecretBytes = (bytes: Uint8Array, path: string): boolean =>
  findSecrets(new TextDecoder().decode(bytes).replace(/[\p{Cc}\ufffd]/gu, '\n'), path).length > 0;

/** For what leaves the console. A secret that changed is still a difference. */
export function previewWithoutSecrets(before: Value, after: Value, path: string): ValuePreview {
  const old = textOf(before);
  const now = textOf(after);
  if (old === null || now === null) {
    if (![before, after].some((bytes) => bytes && hasSecretBytes(bytes, path)))
      return valuePreview(before, after);
    return excerpts(
      before === undefined ? undefined : placeholder,
      after === undefined ? undefined : placeholder,
    );
  }
  const marks = new SecretMarks(path);
  const preview = marks.hide(textPreview(old && marks.mark(old), now && marks.mark(now)));
  const hasOthers = (preview.more ?? preview.moreInText) !== undefined;
  // A whole value that is shown on both sides does not say whether its hidden part has changed.
  const hidesChange = old !== undefined && now !== undefined && preview.after !== placeholder;
  const secrets = hasOthers || hidesChange ? changedSecrets(old ?? '', now ?? '', path) : [];
  return { ...preview, ...(secrets.length > 0 && { secrets }) };
}
