import { attempt } from './decoded-value';
import { deflateKind, inflate } from './deflate';
import { plainText, type Plain } from './plain';
import { readableText, readWire } from './protobuf';

/** Shows the content of compressed fields in a read-only message, as `{"gzip": …}`. Marathon stores its state so. */

/** The limit for all fields of one value together. */
const unpackedBytesMax = 2 << 20;
const nestingMax = 3;

interface Budget {
  bytes: number;
}

function unpackedBytes(bytes: Uint8Array, budget: Budget, nesting: number): Plain {
  const kind = deflateKind(bytes);
  if (kind === null || budget.bytes <= 0 || nesting >= nestingMax) return bytes;
  const inner = attempt(() => inflate(bytes, budget.bytes));
  // A failed attempt may have used the whole budget.
  budget.bytes = inner === null ? 0 : budget.bytes - inner.length;
  const content = inner && (readableText(inner) ?? attempt(() => readWire(inner)));
  return content === null ? bytes : new Map([[kind, unpacked(content, budget, nesting + 1)]]);
}

function unpacked(value: Plain, budget: Budget, nesting: number): Plain {
  const below = (part: Plain): Plain => unpacked(part, budget, nesting);
  if (value instanceof Uint8Array) return unpackedBytes(value, budget, nesting);
  if (Array.isArray(value)) return (value as readonly Plain[]).map(below);
  if (!(value instanceof Map)) return value;
  return new Map([...(value as ReadonlyMap<string, Plain>)].map(([name, part]) => [name, below(part)]));
}

/** Fields stay packed if the text would otherwise be too long. */
export function textWithUnpackedFields(value: Plain): string {
  // This comes first, because it limits the size of a value that references one part many times.
  const packed = plainText(value);
  if (!/"0x(?:1f8b08|78)/.test(packed)) return packed;
  return attempt(() => plainText(unpacked(value, { bytes: unpackedBytesMax }, 0))) ?? packed;
}
