/** Reads the big-endian fields of keytabs and ticket caches. */
export class BinaryReader {
  at = 0;

  constructor(private readonly bytes: Buffer) {}

  get left(): number {
    return this.bytes.length - this.at;
  }

  number(bytes: 1 | 2 | 4): number {
    return this.take(bytes).readUIntBE(0, bytes);
  }

  take(bytes: number): Buffer {
    if (bytes > this.left) throw new FileEndsEarly();
    this.at += bytes;
    return this.bytes.subarray(this.at - bytes, this.at);
  }

  data(lengthBytes: 2 | 4): Buffer {
    return this.take(this.number(lengthBytes));
  }
}

export class FileEndsEarly extends Error {
  override readonly name = 'FileEndsEarly';
}
