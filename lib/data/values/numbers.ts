/** Big-endian integers of four or eight bytes, as Curator's counters and Java's ByteBuffer write them. */

export function readNumber(bytes: Uint8Array): string | null {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  if (bytes.length === 4) return String(view.getInt32(0));
  return bytes.length === 8 ? String(view.getBigInt64(0)) : null;
}

/** Encodes the text in `length` bytes. Returns null if it is not an integer or does not fit. */
export function writeNumber(text: string, length: number): Uint8Array | null {
  if (!/^-?\d{1,20}$/.test(text.trim())) return null;
  const value = BigInt(text.trim());
  if (BigInt.asIntN(8 * length, value) !== value) return null;
  const view = new DataView(new ArrayBuffer(length));
  if (length === 4) view.setInt32(0, Number(value));
  else view.setBigInt64(0, value);
  return new Uint8Array(view.buffer);
}

/** The high bytes of counts and times are all 0 (or 0xff if negative), which is rare in other data. */
export function looksLikeNumber(bytes: Uint8Array): boolean {
  if (bytes.length !== 4 && bytes.length !== 8) return false;
  const high = bytes.subarray(0, bytes.length / 4);
  return high.every((byte) => byte === 0) || high.every((byte) => byte === 0xff);
}
