/**
 * Splits the chunks of an election connection into messages (`int length, bytes`). An invalid length is rejected before
 * the body is buffered. A message that arrives in many chunks is joined only once, when it is complete.
 */
const lengthBytes = 4;
export const messageBytesMax = 512 << 10;

export class MessageReader {
  private chunks: Buffer[] = [];
  private received = 0;
  /** The number of bytes needed before parsing can continue. */
  private wanted = lengthBytes;

  push(chunk: Buffer): void {
    this.chunks.push(chunk);
    this.received += chunk.length;
  }

  /** Returns the next message, null if it is incomplete, or a phrase for an error message if it is invalid. */
  next(): Buffer | string | null {
    if (this.received < this.wanted) return null;
    const bytes = this.chunks.length === 1 ? this.chunks[0]! : Buffer.concat(this.chunks);
    this.chunks = [bytes];
    const length = bytes.readInt32BE(0);
    if (length < 1 || length > messageBytesMax)
      return `a message of ${length} bytes (allowed: 1 to ${messageBytesMax})`;
    const end = lengthBytes + length;
    this.wanted = end;
    if (bytes.length < end) return null;
    this.chunks = [bytes.subarray(end)];
    this.received = bytes.length - end;
    this.wanted = lengthBytes;
    return bytes.subarray(lengthBytes, end);
  }
}
