/**
 * Returns a copy of bytes that are kept. A view keeps its whole source alive, and `Buffer.from` cuts a small copy from a
 * pool of 64 KiB, which it then keeps alive.
 */
export function detachedBytes(bytes: Uint8Array): Buffer<ArrayBuffer> {
  const copy = Buffer.allocUnsafeSlow(bytes.length);
  copy.set(bytes);
  return copy;
}
