import { z } from 'zod';

/** A browser does not show why a download was refused, so pages ask first. */
export const downloadQuery = z.object({
  /** Answers 204 in place of the file, or with the same refusal. */
  check: z.literal('1').optional(),
});
