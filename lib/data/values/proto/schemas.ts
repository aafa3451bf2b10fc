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
import { attempt, type Schema } from '../reading';
import { readDescribed } from './read';

/** Messages by the descriptors that users added. Loaded when there are any. */

/** `set` is what the console's server made of the files: whole, and in the order of their imports. */
export function openSchemas(set: Uint8Array): Registry {
  return createFileRegistry(fromBinary(FileDescriptorSetSchema, set));
}

/** How values of a message are read and written; null where no file defines it. */
export function schemaOf(registry: Registry, name: string): Schema | null {
  const message = registry.getMessage(name);
  if (message === undefined) return null;
  return {
    name,
    read: (bytes) =>
      attempt(() => {
        const { value, known, unknown } = readDescribed(bytes, message, registry);
        const text = unknown === 0 ? null : decodeText(bytes);
        // Many a text can be read as fields that no message has.
        return known === 0 || (text !== null && isReadable(text)) ? null : plainText(value);
      }),
    write: (text) => toBinary(message, fromJson(message, parseExact(text), { registry })),
  };
}

/** Long numbers become texts, which protobuf's JSON allows: a double would change their last digits. */
function parseExact(text: string): JsonValue {
  const exact = text.replace(/"(?:[^"\\]|\\.)*"|-?\d{16,}(?![\d.eE])/g, (part) =>
    part.startsWith('"') ? part : `"${part}"`,
  );
  return JSON.parse(exact) as JsonValue;
}
