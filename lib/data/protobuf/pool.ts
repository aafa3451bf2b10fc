import { create, createFileRegistry, equals, toBinary } from '@bufbuild/protobuf';
import {
  FileDescriptorProtoSchema,
  FileDescriptorSetSchema,
  file_google_protobuf_any,
  file_google_protobuf_api,
  file_google_protobuf_descriptor,
  file_google_protobuf_duration,
  file_google_protobuf_empty,
  file_google_protobuf_field_mask,
  file_google_protobuf_source_context,
  file_google_protobuf_struct,
  file_google_protobuf_timestamp,
  file_google_protobuf_type,
  file_google_protobuf_wrappers,
  type DescriptorProto,
  type FileDescriptorProto,
} from '@bufbuild/protobuf/wkt';
import type { ProtoFileError } from './file-error';
import { lowerSource } from './lower';
import { descriptorWith, readFile, unitOf, type ProtoFile, type ProtoUnit } from './read-file';
import { SourceError, lineNumberOf, type Source } from './source';

/**
 * Builds one descriptor set from all uploaded `.proto` files and protoc sets. A file that is broken, or depends on a
 * broken one, is excluded and reported. Imports are not followed: a type is found in any file that defines it, because
 * people upload files without their folders.
 */

export interface Pool {
  /** A FileDescriptorSet in dependency order. */
  readonly set: Uint8Array;
  /** The full names of the messages in each file. */
  readonly messages: ReadonlyMap<string, readonly string[]>;
  readonly faults: readonly ProtoFileError[];
}

const descriptorsMax = 2_000;

const builtIn: readonly ProtoUnit[] = [
  file_google_protobuf_any,
  file_google_protobuf_api,
  file_google_protobuf_descriptor,
  file_google_protobuf_duration,
  file_google_protobuf_empty,
  file_google_protobuf_field_mask,
  file_google_protobuf_source_context,
  file_google_protobuf_struct,
  file_google_protobuf_timestamp,
  file_google_protobuf_type,
  file_google_protobuf_wrappers,
].map(({ proto }) => unitOf(proto, ''));

export function makePool(files: readonly ProtoFile[]): Pool {
  const faults: ProtoFileError[] = [];
  let units = unitsOf(files, faults);
  for (;;) {
    const types = new Map(
      [...builtIn, ...units].flatMap((unit) =>
        [...unit.types].map(([name, isEnum]) => [name, { unit, isEnum }] as const),
      ),
    );
    const made = new Map<ProtoUnit, FileDescriptorProto>();
    for (const unit of [...builtIn, ...units]) {
      try {
        made.set(unit, linked(unit, types));
      } catch (error) {
        faults.push(errorOf(unit.from, error));
      }
    }
    if (made.size === builtIn.length + units.length) {
      const broken = firstBroken(inOrder(made));
      if (broken === null) return poolOf(units, made, faults);
      const unit = units.find(({ name }) => name === broken.name);
      if (unit === undefined) throw new Error(broken.reason);
      faults.push({ file: unit.from, line: null, reason: broken.reason });
      made.delete(unit);
    }
    // Other files may depend on the removed ones, so link again.
    units = units.filter((unit) => made.has(unit));
  }
}

function errorOf(file: string, error: unknown): ProtoFileError {
  if (error instanceof SourceError) return { file, line: error.line, reason: error.message };
  return { file, line: null, reason: error instanceof Error ? error.message : String(error) };
}

/** Reads the `.proto` files in each upload. The first definition of a type wins. */
function unitsOf(files: readonly ProtoFile[], faults: ProtoFileError[]): ProtoUnit[] {
  const units: ProtoUnit[] = [];
  const owners = new Map(builtIn.flatMap((unit) => [...unit.types.keys()].map((type) => [type, unit])));
  for (const file of files) {
    try {
      for (const unit of readFile(file)) {
        const taken = unit.types.keys().find((type) => owners.has(type));
        if (taken !== undefined) {
          const owner = owners.get(taken)!;
          if (owner.from === '' || isSame(owner, unit)) continue;
          throw new Error(`${taken.slice(1)} is defined in ${owner.from} too`);
        }
        for (const type of unit.types.keys()) owners.set(type, unit);
        const isTaken = [...builtIn, ...units].some(({ name }) => name === unit.name);
        units.push(isTaken ? { ...unit, name: `${unit.from}/${unit.name}` } : unit);
        if (units.length > descriptorsMax)
          throw new Error(`more than ${descriptorsMax} .proto files in total`);
      }
    } catch (error) {
      faults.push(errorOf(file.name, error));
    }
  }
  return units;
}

/** Sets made with --include_imports often contain the same files. */
function isSame(one: ProtoUnit, other: ProtoUnit): boolean {
  if (one.proto !== null && other.proto !== null)
    return equals(FileDescriptorProtoSchema, one.proto, other.proto);
  return one.source !== null && one.source.text === other.source?.text;
}

type Types = ReadonlyMap<string, { readonly unit: ProtoUnit; readonly isEnum: boolean }>;

