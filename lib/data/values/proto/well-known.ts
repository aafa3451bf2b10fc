import { fromBinary, toJson, type DescMessage, type JsonValue } from '@bufbuild/protobuf';
import type { Plain } from '../plain';
import { attempt } from '../decoded-value';

/** Google's well-known types with a special JSON form, such as timestamps. */
const special = new Set(
  [
    'Timestamp',
    'Duration',
    'FieldMask',
    'Struct',
    'Value',
    'ListValue',
    'DoubleValue',
    'FloatValue',
    'Int64Value',
    'UInt64Value',
    'Int32Value',
    'UInt32Value',
    'BoolValue',
    'StringValue',
    'BytesValue',
  ].map((name) => `google.protobuf.${name}`),
);
/** Limits memory, because the library allocates an object for each part. */
const bytesMax = 65_536;

/** Returns null for other types, and for values without a JSON form, such as a time after the year 9999. */
export function wellKnown(message: DescMessage, bytes: Uint8Array): { readonly value: Plain } | null {
  if (!special.has(message.typeName) || bytes.length > bytesMax) return null;
  return attempt(() => {
    const read = fromBinary(message, bytes);
    // The JSON form would hide unknown fields.
    return (read.$unknown?.length ?? 0) > 0 ? null : { value: plainOf(toJson(message, read)) };
  });
}

function plainOf(json: JsonValue): Plain {
  if (Array.isArray(json)) return json.map(plainOf);
  if (typeof json !== 'object' || json === null) return json;
  return new Map(Object.entries(json).map(([name, value]) => [name, plainOf(value)]));
}
