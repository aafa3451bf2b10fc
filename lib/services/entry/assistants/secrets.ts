import 'server-only';
import { ApiError, shortened } from '@/lib/api/errors';
import { hideSecrets, placeholder } from '@/lib/base/secrets/hide';
import { hasHiddenSecret, restoreSecrets } from '@/lib/base/secrets/restore';
import type { ClusterSettings } from '@/lib/config/settings';
import { hasSecretBytes } from '@/lib/data/formats/without-secrets';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { joinPath } from '@/lib/protocol/path';
import { parseOne, requireParsed } from '@/lib/services/core/parser-pool/parse';
import { readChildren } from '@/lib/services/tree/browse/children';
import { schemasByPath } from '@/lib/services/tree/protobuf/schemas';

/** An assistant gets values and names without their secrets, and sends them back that way. */

async function decoded(cluster: ClusterSettings, path: string, data: Buffer) {
  const { set, messageAt } = await schemasByPath(cluster);
  return requireParsed(await parseOne('decode', set, { path, data, message: messageAt(path) }), 'the value');
}

export async function shownValue(cluster: ClusterSettings, path: string, base64: string) {
  const data = Buffer.from(base64, 'base64');
  const { text, form, packings } = await decoded(cluster, path, data);
  const shown = text !== null ? hideSecrets(text, path) : hasSecretBytes(data, path) ? placeholder : base64;
  return {
    text: shown,
    readAs: text === null ? ['bytes in base64'] : [...packings, form],
    hasHiddenSecrets: shown !== (text ?? base64) || undefined,
  };
}

/**
 * Returns the value to write, with the present secret for each placeholder. `base64` is the present value, or null if
 * there is none or it cannot be read.
 */
export async function withKeptSecrets(
  cluster: ClusterSettings,
  path: string,
  value: string,
  base64: string | null,
): Promise<string> {
  const data = Buffer.from(base64 ?? '', 'base64');
  const current = data.length === 0 ? '' : ((await decoded(cluster, path, data)).text ?? '');
  const restored = restoreSecrets(value, current, path);
  if ('unclear' in restored) {
    const place =
      restored.unclear === '' ? 'the whole value' : `the field "${shortened(restored.unclear, 200)}"`;
    throw new ApiError(
      'BAD_REQUEST',
      `The placeholder "${placeholder}" would be written in place of the secret of ${place}. A secret is kept only in its own znode and field, with its quotes. If several have one name, change one place at a time. Otherwise ask the person to make this change.`,
    );
  }
  if (restored.text !== value && current !== data.toString())
    throw new ApiError(
      'BAD_REQUEST',
      'The value has hidden secrets, and is not stored as plain UTF-8. Ask the person to make this change.',
    );
  return restored.text;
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
