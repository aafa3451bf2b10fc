import { z } from 'zod';
import { keyPartMax } from './applications/dubbo-keys';
import { matchedFields, ruleKinds, verdictReasons } from './applications/dubbo-verdicts';
import { unreadReasons } from './applications/unread-reasons';
import { znodePath } from './common';
import { instance } from './instances';

/** GET /lenses/service reads one Dubbo interface now, and says whether its consumers have a provider. */

const part = z.string().max(keyPartMax);

export const serviceQuery = z.object({
  path: znodePath.describe('Such as `/dubbo/com.example.StockService/providers`. It need not exist'),
  key: z
    .string()
    .max(4 * keyPartMax)
    .optional()
    .describe('Also answers for this key, such as `gray/com.example.StockService:1.0.0`'),
  protocol: part.default('').describe('With `key`: the protocol that the consumer asks for'),
  release: part.default('').describe('With `key`: the consumer’s version of Dubbo'),
  host: part.default('').describe('With `key`: the consumer’s host. If it is registered, its znode counts'),
  providedBy: part.default('').describe('With `key`: the consumer’s `provided-by`'),
  application: part
    .default('')
    .describe('With `key`: the consumer’s application, whose rules are then listed'),
});
export type ServiceQuery = z.output<typeof serviceQuery>;
export type ServiceAddress = z.input<typeof serviceQuery>;

const verdict = z.object({
  /** `unknown`: ZooKeeper does not show enough, or a part was not read. */
  state: z.enum(['served', 'unserved', 'unknown']),
  reason: z.enum(verdictReasons),
  /** The number of addresses that match, may match, or are named by the reason. */
  providers: z.int(),
  /** The applications of those that register by application. */
  applications: z.array(z.string()),
  /** What is asked for, and what the closest providers have. An empty value is unset. `hasOthers`: other providers have further values. */
  differences: z.array(
    z.object({
      field: z.enum(matchedFields),
      asked: z.string(),
      offered: z.array(z.string()),
      hasOthers: z.boolean(),
    }),
  ),
  /** The consumer's release ignores the `default.version` or `default.group` of a provider. */
  ignoresDefaults: z.boolean(),
  /** The condition that allows no provider. */
  route: z.object({ path: z.string(), condition: z.string() }).nullable(),
});
export type ServiceVerdict = z.infer<typeof verdict>;

const reference = z.object({
  version: z.string(),
  group: z.string(),
  classifier: z.string(),
  protocol: z.string(),
  release: z.string(),
  providedBy: z.string(),
});
const demand = z.object({
  reference,
  verdict,
  consumers: z.int(),
  /** The applications of the first consumers. */
  applications: z.array(z.string()),
});
export type ServiceDemand = z.infer<typeof demand>;

const service = z.object({
  root: z.string(),
  name: z.string(),
  /** False if the registry has no znode and no mapping of the interface. */
  isKnown: z.boolean(),
  /** Registered by interface. */
  providers: z.int(),
  consumers: z.int(),
  /** All providers have a `dubbo.tag`, and calls without one skip them. */
  areTagged: z.boolean(),
  /** The verdict for a consumer that accepts every version and group. */
  overall: verdict,
  /** The answer for `key`. */
  asked: z.object({ reference, verdict }).nullable(),
  /** If the instances may serve `key`, but have never published a definition for it: those that they have, such as `1.0.0/gray`. */
  published: z.array(z.string()),
  /** The consumers that no provider in `providers` serves, by what they ask for. Those without a provider come first. */
  demands: z.array(demand),
  /** All such consumers, also if `demands` is cut. */
  totals: z.object({ unserved: z.int(), unknown: z.int() }),
  /** The applications that the mapping names. Null if it was not read. */
  mapped: z.array(z.string()).nullable(),
  /** Where their instances are registered. */
  applicationPaths: z.array(z.string()),
  /** The providers that are registered only by application, and those without a revision. */
  instances: z.array(z.object({ path: z.string(), instance })),
  /** The other registries that have the interface. `isMatching` is for `key`, or else for `demands`; null if unknown. */
  elsewhere: z.array(z.object({ root: z.string(), providers: z.int(), isMatching: z.boolean().nullable() })),
  /** The rules whose names refer to the interface or its applications. They are not evaluated. */
  rules: z.array(z.object({ kind: z.enum(ruleKinds), path: z.string() })),
  rulesTotal: z.int(),
  /** Why a list above may be incomplete. */
  unread: z.array(z.enum(unreadReasons)),
});
export type DubboService = z.infer<typeof service>;

/** Null if the path does not belong to Dubbo. */
export const serviceResponse = z.object({ service: service.nullable() });
export type ServiceResponse = z.infer<typeof serviceResponse>;
