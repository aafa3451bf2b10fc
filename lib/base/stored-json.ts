import type { z } from 'zod';

/** Its `storedSubject` says what cannot be read, and quotes nothing of it. */
export const unusableData = (subject: string, reason: string): Error =>
  Object.assign(new Error(`The stored ${subject} cannot be read: ${reason}.`), { storedSubject: subject });

/**
 * Reads JSON that this or an earlier release stored. The schema gives defaults to fields that earlier releases lack. It should check the
 * shape only: a limit on input may become stricter after a value was stored.
 *
 * @param subject Names the value in an error, such as `job`.
 */
export function parseStored<Value>(schema: z.ZodType<Value>, text: string, subject: string): Value {
  const damaged = (reason: string): Error => unusableData(subject, reason);
  let json: unknown;
  try {
    json = JSON.parse(text);
  } catch {
    // The parser's message would quote the text, which may be a secret.
    throw damaged('it is not valid JSON');
  }
  const result = schema.safeParse(json);
  if (result.success) return result.data;
  const { path, message } = result.error.issues[0]!;
  throw damaged(path.length === 0 ? message : `${path.join('.')}: ${message}`);
}

/** Like `parseStored`, for rows that often repeat the text of the one before. They then share the value, so do not change it. */
export function storedReader<Value>(schema: z.ZodType<Value>, subject: string): (text: string) => Value {
  let last: { readonly text: string; readonly value: Value } | undefined;
  return (text) => {
    if (last?.text !== text) last = { text, value: parseStored(schema, text, subject) };
    return last.value;
  };
}

/** Reads each row, so that a damaged one does not hide the others. Its error is added to `unusable`. */
export function usableRows<Row, Value>(
  rows: readonly Row[],
  unusable: Error[],
  read: (row: Row) => Value,
): Value[] {
  return rows.flatMap((row) => {
    try {
      return [read(row)];
    } catch (error) {
      unusable.push(error as Error);
      return [];
    }
  });
}

export const parseStoredOrNull = <Value>(
  schema: z.ZodType<Value>,
  text: string | null,
  subject: string,
): Value | null => (text === null ? null : parseStored(schema, text, subject));
