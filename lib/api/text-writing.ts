import { z } from 'zod';
import { escapeChoices, keyValueFormats } from './text-choices';

/** How a replacement or a substitution rule writes its text, and what a review says about the result. */

export const textWriting = z.object({
  escapes: z
    .enum(escapeChoices)
    .optional()
    .describe('Whether new text gets quotes and escapes. The default, auto, adds them unless it has its own'),
  keyValueFormat: z
    .enum(keyValueFormats)
    .optional()
    .describe('The format of values that could be Java properties or .env'),
});
export type TextWriting = z.infer<typeof textWriting>;

/** A field that an application will read as something other than what was typed. Long texts are cut. */
export const misreadField = z.object({
  typed: z.string(),
  /** Null if it is not one valid value. */
  reads: z.string().nullable(),
  type: z.enum(['text', 'number', 'boolean', 'null', 'date']),
  /** The text has its own quotes or escapes, so this reading is probably the intended one. */
  isSpelled: z.boolean().optional(),
  /** Set if the value needs `keyValueFormat`. `reads` is then what Java reads. */
  dotenv: z.string().nullable().optional(),
});
export type MisreadField = z.infer<typeof misreadField>;

/** Only the first entries of `listed` have a `field`, and only if the caller may see the value. */
export const misreadValues = z.object({
  count: z.int(),
  listed: z.array(z.object({ path: z.string(), field: misreadField.optional() })),
});
export type MisreadValues = z.infer<typeof misreadValues>;
