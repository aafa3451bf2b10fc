import { z } from 'zod';

/** How fast long work advances, over the last few seconds. */
export const workSpeed = z
  .object({
    perSecond: z.number().describe('Znodes read, or changes made'),
    secondsLeft: z
      .int()
      .nullable()
      .describe('At the average rate of the last 20 s. Null if the total is unknown, or too little was done'),
    limitedBy: z
      .enum(['clients', 'overload', 'members', 'console'])
      .nullable()
      .describe(
        "`clients`: slowed to protect other clients' latency. `overload`: slowed because a member is overloaded. `members`: waits for the members or the network. `console`: the console's own work. Null if unknown",
      ),
  })
  .optional()
  .describe('Present while the work runs, from about a second after it was first requested');
export type WorkSpeed = NonNullable<z.infer<typeof workSpeed>>;