/** Returns the descriptor with its dependencies as imports. Throws if a type is not defined. */
function linked(unit: ProtoUnit, types: Types): FileDescriptorProto {
  const needed = new Set<string>();
  const note = (name: string): boolean => {
    const found = types.get(name);
    if (found !== undefined && found.unit !== unit) needed.add(found.unit.name);
    return found !== undefined;
  };
  const proto =
    unit.source !== null
      ? lowerSource(unit.name, unit.source, (name, scope, field) => {
          const full = fullName(name, scope, types);
          if (full !== null && note(full)) return { name: full, isEnum: types.get(full)!.isEnum };
          throw missing(unit.source!, name, field);
        })
      : unit.proto!;
  if (unit.source === null) requireTypes(proto, note);
  const lists = { publicDependency: [], weakDependency: [], optionDependency: [] };
  return descriptorWith(proto, { name: unit.name, dependency: [...needed], ...lists });
}

/** Resolves a name as protoc does: from the innermost scope outwards. */
function fullName(name: string, scope: string, types: Types): string | null {
  if (name.startsWith('.')) return types.has(name) ? name : null;
  for (let outer = scope; ; outer = outer.slice(0, outer.lastIndexOf('.'))) {
    if (types.has(`${outer}.${name}`)) return `${outer}.${name}`;
    if (outer === '') return null;
  }
}

function missing({ text, imports }: Source, name: string, field: string): SourceError {
  const escaped = name.replaceAll('.', String.raw`\.`);
  const line =
    lineNumberOf(text, new RegExp(String.raw`\b${escaped}(?:\s*>)?\s+${field}\s*=`, 'i')) ??
    lineNumberOf(text, new RegExp(String.raw`\b${escaped}\b`));
  const hint = imports.filter((one) => !one.startsWith('google/protobuf/'));
  const next = hint.length === 0 ? '' : `. Add the files that it imports: ${hint.join(', ')}`;
  return new SourceError(line, `${name} is not defined${next}`);
}

function requireTypes(proto: FileDescriptorProto, exists: (name: string) => boolean): void {
  const check = (names: readonly string[]): void => {
    const lost = names.find((name) => name !== '' && !exists(name));
    if (lost === undefined) return;
    const which = `${proto.name} needs ${lost.replace(/^\./, '')}, which is not defined`;
    throw new Error(`${which}. Write the set with --include_imports, or add the missing file`);
  };
  const visit = (message: DescriptorProto): void => {
    check([...message.field, ...message.extension].flatMap(({ typeName, extendee }) => [typeName, extendee]));
    message.nestedType.forEach(visit);
  };
  check(proto.extension.flatMap(({ typeName, extendee }) => [typeName, extendee]));
  proto.messageType.forEach(visit);
}

function inOrder(made: ReadonlyMap<ProtoUnit, FileDescriptorProto>): FileDescriptorProto[] {
  const byName = new Map(made.values().map((proto) => [proto.name, proto]));
  const ordered = new Set<FileDescriptorProto>();
  const open = new Set<string>();
  const add = (proto: FileDescriptorProto): void => {
    if (open.has(proto.name)) return;
    open.add(proto.name);
    for (const name of proto.dependency) add(byName.get(name)!);
    ordered.add(proto);
  };
  for (const [unit, proto] of made) if (unit.from !== '') add(proto);
  return [...ordered];
}

/** The library accepts all files or none, so this bisects to find the first one that it rejects. */
function firstBroken(files: readonly FileDescriptorProto[]): { name: string; reason: string } | null {
  const reasonOf = (count: number): string | null => {
    try {
      createFileRegistry(create(FileDescriptorSetSchema, { file: files.slice(0, count) }));
      return null;
    } catch (error) {
      return error instanceof Error ? error.message : String(error);
    }
  };
  if (reasonOf(files.length) === null) return null;
  let works = 0;
  let fails = files.length;
  while (fails - works > 1) {
    const middle = Math.floor((works + fails) / 2);
    if (reasonOf(middle) === null) works = middle;
    else fails = middle;
  }
  return { name: files[fails - 1]!.name, reason: reasonOf(fails)! };
}

/** Returns the types that protoc generates for map entries. */
function mapEntriesOf(proto: FileDescriptorProto): ReadonlySet<string> {
  const found = new Set<string>();
  const visit = (message: DescriptorProto, scope: string): void => {
    const name = `${scope}.${message.name}`;
    if (message.options?.mapEntry === true) found.add(name);
    for (const one of message.nestedType) visit(one, name);
  };
  for (const message of proto.messageType) visit(message, proto.package === '' ? '' : `.${proto.package}`);
  return found;
}

function poolOf(
  units: readonly ProtoUnit[],
  made: ReadonlyMap<ProtoUnit, FileDescriptorProto>,
  faults: readonly ProtoFileError[],
): Pool {
  const messages = new Map<string, string[]>();
  for (const { from, types, proto } of units) {
    const entries = proto === null ? new Set<string>() : mapEntriesOf(proto);
    const names = [...types].filter(([name, isEnum]) => !isEnum && !entries.has(name));
    messages.set(from, [...(messages.get(from) ?? []), ...names.map(([name]) => name.slice(1))]);
  }
  const set = create(FileDescriptorSetSchema, { file: inOrder(made) });
  return { set: toBinary(FileDescriptorSetSchema, set), messages, faults };
}
