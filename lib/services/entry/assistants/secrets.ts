import 'server-only';
import { ApiError, shortened } from '@/lib/api/errors';
import { decodeAs } from '@/lib/base/decode-text';
import { encodingName, type Encoding } from '@/lib/base/encodings';
import { hideSecrets, placeholder } from '@/lib/base/secrets/hide';
import { hasHiddenSecret, restoreSecrets } from '@/lib/base/secrets/restore';
import type { ClusterSettings } from '@/lib/config/settings';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { encodeAs, lackedCharacter } from '@/lib/data/values/encode-text';
import { joinPath } from '@/lib/protocol/path';
import { parseOne, requireParsed } from '@/lib/services/core/parser-pool/parse';
import { readChildren } from '@/lib/services/tree/browse/children';
import { valueFormatsOf } from '@/lib/services/tree/browse/value-formats';

/** An assistant gets values and names without their secrets, and sends them back that way. */

async function decoded(cluster: ClusterSettings, path: string, data: Buffer) {
  const { set, formatAt } = await valueFormatsOf(cluster);
  const format = formatAt(path);
  const outcome = await parseOne('decode', set, { path, data, ...format, hidesSecrets: true });
  return { ...requireParsed(outcome, 'the value'), encoding: format.encoding };
}

const undecodedText = (encoding: Encoding): string =>
  `The value is not ${encodingName(encoding)} text. If it has another encoding, a person can declare that on the Tree page.`;

export async function shownValue(cluster: ClusterSettings, path: string, base64: string) {
  const value = await decoded(cluster, path, Buffer.from(base64, 'base64'));
  const { text, form, packings, encoding } = value;
  const shown = value.isWithheld ? placeholder : text === null ? base64 : hideSecrets(text, path);
  return {
    text: shown,
    readAs: text === null ? ['bytes in base64'] : [...packings, form],
    hasHiddenSecrets: shown !== (text ?? base64) || undefined,
    advice: value.isUndecoded ? undecodedText(encoding) : undefined,
  };
}

/**
 * Returns the bytes to write, in the path's encoding, with the present secret for each placeholder. `base64` is the present value, or null if
 * there is none or it cannot be read.
 */
export async function withKeptSecrets(
  cluster: ClusterSettings,
  path: string,
  value: string,
  base64: string | null,
): Promise<Buffer> {
  const data = Buffer.from(base64 ?? '', 'base64');
  const { text, encoding, isUndecoded, isWithheld } = await decoded(cluster, path, data);
  if (isUndecoded || isWithheld)
    throw new ApiError(
      'BAD_REQUEST',
      isUndecoded
        ? undecodedText(encoding)
        : 'The whole value is hidden. Ask the person to make this change.',
    );
  const current = data.length === 0 ? '' : (text ?? '');
  const restored = restoreSecrets(value, current, path);
  if ('unclear' in restored) {
    const place =
      restored.unclear === '' ? 'the whole value' : `the field "${shortened(restored.unclear, 200)}"`;
    throw new ApiError(
      'BAD_REQUEST',
      `The placeholder "${placeholder}" would be written in place of the secret of ${place}. A secret is kept only in its own znode and field, with its quotes. If several have one name, change one place at a time. Otherwise ask the person to make this change.`,
    );
  }
  if (restored.text !== value && current !== decodeAs(data, encoding))
    throw new ApiError(
      'BAD_REQUEST',
      'The value has hidden secrets, and is not stored as plain text. Ask the person to make this change.',
    );
  const bytes = encodeAs(restored.text, encoding);
  if (bytes !== null) return Buffer.from(bytes);
  // A character of a kept secret is not named.
  const lacked = lackedCharacter(value, encoding) ?? 'character of the value';
  throw new ApiError(
    'BAD_REQUEST',
    `The encoding of ${path} is ${encodingName(encoding)}, which has no ${lacked}.`,
  );
}

async function childShownAs(cluster: ClusterSettings, path: string, shown: string): Promise<string> {
  const { names } = await readChildren(cluster, { path, offset: 0, limit: Infinity, filter: '' });
  const start = shown.slice(0, Math.max(0, shown.indexOf(placeholder)));
  const slice = new TimeSlice();
  const found: string[] = [];
  for (const name of names.filter((one) => one.startsWith(start))) {
    if (hideSecrets(name) === shown) found.push(name);
    await slice.yieldIfDue();
  }
  if (found.length === 1) return found[0]!;
  throw new ApiError(
    'BAD_REQUEST',
    `The name ${shortened(shown, 200)} has the placeholder for a secret, and stands for ${found.length} znodes instead of one.`,
  );
}

/** Returns the path of the znode that was shown with this one. */
export async function storedPath(cluster: ClusterSettings, shown: string): Promise<string> {
  const names = shown.split('/').slice(1);
  if (!shown.startsWith('/') || !names.some(hasHiddenSecret)) return shown;
  let path = '/';
  for (const name of names)
    path = joinPath(path, hasHiddenSecret(name) ? await childShownAs(cluster, path, name) : name);
  return path;
}
