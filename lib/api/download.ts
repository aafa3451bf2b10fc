import { z } from 'zod';

/** Browsers do not show why a download failed, so pages check first. */
export const downloadQuery = z.object({
  /** Returns 204 instead of the file, or the error that the download would get. */
  check: z.literal('1').optional(),
});
