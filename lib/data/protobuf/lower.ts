import { create, fromJson, type JsonValue } from '@bufbuild/protobuf';
import {
  DescriptorProtoSchema,
  Edition,
  EnumDescriptorProtoSchema,
  FeatureSetSchema,
  FieldDescriptorProtoSchema,
  FieldDescriptorProto_Label as Label,
  FieldDescriptorProto_Type as Type,
  FileDescriptorProtoSchema,
  type DescriptorProto,
  type EnumDescriptorProto,
  type FeatureSet,
  type FieldDescriptorProto,
  type FileDescriptorProto,
} from '@bufbuild/protobuf/wkt';
import type { ParsedProtoType, ParsedProtoField, Source } from './source';

/** Converts a parsed `.proto` file to a descriptor like protoc's, with only the parts needed to decode values. */

const scalars: Readonly<Record<string, Type>> = {
  double: Type.DOUBLE,
  float: Type.FLOAT,
  int64: Type.INT64,
  uint64: Type.UINT64,
  int32: Type.INT32,
  fixed64: Type.FIXED64,
  fixed32: Type.FIXED32,
  bool: Type.BOOL,
  string: Type.STRING,
  bytes: Type.BYTES,
  uint32: Type.UINT32,
  sfixed32: Type.SFIXED32,
  sfixed64: Type.SFIXED64,
  sint32: Type.SINT32,
  sint64: Type.SINT64,
};

/** Resolves a field's type name from a scope such as `.shop.Order`. Throws if the type is not defined. */
export type Resolve = (name: string, scope: string, field: string) => { name: string; isEnum: boolean };

export function lowerSource(name: string, source: Source, resolve: Resolve): FileDescriptorProto {
  const scope = source.package === '' ? '' : `.${source.package}`;
  const types = Object.entries(source.types);
  const edition = types.find(([, type]) => type.edition !== undefined)?.[1].edition ?? 'proto3';
  const isOld = edition === 'proto2' || edition === 'proto3';
  const { messages, enums, extensions } = membersOf(source.types, scope, resolve);
  return create(FileDescriptorProtoSchema, {
    name,
    package: source.package,
    syntax: isOld ? edition : 'editions',
    edition: isOld ? Edition.EDITION_UNKNOWN : Edition[`EDITION_${edition}` as keyof typeof Edition],
    messageType: messages,
    enumType: enums,
    extension: extensions,
  });
}

function membersOf(types: Readonly<Record<string, ParsedProtoType>>, scope: string, resolve: Resolve) {
  const messages: DescriptorProto[] = [];
  const enums: EnumDescriptorProto[] = [];
  const extensions: FieldDescriptorProto[] = [];
  for (const [name, type] of Object.entries(types)) {
    if (type.values !== undefined) enums.push(enumOf(name, type));
    else if (type.fields !== undefined) messages.push(messageOf(name, type, scope, resolve));
    else if (type.extend !== undefined) {
      const field = type as unknown as ParsedProtoField;
      const extendee = resolve(type.extend, scope, name).name;
      // Custom options do not affect values.
      if (/^\.google\.protobuf\.\w+Options$/.test(extendee)) continue;
      extensions.push({ ...fieldOf(name, field, scope, resolve, types), extendee });
    }
  }
  return { messages, enums, extensions };
}

function featuresOf(options: ParsedProtoType['options']): FeatureSet | undefined {
  if (options?.features === undefined) return undefined;
  return fromJson(FeatureSetSchema, options.features as JsonValue, { ignoreUnknownFields: true });
}

function enumOf(name: string, { values = {}, options }: ParsedProtoType): EnumDescriptorProto {
  return create(EnumDescriptorProtoSchema, {
    name,
    value: Object.entries(values).map(([word, number]) => ({ name: word, number })),
    options: { features: featuresOf(options) },
  });
}

function messageOf(name: string, type: ParsedProtoType, parent: string, resolve: Resolve): DescriptorProto {
  const scope = `${parent}.${name}`;
  const { fields = {}, oneofs = {}, nested = {}, options } = type;
  const { messages, enums, extensions } = membersOf(nested, scope, resolve);
  const groups = Object.keys(oneofs);
  const message = create(DescriptorProtoSchema, {
    name,
    oneofDecl: groups.map((group) => ({ name: group })),
    nestedType: messages,
    enumType: enums,
    extension: extensions,
    options: { features: featuresOf(options) },
  });
  for (const [word, field] of Object.entries(fields)) {
    if (field.extend !== undefined) continue;
    const made = fieldOf(word, field, scope, resolve, nested);
    const group = groups.findIndex((one) => oneofs[one]!.oneof.includes(word));
    if (group >= 0) made.oneofIndex = group;
    if (field.keyType !== undefined) message.nestedType.push(entryOf(made, field.keyType, scope));
    message.field.push(made);
  }
  return message;
}

function fieldOf(
  name: string,
  field: ParsedProtoField,
  scope: string,
  resolve: Resolve,
  siblings: Readonly<Record<string, ParsedProtoType>>,
): FieldDescriptorProto {
  const scalar = Object.hasOwn(scalars, field.type) ? scalars[field.type] : undefined;
  const type = scalar === undefined ? resolve(field.type, scope, name) : null;
  const isGroup = Object.hasOwn(siblings, field.type) && siblings[field.type]!.group === true;
  const { json_name: jsonName, packed, proto3_optional: isOptional } = field.options ?? {};
  const made = create(FieldDescriptorProtoSchema, {
    name: isGroup ? field.type.toLowerCase() : name,
    number: field.id,
    label:
      field.rule === 'repeated' || field.keyType !== undefined
        ? Label.REPEATED
        : field.rule === 'required'
          ? Label.REQUIRED
          : Label.OPTIONAL,
    type: scalar ?? (type!.isEnum ? Type.ENUM : isGroup ? Type.GROUP : Type.MESSAGE),
    typeName: type?.name ?? '',
    jsonName: typeof jsonName === 'string' ? jsonName : camelCase(name),
    options: { features: featuresOf(field.options) },
  });
  if (typeof packed === 'boolean') made.options!.packed = packed;
  if (isOptional === true) made.proto3Optional = true;
  return made;
}

/** A map is a list of key-value messages. Creates their type, and changes the field to refer to it. */
function entryOf(field: FieldDescriptorProto, keyType: string, scope: string): DescriptorProto {
  const camel = camelCase(field.name);
  const name = `${camel.charAt(0).toUpperCase()}${camel.slice(1)}Entry`;
  const value = create(FieldDescriptorProtoSchema, {
    name: 'value',
    number: 2,
    label: Label.OPTIONAL,
    jsonName: 'value',
    type: field.type,
    typeName: field.typeName,
  });
  const key = create(FieldDescriptorProtoSchema, {
    name: 'key',
    number: 1,
    label: Label.OPTIONAL,
    jsonName: 'key',
    type: scalars[keyType],
  });
  field.type = Type.MESSAGE;
  field.typeName = `${scope}.${name}`;
  return create(DescriptorProtoSchema, { name, field: [key, value], options: { mapEntry: true } });
}

function camelCase(name: string): string {
  return name.replace(/_+(.?)/g, (_, letter: string) => letter.toUpperCase());
}
