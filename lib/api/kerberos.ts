import { z } from 'zod';
import { epochMs } from './common';

/** POST /kerberos: runs the console's Kerberos login step by step for each member, and reports the step that fails. */

export const kerberosStep = z.object({
  kind: z.enum(['settings', 'key', 'kdc', 'names', 'ticket', 'login']),
  /** `host:port`; null for a step that is the same for all members. */
  member: z.string().nullable(),
  isPassed: z.boolean(),
  /** The result of the step, or why it failed. */
  text: z.string(),
});
export type KerberosStep = z.infer<typeof kerberosStep>;

/** `steps` is empty if the cluster does not use Kerberos. */
export const kerberosResponse = z.object({ at: epochMs, steps: z.array(kerberosStep) });
export type KerberosResponse = z.infer<typeof kerberosResponse>;
