import { z } from 'zod';

/** Models send null for what they leave out, and text for other types. Only unambiguous values are converted. */

export const isRecord = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

function parsedOrSame(text: string): unknown {
  try {
    return (JSON.parse(/^\s*(true|false)\s*$/i.test(text) ? text.toLowerCase() : text) as unknown) ?? text;
  } catch {
    return text;
  }
}

/** Returns the value in the types of the schema, which still has to validate it. */
export function lenient(schema: z.core.$ZodType, given: unknown): unknown {
  if (schema instanceof z.ZodOptional || schema instanceof z.ZodDefault)
    return given === null ? undefined : lenient(schema.unwrap(), given);
  const isJson = [z.ZodNumber, z.ZodBoolean, z.ZodArray, z.ZodObject].some((type) => schema instanceof type);
  const value = isJson && typeof given === 'string' ? parsedOrSame(given) : given;
  if (schema instanceof z.ZodArray && Array.isArray(value))
    return value.map((item) => lenient(schema.element, item));
  if (!(schema instanceof z.ZodObject) || !isRecord(value)) return value;
  const fields = Object.entries(schema.shape as z.ZodRawShape).filter(([name]) => name in value);
  return {
    ...value,
    ...Object.fromEntries(fields.map(([name, field]) => [name, lenient(field, value[name])])),
  };
}
