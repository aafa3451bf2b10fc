import type { z } from 'zod';

/**
 * Reads JSON that this or an earlier release stored. The schema gives defaults to fields that earlier releases lack. It should check the
 * shape only: a limit on input may become stricter after a value was stored.
 *
 * @param subject Names the value in an error, such as `job`.
 */
export function parseStored<Value>(schema: z.ZodType<Value>, text: string, subject: string): Value {
  const damaged = (reason: string): Error => new Error(`The stored ${subject} cannot be read: ${reason}.`);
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

export const parseStoredOrNull = <Value>(
  schema: z.ZodType<Value>,
  text: string | null,
  subject: string,
): Value | null => (text === null ? null : parseStored(schema, text, subject));
