import type { Plain } from '../plain';
import { readMessage, type Message } from '../protobuf';
import { writeMessage } from '../protobuf-write';
import { Unreadable, attempt } from '../reading';

/** A product's protobuf messages. They are identified by the end of their path, or else by their fields. */
export interface MessageForm {
  readonly byPath: readonly (readonly [path: RegExp, message: Message])[];
  /** Messages that are distinctive enough to be recognized at any path. */
  readonly byLook: readonly (readonly [
    message: Message,
    isLikely: (found: ReadonlyMap<string, Plain>) => boolean,
  ])[];
}

type Found = ReadonlyMap<string, Plain>;

function messageOf(
  bytes: Uint8Array,
  path: string,
  { byPath, byLook }: MessageForm,
): readonly [Message, Found] {
  for (const [end, message] of byPath) {
    const found = end.test(path) ? attempt(() => readMessage(bytes, message) as Found) : null;
    if (found !== null && isWhole(found, message)) return [message, found];
  }
  for (const [message, isLikely] of byLook) {
    const found = attempt(() => readMessage(bytes, message, true) as Found);
    if (found !== null && isLikely(found)) return [message, found];
  }
  throw new Unreadable('no such message');
}

function isWhole(found: Found, message: Message): boolean {
  const fields = Object.values(message.fields);
  return (
    fields.every(([name, , count]) => count !== 'one' || found.has(name)) &&
    fields.some(([name]) => found.has(name))
  );
}

export function readByForm(bytes: Uint8Array, path: string, form: MessageForm): Plain {
  return messageOf(bytes, path, form)[1];
}

/** Encodes the value with the message type of `before`. */
export function writeByForm(value: Plain, before: Uint8Array, path: string, form: MessageForm): Uint8Array {
  return writeMessage(value, messageOf(before, path, form)[0]);
}
