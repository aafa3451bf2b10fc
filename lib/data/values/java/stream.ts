import { ByteReader } from '../byte-reader';
import { startsWith } from '../bytes';
import { wholeNumber, type Plain } from '../plain';
import { ValueFormatError } from '../decoded-value';
import { readUtf } from './blocks';
import { Block, isShort, shownPart, type JavaClassData, type Part } from './object';
import { legible, renderJavaObject } from './render';
import { fromModified } from './text';

/**
 * Reads Java serialization as plain data: no class is loaded and no code runs. Standard classes are shown as their
 * logical values, and other objects as their fields.
 */

export function isJavaObject(bytes: Uint8Array): boolean {
  return startsWith(bytes, [0xac, 0xed, 0, 5]);
}

/** The znodes in which Apache Flink stores its leader's address and session id. */
const flinkLeader = /\/(leader(\/.*)?|connection_info)$/;

/** A string or number, with its byte range. */
export interface Leaf {
  readonly from: number;
  readonly to: number;
  readonly value: Plain;
  /** Java's type code, or `T` for a string. */
  readonly type: string;
}

/** Returns a single value, or a list of several. `leaves` collects the values that can be replaced in place. */
export function readJavaObject(bytes: Uint8Array, path = '', leaves: Leaf[] | null = null): Plain {
  const reader = new ByteReader(bytes);
  reader.take(4);
  const parts = new JavaStream(reader, leaves).readAll();
  const [first = null, second = null] = parts;
  if (parts.length === 2 && typeof first === 'string' && flinkLeader.test(path))
    return new Map([
      ['leaderAddress', first],
      ['leaderSessionID', second],
    ]);
  return parts.length === 1 ? legible(first) : parts;
}

interface ClassDescription {
  readonly name: string;
  readonly flags: number;
  readonly fields: readonly (readonly [name: string, type: string])[];
  parent: ClassDescription | null;
}

function isDescription(part: Plain | ClassDescription): part is ClassDescription {
  return typeof part === 'object' && part !== null && 'flags' in part;
}

const hasOwnWriter = 1;
const isExternal = 4;

const primitives: Readonly<Record<string, (reader: ByteReader) => Plain>> = {
  B: (reader) => reader.i8(),
  C: (reader) => String.fromCharCode(reader.u16()),
  D: (reader) => reader.double(),
  F: (reader) => reader.float(),
  I: (reader) => reader.i32(),
  J: (reader) => wholeNumber(reader.i64()),
  S: (reader) => reader.i16(),
  Z: (reader) => reader.u8() !== 0,
};

/** Marks the end of a class's custom data. */
const end = Symbol('end');

class JavaStream {
  /** The handle table: later parts refer to earlier ones by index. */
  private readonly handles: (Plain | ClassDescription)[] = [];

  constructor(
    private readonly reader: ByteReader,
    private readonly leaves: Leaf[] | null,
  ) {}

  readAll(): readonly Plain[] {
    const parts: Part[] = [];
    while (this.reader.left > 0) {
      const part = this.content();
      if (part !== end) add(parts, part);
    }
    if (parts.length === 0) throw new ValueFormatError('nothing serialised');
    return parts.map(shownPart);
  }

  private value(): Plain {
    const part = this.content();
    if (part === end || part instanceof Block) throw new ValueFormatError('expected a value');
    return part;
  }

  private content(): Part | typeof end {
    return this.reader.part(() => {
      const { reader } = this;
      switch (reader.u8()) {
        case 0x70:
          return null;
        case 0x71:
          return this.reference();
        case 0x73:
          return this.object();
        case 0x74:
          return this.remember(this.leaf('T', () => readUtf(reader)));
        case 0x75:
          return this.array();
        case 0x76:
          return this.remember(`class ${this.description()?.name ?? ''}`);
        case 0x77:
          return new Block().add(reader.take(reader.u8()));
        case 0x78:
          return end;
        case 0x79:
          this.handles.length = 0;
          return this.content();
        case 0x7a:
          return new Block().add(reader.take(reader.u32()));
        case 0x7c:
          return this.remember(fromModified(reader.take(Number(reader.u64()))));
        case 0x7e: {
          this.description();
          const handle = this.reserve();
          return this.settle(handle, this.value());
        }
        default:
          throw new ValueFormatError('an unknown part');
      }
    });
  }

