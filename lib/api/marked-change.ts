import { z } from 'zod';

export const unchangedEnds = z
  .object({ start: z.int(), end: z.int() })
  .describe(
    'The number of UTF-16 code units at the start and the end of both texts that only surround the changed words',
  );

export const moreInText = z.int().describe('The number of further differences that are not in other fields');
