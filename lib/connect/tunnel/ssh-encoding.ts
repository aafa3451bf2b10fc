/** The binary encoding of SSH's keys and messages (RFC 4251, section 5). */

export function uint32(value: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeUInt32BE(value);
  return bytes;
}

/** Writes each part with its length. */
export const sshStrings = (...parts: readonly (string | Buffer)[]): Buffer =>
  Buffer.concat(parts.flatMap((part) => [uint32(Buffer.byteLength(part)), Buffer.from(part)]));

/** Converts an unsigned number to the shortest two's complement. */
export function mpint(unsigned: Buffer): Buffer {
  const start = unsigned.findIndex((byte) => byte !== 0);
  const digits = unsigned.subarray(start < 0 ? unsigned.length : start);
  return (digits[0] ?? 0) < 0x80 ? digits : Buffer.concat([Buffer.alloc(1), digits]);
}

/** Its methods throw if the data ends early. */
export class SshReader {
  constructor(
    private readonly data: Buffer,
    public offset = 0,
  ) {}

  get isDone(): boolean {
    return this.offset === this.data.length;
  }

  bytes(count: number): Buffer {
    if (this.offset + count > this.data.length) throw new Error('the data is cut off or damaged');
    return this.data.subarray(this.offset, (this.offset += count));
  }

  uint32(): number {
    return this.bytes(4).readUInt32BE();
  }

  uint64(): number {
    return Number(this.bytes(8).readBigUInt64BE());
  }

  string(): Buffer {
    return this.bytes(this.uint32());
  }

  text(): string {
    return this.string().toString();
  }
}

/** Returns the type of a public key or certificate, such as `ssh-ed25519`. */
export const keyTypeOf = (key: Buffer): string => new SshReader(key).text();
