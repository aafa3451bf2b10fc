import type { z } from 'zod';

type Definition = z.core.$ZodTypeDef & Record<string, unknown>;

const prepared = new WeakSet<object>();

function partsOf(def: Definition): unknown[] {
  // A union that tries its options would lose the message of an option that aborts.
  const options = def.discriminator === undefined ? [] : (def.options as unknown[]);
  return [def.innerType, def.in, def.out, def.element, ...options, ...Object.values(def.shape ?? {})];
}

/**
 * Makes every string in a schema fail early at its maximum length. By default, zod goes on to run patterns and
 * refinements over the whole string. It already checks the length of a list before its entries.
 */
export function lengthsFirst<Schema extends z.ZodType>(schema: Schema): Schema {
  if (prepared.has(schema)) return schema;
  prepared.add(schema);
  const def = schema._zod.def as Definition;
  for (const { _zod: check } of def.checks ?? [])
    if (check.def.check === 'max_length') check.def.abort = true;
  for (const part of partsOf(def)) if (part !== undefined) lengthsFirst(part as z.ZodType);
  return schema;
}
