import { fromBinary, toJson, type DescMessage, type JsonValue } from '@bufbuild/protobuf';
import type { Plain } from '../plain';
import { attempt } from '../reading';

/** Google's own messages that have a notation of their own in JSON, such as a time. */
const special = new Set(
  [
    ...['Timestamp', 'Duration', 'FieldMask', 'Struct', 'Value', 'ListValue'],
    ...['DoubleValue', 'FloatValue', 'Int64Value', 'UInt64Value', 'Int32Value', 'UInt32Value'],
    ...['BoolValue', 'StringValue', 'BytesValue'],
  ].map((name) => `google.protobuf.${name}`),
);
/** The library makes an object for each part of them. */
const bytesMax = 65_536;

/** Null where it is none of them, or has no such notation: a time after the year 9999, for example. */
export function wellKnown(message: DescMessage, bytes: Uint8Array): { readonly value: Plain } | null {
  if (!special.has(message.typeName) || bytes.length > bytesMax) return null;
  return attempt(() => {
    const read = fromBinary(message, bytes);
    // Fields that it does not name must not vanish.
    return (read.$unknown?.length ?? 0) > 0 ? null : { value: plainOf(toJson(message, read)) };
  });
}

function plainOf(json: JsonValue): Plain {
  if (Array.isArray(json)) return json.map(plainOf);
  if (typeof json !== 'object' || json === null) return json;
  return new Map(Object.entries(json).map(([name, value]) => [name, plainOf(value)]));
}
