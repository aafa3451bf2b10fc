import { isReadable } from '@/lib/base/readable';
import { isWholeBlock } from '@/lib/base/snappy-block';
import { decodeText, encodeText, fromBase64, isBase64, sameBytes, toBase64 } from './bytes';
import { deflateKind, deflateLike, inflate } from './deflate';
import { isJavaText, packJavaText, unpackJavaText } from './java/text';
import { isLz4, unpackLz4 } from './lz4';
import { attempt, unpackedBytesMax, ValueFormatError, type Layer, type Packing } from './decoded-value';
import { isPulsarPacked, pulsarLike, unpackPulsar } from './pulsar-packing';
import { isQueueItem, packQueueItem, unpackQueueItem } from './queue-item';
import { isSnappy, unpackSnappy } from './snappy';
import { isZip, startsLikeZip, unpackZip, zipLike } from './zip';
import { isZstd, type UnpackZstd } from './zstd';

const layersMax = 6;

export interface Unpacked {
  readonly layers: readonly Layer[];
  readonly inner: Uint8Array;
  /** A packing whose magic number was found, but whose data is corrupt or too large to unpack. */
  readonly stuck: Packing | null;
}

interface Step extends Layer {
  readonly bytesMax: number;
}

const withoutZstd: UnpackZstd = () => Promise.reject(new ValueFormatError('no decoder for Zstandard'));

export async function unpack(
  stored: Uint8Array,
  bytesMax = unpackedBytesMax,
  zstd: UnpackZstd = withoutZstd,
): Promise<Unpacked> {
  const steps = unpacking(stored, bytesMax);
  let step = steps.next();
  while (step.done !== true) step = steps.next(await unpackOne(step.value, zstd));
  return step.value;
}

/** Returns null if a layer may need the decoder of Zstandard, which is asynchronous. */
export function unpackSync(stored: Uint8Array, bytesMax: number): Unpacked | null {
  const steps = unpacking(stored, bytesMax);
  let step = steps.next();
  while (step.done !== true) {
    if (step.value.packing === 'zstd' || step.value.packing === 'pulsar') return null;
    step = steps.next(unpackOneSync(step.value));
  }
  return step.value;
}

/** Yields each layer, and receives its content. */
function* unpacking(stored: Uint8Array, bytesMax: number): Generator<Step, Unpacked, Uint8Array | null> {
  const layers: Layer[] = [];
  let inner = stored;
  let left = bytesMax;
  let stuck: Packing | null = null;
  while (layers.length < layersMax) {
    const packing = packingOf(inner);
    const content = packing === null || left <= 0 ? null : yield { packing, packed: inner, bytesMax: left };
    if (packing === null || content === null) {
      if (!isUncertain(packing)) stuck = packing;
      break;
    }
    layers.push({ packing, packed: inner });
    left -= content.length;
    inner = content;
  }
  // Many plain words are valid base64, so such a layer only counts if it contains text.
  while (layers.at(-1)?.packing === 'base64' && !isText(inner)) {
    inner = layers.pop()!.packed;
    stuck = null;
  }
  return { layers, inner, stuck };
}

/** These packings have short markers, which other data may also start with. */
function isUncertain(packing: Packing | null): boolean {
  return packing === 'zlib' || packing === 'base64' || packing === 'pulsar' || packing === 'queue';
}

function isText(bytes: Uint8Array): boolean {
  const text = decodeText(bytes);
  return text !== null && isReadable(text);
}

function markedPacking(bytes: Uint8Array): Packing | null {
  if (isZstd(bytes)) return 'zstd';
  if (isPulsarPacked(bytes)) return 'pulsar';
  if (isQueueItem(bytes)) return 'queue';
  if (isLz4(bytes)) return 'lz4';
  if (isJavaText(bytes)) return 'java';
  return isSnappy(bytes) ? 'snappy' : null;
}

