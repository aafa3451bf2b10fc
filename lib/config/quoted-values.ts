import { z } from 'zod';

/**
 * Templates put quotes around every value. Where a setting needs a number or a boolean, the quotes are removed. A setting
 * that also accepts a file name, such as `ssh.config`, reads `"false"` as a name.
 */

/**
 * Only spellings with one meaning: `010` may be octal, and `30.000` may be thirty thousand. More digits would lose
 * precision, and no setting allows them.
 */
export const quotedNumber = /^-?(0|[1-9]\d{0,14})(\.\d{1,2})?$/;
/** The spellings of YAML. Python's templates write `True`. */
export const quotedBooleans: ReadonlyMap<string, boolean> = new Map([
  ...['true', 'True', 'TRUE'].map((text) => [text, true] as const),
  ...['false', 'False', 'FALSE'].map((text) => [text, false] as const),
]);

type Schema = z.core.$ZodType;

/** The schemas that check the input, without their wrappers and unions. */
function formsOf(schema: Schema): Schema[] {
  if (schema instanceof z.ZodUnion) return schema.options.flatMap(formsOf);
  if (schema instanceof z.ZodPipe)
    return formsOf(schema.in instanceof z.ZodTransform ? schema.out : schema.in);
  const wrappers = [z.ZodOptional, z.ZodNullable, z.ZodDefault, z.ZodPrefault, z.ZodReadonly];
  const isWrapper = wrappers.some((wrapper) => schema instanceof wrapper);
  return isWrapper ? formsOf((schema as z.ZodOptional).unwrap()) : [schema];
}

function takes(form: Schema, value: number | boolean): boolean {
  if (form instanceof z.ZodLiteral) return form.values.has(value);
  return form instanceof (typeof value === 'number' ? z.ZodNumber : z.ZodBoolean);
}

function fieldSchemas(form: Schema, key: string): Schema[] {
  if (form instanceof z.ZodRecord) return [form.valueType];
  return form instanceof z.ZodObject && Object.hasOwn(form.shape, key) ? [form.shape[key]] : [];
}

/**
 * `schemas` are those that may apply to `value`. Text that one of them accepts stays text. Returns a copy, because the
 * aliases of YAML share their objects.
 */
export function withoutQuotes(value: unknown, schemas: readonly Schema[]): unknown {
  const forms = schemas.flatMap(formsOf);
  if (typeof value === 'string') {
    const meant = quotedNumber.test(value) ? Number(value) : quotedBooleans.get(value);
    if (meant === undefined || !forms.some((form) => takes(form, meant))) return value;
    return schemas.some((schema) => z.safeParse(schema, value).success) ? value : meant;
  }
  if (forms.length === 0 || typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) {
    const elements = forms.flatMap((form) => (form instanceof z.ZodArray ? [form.element] : []));
    return value.map((item) => withoutQuotes(item, elements));
  }
  if (Object.getPrototypeOf(value) !== Object.prototype) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, field]) => {
      const own = forms.flatMap((form) => fieldSchemas(form, key));
      return [key, withoutQuotes(field, own)];
    }),
  );
}
