import type { DataTree } from './data-tree';
import { column } from './node-store';
import { nodeCrc, type PathEncoder } from './tree-digest';

/**
 * Apache's digest encodes paths in the JVM's default charset. Before Java 18 that depends on the locale, and is ASCII
 * without one. The files do not record it, so it is detected: the charset that gives the expected digest is adopted.
 */

const nonAscii = /[\u0080-\uffff]/;
const questionMark = 0x3f;

type Table = ReadonlyMap<string, readonly number[]>;

/** Like Java, it writes a question mark for a character that the charset lacks. */
function encoderOf(makeTable: () => Table): PathEncoder {
  let table: Table | undefined;
  return (path) => {
    if (!nonAscii.test(path)) return null;
    const known = (table ??= makeTable());
    return Uint8Array.from(
      [...path].flatMap((char) => (char < '\x80' ? char.charCodeAt(0) : (known.get(char) ?? questionMark))),
    );
  };
}

const highBytes = Array.from({ length: 128 }, (_, index) => 0x80 + index);
const latin1 = (): [string, number[]][] => highBytes.map((byte) => [String.fromCharCode(byte), [byte]]);

/** Inverts one of Node's decoders, because a library's encoders would add their tables to every server. */
function tableOf(label: string): Table {
  const table = new Map<string, number[]>();
  let decoder: InstanceType<typeof TextDecoder>;
  try {
    decoder = new TextDecoder(label);
  } catch {
    // This build of Node lacks the charset.
    return table;
  }
  const learn = (...bytes: number[]): boolean => {
    const char = decoder.decode(Uint8Array.from(bytes));
    const isValid = char.length === 1 && char !== '\ufffd';
    if (isValid && !table.has(char)) table.set(char, bytes);
    return isValid;
  };
  for (const first of highBytes)
    if (!learn(first)) for (let second = 0x40; second < 0xff; second += 1) learn(first, second);
  return table;
}

/** UTF-8 (null), ASCII and Latin-1. */
const common = [null, encoderOf(() => new Map()), encoderOf(() => new Map(latin1()))];
const rare = [
  'windows-1252',
  'gbk',
  'iso-8859-15',
  'windows-1250',
  'windows-1251',
  'shift_jis',
  'euc-jp',
  'euc-kr',
  'big5',
].map((label) => encoderOf(() => tableOf(label)));
/** Each charset costs one pass over the non-ASCII paths, during which the server answers nothing. */
const rareNodesMax = 50_000;

/** Switches the tree to the charset that gives `expected`. Returns false, and changes nothing, if there is none. */
export function adoptPathCharset(tree: DataTree, expected: bigint): boolean {
  const { nodes } = tree;
  const slots: number[] = [];
  for (const slot of nodes.walk()) if (nonAscii.test(nodes.path(slot))) slots.push(slot);
  if (slots.length === 0) return false;
  const gives = (encoder: PathEncoder | null): boolean => {
    let digest = tree.digest.value;
    for (const slot of slots) {
      const crc = nodeCrc(nodes.path(slot), nodes.data(slot), nodes.row(slot), nodes.base(slot), encoder);
      digest += BigInt((crc >>> 0) - (nodes.get(slot, column.crc) >>> 0));
    }
    return BigInt.asIntN(64, digest) === expected;
  };
  const candidates = slots.length > rareNodesMax ? common : [...common, ...rare];
  const found = candidates.find((encoder) => encoder !== tree.pathEncoder && gives(encoder));
  if (found === undefined) return false;
  tree.pathEncoder = found;
  for (const slot of slots) tree.recountCrc(slot);
  return true;
}
