/** Shares the memory. `Buffer.from(bytes)` would copy it, and a small copy keeps all of Node's pool alive. */
export const asBuffer = (bytes: Uint8Array): Buffer =>
  Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
