import { create, fromBinary, toBinary } from '@bufbuild/protobuf';
import { FileDescriptorSetSchema, type DescriptorProto } from '@bufbuild/protobuf/wkt';

/** Filters the protobuf settings for a user who sees only part of the tree. Pure. */

const namesIn = (prefix: string, { name, nestedType }: DescriptorProto): string[] => [
  `${prefix}${name}`,
  ...nestedType.flatMap((nested) => namesIn(`${prefix}${name}.`, nested)),
];

/** Returns the descriptors that define these messages, and their dependencies. */
export function descriptorsOf(set: Uint8Array, messages: ReadonlySet<string>): Uint8Array {
  const { file: all } = fromBinary(FileDescriptorSetSchema, set);
  const byName = new Map(all.map((file) => [file.name, file]));
  const wanted = new Set<string>();
  const want = (name: string): void => {
    if (wanted.has(name)) return;
    wanted.add(name);
    byName.get(name)?.dependency.forEach(want);
  };
  for (const { name, package: of, messageType } of all) {
    const prefix = of === '' ? '' : `${of}.`;
    if (messageType.some((type) => namesIn(prefix, type).some((full) => messages.has(full)))) want(name);
  }
  const file = all.filter(({ name }) => wanted.has(name));
  return toBinary(FileDescriptorSetSchema, create(FileDescriptorSetSchema, { file }));
}
