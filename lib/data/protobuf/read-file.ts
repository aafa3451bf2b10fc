import { fromBinary, type DescMessage } from '@bufbuild/protobuf';
import {
  FileDescriptorSetSchema,
  type DescriptorProto,
  type FileDescriptorProto,
} from '@bufbuild/protobuf/wkt';
import { foreignText } from '@/lib/base/file-text';
import { isReadable } from '@/lib/base/readable';
import { ByteReader } from '@/lib/data/values/byte-reader';
import { readWireValue } from '@/lib/data/values/proto/wire';
import { parseSource, type ParsedProtoType, type Source } from './source';

/** Reads an uploaded file: either `.proto` text or a compiled descriptor set. */

/** One `.proto` file, from its text or from a set. */
export interface ProtoUnit {
  readonly name: string;
  readonly from: string;
  readonly source: Source | null;
  readonly proto: FileDescriptorProto | null;
  readonly types: ReadonlyMap<string, boolean>;
}

export interface ProtoFile {
  readonly name: string;
  readonly bytes: Uint8Array;
}

/** Returns null if the file may be a descriptor set. Like protoc, it accepts any bytes in comments. */
function textOf({ name, bytes }: ProtoFile): string | null {
  const text = foreignText(bytes);
  return /\.proto$/i.test(name) || isReadable(text) ? text.replace(/\r\n?/g, '\n') : null;
}

/** Returns the `.proto` files in an upload. Throws if it has none. */
export function readFile(file: ProtoFile): ProtoUnit[] {
  const { name, bytes } = file;
  const text = textOf(file);
  if (text !== null) {
    const source = parseSource(text);
    const scope = source.package === '' ? '' : `.${source.package}`;
    const unit = { name, from: name, source, proto: null, types: new Map(typesOf(source.types, scope)) };
    if (unit.types.size === 0) throw new Error('it defines no message');
    return [unit];
  }
  try {
    limitMessages(new ByteReader(bytes), FileDescriptorSetSchema);
    const { file } = fromBinary(FileDescriptorSetSchema, bytes);
    if (file.length > 0 && file.every((proto) => proto.name !== '')) {
      return file.map((proto) => unitOf(stripped(proto), name));
    }
  } catch {
    // Other files can fail in any way. Reported below.
  }
  throw new Error(
    'it is neither a .proto text nor a descriptor set that protoc writes with --descriptor_set_out',
  );
}

/** Removes comments, services and custom options. They do not affect values, and are most of a large set. */
function stripped(proto: FileDescriptorProto): FileDescriptorProto {
  const extension = proto.extension.filter(
    ({ extendee }) => !/^\.google\.protobuf\.\w+Options$/.test(extendee),
  );
  return descriptorWith(proto, { service: [], extension, sourceCodeInfo: undefined });
}

/** Returns a changed copy with the same prototype, which holds the defaults of unset fields. */
export function descriptorWith(
  proto: FileDescriptorProto,
  changes: Partial<FileDescriptorProto>,
): FileDescriptorProto {
  const copy = Object.create(Object.getPrototypeOf(proto) as object) as FileDescriptorProto;
  return Object.assign(copy, proto, changes);
}

export function unitOf(proto: FileDescriptorProto, from: string): ProtoUnit {
  const scope = proto.package === '' ? '' : `.${proto.package}`;
  const types = new Map<string, boolean>(proto.enumType.map(({ name }) => [`${scope}.${name}`, true]));
  const add = (message: DescriptorProto, parent: string): void => {
    const name = `${parent}.${message.name}`;
    types.set(name, false);
    for (const one of message.enumType) types.set(`${name}.${one.name}`, true);
    for (const one of message.nestedType) add(one, name);
  };
  for (const message of proto.messageType) add(message, scope);
  return { name: proto.name, from, source: null, proto, types };
}

function* typesOf(
  types: Readonly<Record<string, ParsedProtoType>>,
  scope: string,
): Generator<[string, boolean]> {
  for (const [name, type] of Object.entries(types)) {
    if (type.values !== undefined) yield [`${scope}.${name}`, true];
    if (type.fields === undefined) continue;
    yield [`${scope}.${name}`, false];
    yield* typesOf(type.nested ?? {}, `${scope}.${name}`);
  }
}

/** Limits the number of messages before parsing, because the library allocates an object even for an empty one. */
function limitMessages(reader: ByteReader, message: DescMessage, budget = { messages: 150_000 }): void {
  while (reader.left > 0) {
    const tag = reader.count();
    const value = readWireValue(reader, tag % 8);
    const field = message.fields.find(({ number }) => number === Math.floor(tag / 8));
    if (field?.message === undefined || typeof value === 'bigint') continue;
    budget.messages -= 1;
    if (budget.messages < 0) throw new Error('too many messages');
    // Source comments are numerous, and do not count.
    if (field.name !== 'source_code_info') limitMessages(new ByteReader(value), field.message, budget);
  }
}