function packingOf(bytes: Uint8Array): Packing | null {
  const kind = deflateKind(bytes);
  if (kind !== null && (kind === 'gzip' || !isText(bytes))) return kind;
  if (isZip(bytes)) return 'zip';
  const marked = markedPacking(bytes) ?? (isBareSnappy(bytes) ? 'snappy' : null);
  return marked ?? (bytes.length >= 16 && bytes.length % 4 === 0 && isBase64Text(bytes) ? 'base64' : null);
}

/** A quick check that unpacks nothing. It is true for every packing except base64, and for little else. */
export function mayBePacked(bytes: Uint8Array): boolean {
  return (
    deflateKind(bytes) !== null ||
    startsLikeZip(bytes) ||
    markedPacking(bytes) !== null ||
    isWholeBlock(bytes)
  );
}

function isBase64Text(bytes: Uint8Array): boolean {
  // A quick check: most texts have a non-base64 character near the start.
  if (!/^[\w+/=]*$/.test(String.fromCharCode(...bytes.subarray(0, 64)))) return false;
  const text = decodeText(bytes);
  return text !== null && isBase64(text);
}

/** A raw Snappy block has no magic number, so it must decompress to text to be recognized. */
function isBareSnappy(bytes: Uint8Array): boolean {
  if (bytes.length < 8 || isText(bytes)) return false;
  const content = attempt(() => unpackSnappy(bytes, Math.min(unpackedBytesMax, 24 * bytes.length)));
  return content !== null && content.length > 0 && isText(content);
}

async function unpackOne(step: Step, zstd: UnpackZstd): Promise<Uint8Array | null> {
  const { packing, packed, bytesMax } = step;
  if (packing === 'zstd') return zstd(packed, bytesMax).catch(() => null);
  if (packing === 'pulsar') return unpackPulsar(packed, bytesMax, zstd).catch(() => null);
  return unpackOneSync(step);
}

function unpackOneSync({ packing, packed: bytes, bytesMax }: Step): Uint8Array | null {
  return attempt(() => {
    switch (packing) {
      case 'gzip':
      case 'zlib':
        return inflate(bytes, bytesMax);
      case 'lz4':
        return unpackLz4(bytes, bytesMax);
      case 'zip':
        return unpackZip(bytes, bytesMax);
      case 'snappy':
        return unpackSnappy(bytes, bytesMax);
      case 'queue':
        return unpackQueueItem(bytes);
      case 'java':
        return unpackJavaText(bytes);
      case 'base64':
        return fromBase64(decodeText(bytes) ?? '');
      case 'zstd':
      case 'pulsar':
        return null;
    }
  });
}

export type Pack = (content: Uint8Array) => Uint8Array;

/** Returns a function that packs new content like the original, or null if the original is not reproducible. */
export function packerOf({ layers, inner }: Pick<Unpacked, 'layers' | 'inner'>): Pack | null {
  const packers: Pack[] = [];
  for (let index = layers.length - 1; index >= 0; index -= 1) {
    const content = layers[index + 1]?.packed ?? inner;
    const packer = attempt(() => packLike(layers[index]!, content));
    if (packer === null) return null;
    packers.push(packer);
  }
  return (content) => packers.reduce((packed, pack) => pack(packed), content);
}

function packLike({ packing, packed }: Layer, content: Uint8Array): Pack | null {
  switch (packing) {
    case 'gzip':
    case 'zlib':
      return deflateLike(packing, packed, content);
    case 'zip':
      return zipLike(packed, content);
    case 'pulsar':
      return pulsarLike(packed, content);
    case 'queue':
      return packQueueItem;
    case 'java':
      return sameBytes(packJavaText(content), packed) ? packJavaText : null;
    case 'base64':
      return (next) => encodeText(toBase64(next));
    // The output of these compressors differs between versions.
    case 'zstd':
    case 'lz4':
    case 'snappy':
      return null;
  }
}
