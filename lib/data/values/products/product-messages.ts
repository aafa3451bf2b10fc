import type { Plain } from '../plain';
import { readMessage, type Message } from '../protobuf';
import { writeMessage } from '../protobuf-write';
import { ValueFormatError, attempt } from '../decoded-value';

/** A product's protobuf messages. They are identified by the end of their path, or else by their fields. */
export interface ProductMessages {
  readonly byPath: readonly (readonly [path: RegExp, message: Message])[];
  /** Messages that are distinctive enough to be recognized at any path. */
  readonly byFields: readonly (readonly [
    message: Message,
    isLikely: (found: ReadonlyMap<string, Plain>) => boolean,
  ])[];
}

type Found = ReadonlyMap<string, Plain>;

function messageOf(
  bytes: Uint8Array,
  path: string,
  { byPath, byFields: fallbacks }: ProductMessages,
): readonly [Message, Found] {
  for (const [end, message] of byPath) {
    const found = end.test(path) ? attempt(() => readMessage(bytes, message) as Found) : null;
    if (found !== null && isComplete(found, message)) return [message, found];
  }
  for (const [message, isLikely] of fallbacks) {
    const found = attempt(() => readMessage(bytes, message, true) as Found);
    if (found !== null && isLikely(found)) return [message, found];
  }
  throw new ValueFormatError('no such message');
}

function isComplete(found: Found, message: Message): boolean {
  const fields = Object.values(message.fields);
  return (
    fields.every(([name, , count]) => count !== 'one' || found.has(name)) &&
    fields.some(([name]) => found.has(name))
  );
}

export function readProductMessage(bytes: Uint8Array, path: string, form: ProductMessages): Plain {
  return messageOf(bytes, path, form)[1];
}

/** Encodes the value with the message type of `before`. */
export function writeProductMessage(
  value: Plain,
  before: Uint8Array,
  path: string,
  form: ProductMessages,
): Uint8Array {
  return writeMessage(value, messageOf(before, path, form)[0]);
}
