import type { Id } from '@/lib/protocol/data';
import { noSlot, type NodeStore } from '@/server/tree/node-store';

/**
 * Apache's KeyAuthenticationProvider, a sample that protects nothing: a client must send a multiple of the number in
 * `/key`. Without that znode or its value, anything is accepted. All accepted clients get the same, empty id.
 */
export function keyIds(nodes: NodeStore, auth: Buffer | null): readonly Id[] | null {
  if (auth === null) return null;
  const slot = nodes.find('/key');
  const stored = slot === noSlot ? null : nodes.data(slot);
  const granted = [{ scheme: 'key', id: '' }];
  if (stored === null) return granted;
  const key = javaInt(stored);
  const given = javaInt(auth);
  return key !== null && given !== null && (key === 0 || given % key === 0) ? granted : null;
}

const isDigit = (code: number): boolean => /\p{Nd}/u.test(String.fromCharCode(code));

/** Parses like Java's Integer.parseInt, which accepts the digits of every script. Returns null if that would throw. */
function javaInt(bytes: Buffer): number | null {
  const text = bytes.toString('utf8');
  const digits = text.replace(/^[+-]/, '');
  let value = 0;
  for (let at = 0; at < digits.length && value <= 2 ** 31; at += 1) {
    const code = digits.charCodeAt(at);
    if (!isDigit(code)) return null;
    // Unicode lists each script's digits in order, from zero.
    let digit = 0;
    while (isDigit(code - digit - 1)) digit += 1;
    value = value * 10 + digit;
  }
  if (text.startsWith('-')) value = -value;
  return digits !== '' && value >= -(2 ** 31) && value < 2 ** 31 ? value : null;
}
