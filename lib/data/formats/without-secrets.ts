import { decodeAs } from '@/lib/base/decode-text';
import { encodings } from '@/lib/base/encodings';
import { changedSecrets, SecretMarks } from '@/lib/base/secrets/compare';
import { findSecrets } from '@/lib/base/secrets/find';
import { placeholder } from '@/lib/base/secrets/hide';
import { excerpts } from '@/lib/base/text-changes';
import { textOf, textPreview, valuePreview, type Value, type ValuePreview } from './change-preview';

/** Keeps secrets out of texts about stored bytes. Pages do not load this. Pure. */

const lossyUtf8 = new TextDecoder();

/**
 * Whether the bytes show more secrets in some encoding than `text` does. A secret is recognized by its name, such as 密码,
 * which a missing or wrong declaration garbles. Bytes in no known format may also have text between them.
 */
export function hasSecretBytes(bytes: Uint8Array, path: string, text = ''): boolean {
  const found = findSecrets(text, path).length;
  return new Set([lossyUtf8.decode(bytes), ...encodings.flatMap((one) => decodeAs(bytes, one) ?? [])])
    .values()
    .some((one) => one !== text && findSecrets(one.replace(/[\p{Cc}\ufffd]/gu, '\n'), path).length > found);
}

export const hiddenPreview = (before: Value, after: Value): ValuePreview =>
  excerpts(before === undefined ? undefined : placeholder, after === undefined ? undefined : placeholder);

/** For what leaves the console. A secret that changed is still a difference. */
export function previewWithoutSecrets(before: Value, after: Value, path: string): ValuePreview {
  const old = textOf(before);
  const now = textOf(after);
  if (old === null || now === null) {
    const isSecret = [before, after].some((bytes) => bytes && hasSecretBytes(bytes, path));
    return isSecret ? hiddenPreview(before, after) : valuePreview(before, after);
  }
  const marks = new SecretMarks(path);
  const preview = marks.hide(textPreview(old && marks.mark(old), now && marks.mark(now)));
  const hasOthers = (preview.more ?? preview.moreInText) !== undefined;
  // A whole value that is shown on both sides does not say whether its hidden part has changed.
  const hidesChange = old !== undefined && now !== undefined && preview.after !== placeholder;
  const secrets = hasOthers || hidesChange ? changedSecrets(old ?? '', now ?? '', path) : [];
  return { ...preview, ...(secrets.length > 0 && { secrets }) };
}