  private remember<T extends Plain | ClassDescription>(part: T): T {
    this.handles.push(part);
    return part;
  }

  /** Reserves a handle for the value that starts here, because its own parts may refer to it. */
  private reserve(name = ''): number {
    return this.handles.push(`(the ${name} above)`) - 1;
  }

  /** References repeat a short value. For long or cyclic values, they only show the name. */
  private settle(handle: number, found: Plain): Plain {
    if (isShort(found)) this.handles[handle] = found;
    return found;
  }

  private reference(): Plain {
    const found = this.handles[this.reader.u32() - 0x7e_0000];
    if (found === undefined) throw new ValueFormatError('a reference to nothing');
    return isDescription(found) ? `class ${found.name}` : found;
  }

  private description(): ClassDescription | null {
    return this.reader.part(() => {
      const { reader } = this;
      const tag = reader.u8();
      if (tag === 0x70) return null;
      if (tag === 0x71) {
        const found = this.handles[reader.u32() - 0x7e_0000];
        if (found === undefined || !isDescription(found)) throw new ValueFormatError('no class');
        return found;
      }
      if (tag === 0x7d) return this.proxy();
      if (tag !== 0x72) throw new ValueFormatError('no class');
      const name = readUtf(reader);
      reader.take(8);
      const handle = this.reserve();
      const flags = reader.u8();
      const fields: (readonly [string, string])[] = [];
      for (let left = reader.u16(); left > 0; left -= 1) fields.push(this.field());
      const found: ClassDescription = { name, flags, fields, parent: null };
      this.handles[handle] = found;
      this.ownParts();
      found.parent = this.description();
      return found;
    });
  }

  /** Reads a dynamic proxy class, which is named after its interfaces. */
  private proxy(): ClassDescription {
    const handle = this.reserve();
    const names: string[] = [];
    for (let left = this.reader.u32(); left > 0; left -= 1)
      names.push(this.reader.part(() => readUtf(this.reader)));
    const found: ClassDescription = { name: names.join(', '), flags: 2, fields: [], parent: null };
    this.handles[handle] = found;
    this.ownParts();
    found.parent = this.description();
    return found;
  }

  private field(): readonly [string, string] {
    const type = String.fromCharCode(this.reader.u8());
    const name = readUtf(this.reader);
    if (type === 'L' || type === '[') this.value();
    return [name, type];
  }

  /** Reads the output of a custom write method, up to its end marker. */
  private ownParts(): Part[] {
    const parts: Part[] = [];
    for (let part = this.content(); part !== end; part = this.content()) add(parts, part);
    return parts;
  }

  private typed(type: string): Plain {
    const read = primitives[type];
    return read === undefined ? this.value() : this.leaf(type, () => read(this.reader));
  }

  private leaf<T extends Plain>(type: string, read: () => T): T {
    const from = this.reader.at;
    const value = read();
    this.leaves?.push({ from, to: this.reader.at, value, type });
    return value;
  }

  private array(): Plain {
    const { name = '' } = this.description() ?? {};
    const handle = this.reserve('list');
    const length = this.reader.u32();
    if (name === '[B') return this.settle(handle, this.reader.take(length));
    const parts: Plain[] = [];
    for (let index = 0; index < length; index += 1)
      parts.push(this.reader.part(() => this.typed(name[1] ?? 'L')));
    return this.settle(handle, name === '[C' ? parts.join('') : parts);
  }

  private object(): Plain {
    const described = this.description();
    if (described === null) throw new ValueFormatError('an object without a class');
    const handle = this.reserve(described.name);
    const lineage: ClassDescription[] = [];
    for (let one: ClassDescription | null = described; one !== null; one = one.parent) {
      if (lineage.length > 50) throw new ValueFormatError('too many parents');
      lineage.unshift(one);
    }
    const levels = lineage.map(({ name, flags, fields: declared }): JavaClassData => {
      const external = (flags & isExternal) !== 0;
      const fields = new Map(
        (external ? [] : declared).map(([field, type]) => [field, this.typed(type)] as const),
      );
      return { name, fields, own: external || (flags & hasOwnWriter) !== 0 ? this.ownParts() : [] };
    });
    return this.settle(handle, renderJavaObject(levels));
  }
}

function add(parts: Part[], part: Part): void {
  const before = parts.at(-1);
  if (part instanceof Block && before instanceof Block) before.add(part.bytes);
  else parts.push(part);
}
