import { longIPv6 } from '@/server/quorum/ipv6';

/** Addresses and networks of the ACL scheme `ip`: `10.0.0.0/8`, and from 3.9.5 on `2001:db8::/32`. */

/** Returns the 4 or 16 bytes of an address, or null if it is invalid. */
function bytesOf(text: string): readonly number[] | null {
  if (!text.includes(':')) return ipv4Bytes(text);
  const groups = text.includes('%') ? undefined : longIPv6(text)?.split(':');
  return groups?.map((group) => parseInt(group, 16)).flatMap((group) => [group >> 8, group & 0xff]) ?? null;
}

/** Parses a number like Java's parseInt. Returns null unless it is from 0 to `max`. */
function javaNumber(text: string, max: number): number | null {
  const number = /^[+-]?\d+$/.test(text) ? Number(text) : NaN;
  return number >= 0 && number <= max ? Math.abs(number) : null;
}

function ipv4Bytes(text: string): readonly number[] | null {
  const parts = text.split('.');
  if (parts.length !== 4) return null;
  const bytes = parts.map((part) => javaNumber(part, 255));
  return bytes.includes(null) ? null : (bytes as number[]);
}

interface Network {
  readonly address: readonly number[];
  readonly bits: number;
}

function networkOf(text: string): Network | null {
  const [host, prefix, more] = text.split('/');
  const address = bytesOf(host!);
  if (address === null || more !== undefined) return null;
  const bits = prefix === undefined ? address.length * 8 : javaNumber(prefix, address.length * 8);
  return bits === null ? null : { address, bits };
}

export const isIpExpression = (text: string): boolean => networkOf(text) !== null;

/** Whether an address equals the expression or is in its network. */
export function ipMatches(address: string, expression: string): boolean {
  const own = bytesOf(address);
  const network = networkOf(expression);
  if (own === null || network === null || own.length !== network.address.length) return false;
  return own.every((byte, index) => {
    const bits = Math.min(8, Math.max(0, network.bits - index * 8));
    const mask = (0xff00 >> bits) & 0xff;
    return (byte & mask) === (network.address[index]! & mask);
  });
}

/** Formats an address like Java (IPv6 with all groups), because other servers compare that form in ACLs. */
export const javaAddress = (address: string): string =>
  address.includes(':') ? (longIPv6(address) ?? address) : address;
