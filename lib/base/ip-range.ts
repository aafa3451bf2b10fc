import ipaddr from 'ipaddr.js';

/** IP addresses and CIDR ranges. An IPv4 address that is mapped into IPv6 (`::ffff:10.0.0.7`) counts as IPv4. */

export interface IpRange {
  /** The length of an address: 32 for IPv4, 128 for IPv6. */
  readonly width: 32 | 128;
  /** The first address. */
  readonly first: bigint;
  /** The length of the prefix. It equals `width` for a single address. */
  readonly bits: number;
}

const numberOf = (address: ipaddr.IPv4 | ipaddr.IPv6): bigint =>
  address.toByteArray().reduce((value, byte) => (value << 8n) | BigInt(byte), 0n);

/** Programs disagree on the meaning of `010.0.0.1`, `0x7f.1` and `127.1`, so only four decimal parts are valid. */
const parseV4 = (text: string): bigint | null =>
  ipaddr.IPv4.isValidFourPartDecimal(text) ? numberOf(ipaddr.IPv4.parse(text)) : null;

/** Parses a dotted end separately, because ipaddr.js accepts octal there, and takes `::10.0.0.7` for a mapped address. */
function parseV6(text: string): bigint | null {
  const tailAt = text.lastIndexOf(':') + 1;
  const tail = parseV4(text.slice(tailAt));
  const hex = tail === null ? text : `${text.slice(0, tailAt)}0:0`;
  return !hex.includes('.') && ipaddr.IPv6.isValid(hex)
    ? numberOf(ipaddr.IPv6.parse(hex)) | (tail ?? 0n)
    : null;
}

function withPrefix({ width, first }: Omit<IpRange, 'bits'>, bits: number): IpRange {
  const hostBits = BigInt(width - bits);
  return { width, bits, first: (first >> hostBits) << hostBits };
}

/** Parses an address or a range, without an IPv6 zone or the bits after the prefix. Returns null if it is invalid. */
export function parseIpRange(text: string): IpRange | null {
  const [, address = '', prefix] = /^([^/%]+)(?:%[^/]+)?(?:\/(\d{1,3}))?$/.exec(text.trim()) ?? [];
  const width = address.includes(':') ? 128 : 32;
  const first = width === 128 ? parseV6(address) : parseV4(address);
  const bits = Number(prefix ?? width);
  if (first === null || bits > width) return null;
  if (width === 128 && bits >= 96 && first >> 32n === 0xffffn)
    return withPrefix({ width: 32, first: first & 0xffffffffn }, bits - 96);
  return withPrefix({ width, first }, bits);
}

/** Returns null unless the text is a single address. */
export const parseIp = (text: string): IpRange | null => (text.includes('/') ? null : parseIpRange(text));

/** Returns the address with all of its groups, as Java writes it. */
export function expandedIp({ width, first }: IpRange): string {
  const [count, size, radix] = width === 32 ? [4, 8, 10] : [8, 16, 16];
  const part = (index: number) => BigInt.asUintN(size, first >> BigInt((count - 1 - index) * size));
  return Array.from({ length: count }, (_, index) => part(index).toString(radix)).join(
    width === 32 ? '.' : ':',
  );
}

/** Returns the canonical text (RFC 5952), so that equal ranges have equal texts. */
export function formatIpRange(range: IpRange): string {
  const address = ipaddr.parse(expandedIp(range)).toString();
  return range.bits === range.width ? address : `${address}/${range.bits}`;
}

/** Returns a lookup of the item with the narrowest range that contains an address. */
export function narrowestMatch<Item>(
  items: readonly (readonly [IpRange, Item])[],
): (address: IpRange) => Item | null {
  const keyOf = ({ width, first, bits }: IpRange) => `${width} ${first} ${bits}`;
  const byRange = new Map(items.map(([range, item]) => [keyOf(range), item]));
  const prefixes = [...new Set(items.map(([{ bits }]) => bits))].sort((left, right) => right - left);
  return (address) => {
    for (const bits of prefixes) {
      const item = bits > address.width ? undefined : byRange.get(keyOf(withPrefix(address, bits)));
      if (item !== undefined) return item;
    }
    return null;
  };
}
