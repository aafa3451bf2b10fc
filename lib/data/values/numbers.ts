/** Whole numbers of four or eight bytes, highest first: how Curator's counters and Java's ByteBuffer write them. */

export function readNumber(bytes: Uint8Array): string | null {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  if (bytes.length === 4) return String(view.getInt32(0));
  return bytes.length === 8 ? String(view.getBigInt64(0)) : null;
}

/** In as many bytes as before; null where the text is no number, or one too large. */
export function writeNumber(text: string, length: number): Uint8Array | null {
  if (!/^-?\d{1,20}$/.test(text.trim())) return null;
  const value = BigInt(text.trim());
  if (BigInt.asIntN(8 * length, value) !== value) return null;
  const view = new DataView(new ArrayBuffer(length));
  if (length === 4) view.setInt32(0, Number(value));
  else view.setBigInt64(0, value);
  return new Uint8Array(view.buffer);
}

/** Counts and times leave the highest bytes empty, which other bytes rarely do. */
export function looksLikeNumber(bytes: Uint8Array): boolean {
  if (bytes.length !== 4 && bytes.length !== 8) return false;
  const high = bytes.subarray(0, bytes.length / 4);
  return high.every((byte) => byte === 0) || high.every((byte) => byte === 0xff);
}
