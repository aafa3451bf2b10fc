import { gunzipSync } from 'node:zlib';
import { unzipSync } from 'fflate';

/** Finds words in a response in any encoding, including nested encodings. */

const depthMax = 4;

function unpacked(bytes: Buffer): Buffer[] {
  try {
    if (bytes[0] === 0x1f && bytes[1] === 0x8b) return [gunzipSync(bytes)];
    if (bytes.toString('latin1', 0, 4) !== 'PK\x03\x04') return [];
    return Object.values(unzipSync(bytes)).map((file) => Buffer.from(file));
  } catch {
    // A decoded ID can start with the same magic bytes by chance.
    return [];
  }
}

const runsOf = (text: string): string[] => [...new Set(text.match(/[A-Za-z0-9+/_-]{10,}/g) ?? [])];

/** A run may begin in the middle of a base64 or hex group, so each offset is tried. */
function decoded(run: string): Buffer[] {
  const digits = run.match(/[0-9a-f]{12,}/gi) ?? [];
  return [
    ...[0, 1, 2, 3].map((at) => Buffer.from(run.slice(at), 'base64')),
    ...digits.flatMap((hex) => [0, 1].map((at) => Buffer.from(hex.slice(at), 'hex'))),
  ];
}

/** A cache, because responses repeat the same paths and IDs thousands of times. */
const known = new Map<string, string>();

function textsIn(bytes: Buffer, depth: number): string[] {
  const text = bytes.toString('latin1');
  if (depth === depthMax) return [text];
  const inRuns = runsOf(text).map((run) => {
    const key = `${depth} ${run}`;
    const found =
      known.get(key) ??
      decoded(run)
        .flatMap((inner) => textsIn(inner, depth + 1))
        .join('\n');
    known.set(key, found);
    return found;
  });
  return [text, ...inRuns, ...unpacked(bytes).flatMap((inner) => textsIn(inner, depth + 1))];
}

export function wordsIn(bytes: Buffer, words: readonly string[]): string[] {
  const all = textsIn(bytes, 0).join('\n').toLowerCase();
  return words.filter((word) => all.includes(word));
}
