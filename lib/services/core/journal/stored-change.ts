import { z } from 'zod';
import { copyEndpoints, type CopyEndpoints } from '@/lib/api/changes';
import { parseStored, parseStoredOrNull } from '@/lib/base/stored-json';
import type { IntendedResult } from './outcome-of';

/** The JSON columns of a change, apart from its images. */

const storedIntended = z.looseObject({
  dataHash: z.string().nullable(),
  aclHash: z.string().nullable(),
  birthplace: z
    .looseObject({
      isSequential: z.boolean(),
      owner: z.string().nullable(),
      since: z.string(),
      above: z.looseObject({ path: z.string(), births: z.number() }).nullable(),
    })
    .optional(),
});

export const intendedFrom = (text: string): IntendedResult => parseStored(storedIntended, text, 'change');

export const copyFrom = (text: string | null): CopyEndpoints | null =>
  parseStoredOrNull(copyEndpoints, text, 'change');
