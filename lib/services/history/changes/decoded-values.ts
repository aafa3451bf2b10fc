import 'server-only';
import { hash } from 'node:crypto';
import { LRUCache } from 'lru-cache';
import type { NodeImage } from '@/lib/api/changes';
import type { ClusterSettings } from '@/lib/config/settings';
import { singleton } from '@/lib/config/singleton';
import { valuePreview, type ValuePreview } from '@/lib/data/formats/change-preview';
import { previewWithoutSecrets } from '@/lib/data/formats/without-secrets';
import { simpleTextOf } from '@/lib/data/parser-process/simple-text';
import { parseOne } from '@/lib/services/core/parser-pool/parse';
import { valueFormatsOf, type ValueFormats } from '@/lib/services/tree/browse/value-formats';
import type { Encoding } from '@/lib/base/encodings';
import { readsAsUtf8 } from '@/lib/data/values/reads-as-utf8';

/** Reads the values of changes as the editor does. Only what has passed the gate may be shown. */

/** Null is a znode without data, and undefined is no znode. */
type Value = Buffer | null | undefined;

/** Larger values are compared in the parser process. */
const inlineBytesMax = 48_000;
const unpackedBytesMax = 4 * 2 ** 20;

export const imageValueOf = (image: Pick<NodeImage, 'data'> | null): Value =>
  image === null ? undefined : image.data === null ? null : Buffer.from(image.data, 'base64');

/** A page asks for the same rows again after each change. */
const parsedPreviews = singleton('parsedPreviews', () => new LRUCache<string, ValuePreview>({ max: 2_000 }));

/** Whether the editor would show the bytes themselves, as text or in hex. */
function isPlain(value: Value, encoding: Encoding): boolean {
  if (!value) return true;
  const isSimple = value.length <= inlineBytesMax && readsAsUtf8(value, encoding);
  const text = isSimple ? simpleTextOf(value, encoding) : undefined;
  return text === null || text === value.toString();
}

export interface PreviewOptions {
  /** Set if the preview leaves the console. */
  readonly hidesSecrets?: boolean;
}

/** Returns null if the values are too large to compare. */
export async function decodedPreview(
  cluster: ClusterSettings,
  path: string,
  before: Value,
  after: Value,
  { hidesSecrets = false }: PreviewOptions = {},
): Promise<ValuePreview | null> {
  const { set, formatAt } = await valueFormatsOf(cluster);
  const { message, encoding } = formatAt(path);
  if (message === null && isPlain(before, encoding) && isPlain(after, encoding))
    return hidesSecrets ? previewWithoutSecrets(before, after, path) : valuePreview(before, after);
  const parts = [before, after, message === null ? null : set].map((one) =>
    one ? hash('sha256', one) : String(one),
  );
  const key = hash('sha256', JSON.stringify([path, message, encoding, hidesSecrets, ...parts]));
  const known = parsedPreviews().get(key);
  if (known !== undefined) return known;
  const outcome = await parseOne('preview', set, {
    path,
    before,
    after,
    message,
    encoding,
    bytesMax: unpackedBytesMax,
    hidesSecrets,
  });
  if ('exceeded' in outcome) return null;
  parsedPreviews().set(key, outcome.value);
  return outcome.value;
}

/** Returns the texts of the values that have one. */
export async function valueTexts(
  { set, formatAt }: ValueFormats,
  path: string,
  images: readonly (Pick<NodeImage, 'data'> | null)[],
  { hidesSecrets = false }: PreviewOptions = {},
): Promise<string[]> {
  const { message, encoding } = formatAt(path);
  const texts: string[] = [];
  for (const data of images.map(imageValueOf)) {
    if (!data) continue;
    const isSimple = message === null && (!hidesSecrets || readsAsUtf8(data, encoding));
    let text = isSimple ? simpleTextOf(data, encoding) : undefined;
    if (text === undefined) {
      const input = { path, data, message, encoding, bytesMax: unpackedBytesMax, hidesSecrets };
      const outcome = await parseOne('decode', set, input);
      text = 'value' in outcome && !outcome.value.isWithheld ? outcome.value.text : null;
    }
    if (text !== null) texts.push(text);
  }
  return texts;
}

/** Whether the text of one of the values contains `wanted`, which is in lower case. */
export async function valueHas(
  cluster: ClusterSettings,
  path: string,
  images: readonly (NodeImage | null)[],
  wanted: string,
): Promise<boolean> {
  const texts = await valueTexts(await valueFormatsOf(cluster), path, images);
  return texts.some((text) => text.toLowerCase().includes(wanted));
}
