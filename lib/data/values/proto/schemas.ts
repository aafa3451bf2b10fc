import {
  createFileRegistry,
  fromBinary,
  fromJson,
  toBinary,
  type JsonValue,
  type Registry,
} from '@bufbuild/protobuf';
import { FileDescriptorSetSchema } from '@bufbuild/protobuf/wkt';
import { isReadable } from '@/lib/base/readable';
import { decodeText } from '../bytes';
import { plainText } from '../plain';
import { attempt, type Schema } from '../decoded-value';
import { readDescribed } from './read';

/** Protobuf support for user-defined schemas. This module is only loaded if there are any. */

/** `set` is the server's FileDescriptorSet, which is complete and sorted in import order. */
export function openSchemas(set: Uint8Array): Registry {
  return createFileRegistry(fromBinary(FileDescriptorSetSchema, set));
}

/** Returns the reader and writer of a message type, or null if no file defines it. */
export function schemaOf(registry: Registry, name: string): Schema | null {
  const message = registry.getMessage(name);
  if (message === undefined) return null;
  return {
    name,
    read: (bytes) =>
      attempt(() => {
        const { value, known, unknown } = readDescribed(bytes, message, registry);
        const text = unknown === 0 ? null : decodeText(bytes);
        // Plain text often parses as unknown fields.
        return known === 0 || (text !== null && isReadable(text)) ? null : plainText(value);
      }),
    write: (text) => toBinary(message, fromJson(message, parseExact(text), { registry })),
  };
}

/** Long numbers become strings, which protobuf's JSON allows: a double would change their last digits. */
function parseExact(text: string): JsonValue {
  const exact = text.replace(/"(?:[^"\\]|\\.)*"|-?\d{16,}(?![\d.eE])/g, (part) =>
    part.startsWith('"') ? part : `"${part}"`,
  );
  return JSON.parse(exact) as JsonValue;
}
