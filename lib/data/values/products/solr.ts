import { ByteReader } from '../byte-reader';
import { decodeText } from '../bytes';
import { entriesOf, wholeNumber, type Plain } from '../plain';
import { ValueFormatError } from '../decoded-value';

/** Responses of Apache Solr's Overseer in the javabin format: a version, then values that each start with a type tag. */

const version = 2;
const kinds = { text: 1, int: 2, long: 3, list: 4, orderedMap: 5, namedList: 6, knownText: 7 } as const;
/** Ends a list without a count. */
const end = Symbol('end');

/** The format has no magic number, so the whole value must be a map with string keys. */
export function readSolr(bytes: Uint8Array): Plain {
  const kind = (bytes[1] ?? 0) >> 5;
  if (bytes[0] !== version || (kind !== kinds.orderedMap && kind !== kinds.namedList))
    throw new ValueFormatError('not a Solr value');
  const decoder = new Decoder(new ByteReader(bytes.subarray(1)));
  const value = decoder.value();
  if (decoder.reader.left > 0 || decoder.names === 0) throw new ValueFormatError('not a Solr value');
  return value;
}

class Decoder {
  names = 0;
  /** Each name is written once, and later referenced by index. */
  private readonly known: string[] = [];

  constructor(readonly reader: ByteReader) {}

  value(): Plain {
    const found = this.next();
    if (found === end) throw new ValueFormatError('expected a value');
    return found;
  }

  private next(): Plain | typeof end {
    return this.reader.part(() => {
      const tag = this.reader.u8();
      switch (tag >> 5) {
        case 0:
          return this.other(tag);
        case kinds.text:
          return this.text(this.size(tag));
        case kinds.int:
        case kinds.long:
          return wholeNumber(BigInt(tag & 15) | ((tag & 16) === 0 ? 0n : this.reader.varint() << 4n));
        case kinds.list:
          return Array.from({ length: this.size(tag) }, () => this.value());
        case kinds.knownText:
          return this.knownText(this.number(tag));
        default:
          return this.map(this.size(tag));
      }
    });
  }

  private other(tag: number): Plain | typeof end {
    const { reader } = this;
    switch (tag) {
      case 0:
        return null;
      case 1:
      case 2:
        return tag === 1;
      case 3:
        return reader.i8();
      case 4:
        return reader.i16();
      case 5:
        return reader.double();
      case 6:
        return reader.i32();
      case 7:
        return wholeNumber(reader.i64());
      case 8:
        return reader.float();
      case 9:
        return new Date(Number(reader.i64())).toISOString();
      case 10:
        return this.map(this.checkCount(reader.count()));
      case 13:
        return reader.take(reader.count());
      case 14:
        return this.upToEnd();
      case 15:
        return end;
      default:
        throw new ValueFormatError('an unknown kind');
    }
  }

  /** Validates a count: each item takes at least one byte. */
  private checkCount(count: number): number {
    if (count > this.reader.left) throw new ValueFormatError('cut off');
    return count;
  }

  private number(tag: number): number {
    const short = tag & 31;
    return short < 31 ? short : 31 + this.reader.count();
  }

  private size(tag: number): number {
    return this.checkCount(this.number(tag));
  }

  private text(length: number): string {
    const text = decodeText(this.reader.take(length));
    if (text === null) throw new ValueFormatError('not text');
    return text;
  }

  private knownText(index: number): string {
    if (index > 0) {
      const found = this.known[index - 1];
      if (found === undefined) throw new ValueFormatError('a reference to an unknown name');
      return found;
    }
    const tag = this.reader.u8();
    if (tag >> 5 !== kinds.text) throw new ValueFormatError('not text');
    const text = this.text(this.size(tag));
    this.known.push(text);
    return text;
  }

  private map(count: number): Plain {
    const entries = Array.from({ length: count }, () => {
      const name = this.value();
      if (typeof name !== 'string') throw new ValueFormatError('an invalid map key');
      this.names += 1;
      return [name, this.value()] as const;
    });
    return entriesOf(entries);
  }

  private upToEnd(): Plain {
    const found: Plain[] = [];
    for (let part = this.next(); part !== end; part = this.next()) found.push(part);
    return found;
  }
}
