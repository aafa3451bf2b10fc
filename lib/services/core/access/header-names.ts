import { notUtf8Message, textOfHeader } from '@/lib/access/header-text';
import { ApiError } from '@/lib/api/errors';
import { groupsOfHeader } from './header-groups';

/** Reads the names in a proxy's headers. A bad name is refused, because a repaired one could be that of another user. */

/** These would disrupt a log line or a table, or cannot be stored. */
const forbidden = /[\p{Cc}\p{Cs}\u2028-\u202e\u2066-\u2069]/u;

function textOf(header: string, value: string | null): string {
  const text = textOfHeader(value ?? '');
  if (text === null) throw new ApiError('BAD_REQUEST', notUtf8Message(header));
  return text;
}

function checked(header: string, name: string): string {
  if (!forbidden.test(name)) return name;
  throw new ApiError('BAD_REQUEST', `A name in the header ${header} has a control character.`);
}

/** Returns null if the header is missing or empty. */
export function userIn(header: string, value: string | null, lengthMax: number): string | null {
  const name = checked(header, textOf(header, value));
  const { length } = [...name];
  if (length <= lengthMax) return name === '' ? null : name;
  throw new ApiError(
    'BAD_REQUEST',
    `The name in the header ${header} can have at most ${lengthMax} characters; this one has ${length}.`,
  );
}

export const groupsIn = (header: string, value: string | null, separator: string): readonly string[] =>
  groupsOfHeader(textOf(header, value), separator).map((name) => checked(header, name));
