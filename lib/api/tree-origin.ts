import { z } from 'zod';
import { hexId } from './common';

/** The fields of every result that was read from a whole subtree. */
export const treeOrigin = z.object({
  source: z
    .enum(['recorder', 'members'])
    .describe("Whether the znodes were read from the recorder's copy or from the members"),
  zxid: hexId
    .nullable()
    .describe(
      'The zxid that the whole result reflects. Null if it was read from the members, or for a user with partial access',
    ),
});
export type TreeOriginView = z.infer<typeof treeOrigin>;
