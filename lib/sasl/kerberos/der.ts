/**
 * The subset of ASN.1 DER that Kerberos needs: tags below 31 and definite lengths. Each message's reader fixes its
 * structure, so untrusted input cannot cause recursion.
 */

export class DerError extends Error {
  override readonly name = 'DerError';
}

const tags = {
  integer: 0x02,
  bitString: 0x03,
  octetString: 0x04,
  objectId: 0x06,
  generalizedTime: 0x18,
  generalString: 0x1b,
  sequence: 0x30,
  application: 0x60,
  context: 0xa0,
} as const;

const itemsMax = 1000;

// --- writing ------------------------------------------------------------------------------------------------------

function lengthOf(bytes: number): Buffer {
  if (bytes < 0x80) return Buffer.of(bytes);
  const digits: number[] = [];
  for (let left = bytes; left > 0; left = Math.floor(left / 256)) digits.unshift(left % 256);
  return Buffer.of(0x80 | digits.length, ...digits);
}

function element(tag: number, parts: readonly Buffer[]): Buffer {
  const bytes = parts.reduce((sum, part) => sum + part.length, 0);
  return Buffer.concat([Buffer.of(tag), lengthOf(bytes), ...parts]);
}

export const sequence = (...parts: readonly Buffer[]): Buffer => element(tags.sequence, parts);
export const application = (number: number, content: Buffer): Buffer =>
  element(tags.application | number, [content]);
/** Encodes a context-tagged field, or nothing if the value is null. */
export const field = (number: number, value: Buffer | null): Buffer =>
  value === null ? Buffer.alloc(0) : element(tags.context | number, [value]);
export const octets = (value: Buffer): Buffer => element(tags.octetString, [value]);
export const text = (value: string): Buffer => element(tags.generalString, [Buffer.from(value, 'utf8')]);
export const objectId = (encoded: Buffer): Buffer => element(tags.objectId, [encoded]);

export function integer(value: number): Buffer {
  const wide = Buffer.alloc(8);
  wide.writeBigInt64BE(BigInt(value));
  let from = 0;
  while (from < 7 && isRedundant(wide[from]!, wide[from + 1]!)) from += 1;
  return element(tags.integer, [wide.subarray(from)]);
}

/** Whether a leading byte only repeats the sign of the next one. */
const isRedundant = (first: number, next: number): boolean =>
  (first === 0 && next < 0x80) || (first === 0xff && next >= 0x80);

/** 32 flags, of which number 0 is the highest bit. */
export function flags(value: number): Buffer {
  const bytes = Buffer.alloc(5);
  bytes.writeUInt32BE(value >>> 0, 1);
  return element(tags.bitString, [bytes]);
}

/** Seconds since 1970. */
export function time(seconds: number): Buffer {
  const digits = new Date(seconds * 1000).toISOString().slice(0, 19).replace(/[-:T]/g, '');
  return element(tags.generalizedTime, [Buffer.from(`${digits}Z`, 'latin1')]);
}

// --- reading ------------------------------------------------------------------------------------------------------

export class DerReader {
  private at: number;

  constructor(
    private readonly bytes: Buffer,
    from = 0,
    private readonly end = bytes.length,
  ) {
    this.at = from;
  }

  get isAtEnd(): boolean {
    return this.at >= this.end;
  }

  /** Returns the tag and the content range of the next element. */
  private bounds(): { readonly tag: number; readonly from: number; readonly to: number } {
    const { bytes, end } = this;
    if (this.at + 2 > end) throw new DerError('it ends too early');
    const tag = bytes[this.at]!;
    let length = bytes[this.at + 1]!;
    let from = this.at + 2;
    if (length >= 0x80) {
      const digits = length & 0x7f;
      if (digits === 0 || digits > 4 || from + digits > end) throw new DerError('a length cannot be read');
      length = bytes.readUIntBE(from, digits);
      from += digits;
    }
    if (from + length > end) throw new DerError('an element is longer than the message');
    return { tag, from, to: from + length };
  }

  /** Enters the next element, which must have this tag. */
  private enter(tag: number): DerReader {
    const next = this.bounds();
    if (next.tag !== tag)
      throw new DerError(`0x${next.tag.toString(16)} was found instead of 0x${tag.toString(16)}`);
    this.at = next.to;
    return new DerReader(this.bytes, next.from, next.to);
  }

  private content(tag: number): Buffer {
    const inner = this.enter(tag);
    return this.bytes.subarray(inner.at, inner.end);
  }

  /** Returns the next element unparsed, including its tag and length. */
  raw(): Buffer {
    const from = this.at;
    this.at = this.bounds().to;
    return this.bytes.subarray(from, this.at);
  }

  rest(): Buffer {
    const from = this.at;
    this.at = this.end;
    return this.bytes.subarray(from, this.end);
  }

  application(number: number): DerReader {
    return this.enter(tags.application | number);
  }

  sequence(): DerReader {
    return this.enter(tags.sequence);
  }

  /** Returns the field with this number, or null if it is absent. */
  optional(number: number): DerReader | null {
    return !this.isAtEnd && this.bytes[this.at] === (tags.context | number)
      ? this.enter(tags.context | number)
      : null;
  }

  field(number: number): DerReader {
    const found = this.optional(number);
    if (found === null) throw new DerError(`field ${number} is missing`);
    return found;
  }

  list<Item>(read: (item: DerReader) => Item): Item[] {
    const items = this.sequence();
    const found: Item[] = [];
    while (!items.isAtEnd) {
      if (found.length === itemsMax) throw new DerError(`a list has more than ${itemsMax} elements`);
      found.push(read(items));
    }
    return found;
  }

  /** Reads up to 48 bits. Kerberos uses at most 32, but some are encoded with the wrong sign. */
  integer(): number {
    const content = this.content(tags.integer);
    if (content.length === 0 || content.length > 6) throw new DerError('a number cannot be read');
    return content.readIntBE(0, content.length);
  }

  octets(): Buffer {
    return this.content(tags.octetString);
  }

  text(): string {
    return this.content(tags.generalString).toString('utf8');
  }

  objectId(): Buffer {
    return this.content(tags.objectId);
  }

  flags(): number {
    const content = this.content(tags.bitString);
    if (content.length === 0) throw new DerError('flags cannot be read');
    const bits = Buffer.alloc(4);
    content.copy(bits, 0, 1, Math.min(content.length, 5));
    return bits.readUInt32BE(0);
  }

  /** Seconds since 1970. */
  time(): number {
    const digits = this.content(tags.generalizedTime).toString('latin1');
    const match = /^(\d{4})(\d\d)(\d\d)(\d\d)(\d\d)(\d\d)Z$/.exec(digits);
    if (match === null) throw new DerError('a time cannot be read');
    const [year, month, day, hour, minute, second] = match.slice(1).map(Number);
    return Date.UTC(year!, month! - 1, day, hour, minute, second) / 1000;
  }
}
