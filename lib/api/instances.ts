import { z } from 'zod';
import { epochMs } from './common';

/** A server or client that is registered in a znode. */
export const instance = z.object({
  kind: z.enum(['dubboProvider', 'dubboConsumer', 'discovery', 'kafkaBroker']),
  address: z.string().describe('Empty if the registration names none'),
  since: epochMs.nullable().describe('The time that the instance reports'),
  fields: z.record(z.string(), z.string()).describe('Those that the registration has, such as `zone`'),
});
export type Instance = z.infer<typeof instance>;

/** A Dubbo rule that may replace the registered weight of providers, or disable them. */
export const override = z.object({
  path: z.string(),
  address: z.string().nullable().describe('The provider that the rule names. Null if it may apply to any'),
  settings: z.string().describe('Such as `weight=5`. Empty if the rule cannot be read'),
});
export type Override = z.infer<typeof override>;
