import { z } from 'zod';
import { registryFilterMax, registryViews } from './applications/registry-filter';
import { unreadReasons } from './applications/unread-reasons';
import { epochMs, hexId, znodePath } from './common';
import { problem } from './problems';

/**
 * Lenses explain the data that other systems store in ZooKeeper (docs/operate/lenses.md). Texts are in the request's language.
 *
 * GET /lenses lists the systems; with `scan=1` it first scans the tree for new ones.
 * GET /lenses/report returns the tables of one. GET /lenses/names returns readable names
 * for ids in the tree. GET /lenses/registry lists the providers and consumers of a Dubbo registry. GET /lenses/warnings returns the warnings to show before a znode is changed or deleted.
 */

export const lensTone = z.enum(['note', 'warn', 'danger']);

const suggestedCommand = z.object({
  /** The system's own command that helps, or null if it has none. */
  command: z.string().nullable(),
  /** Which data the command can destroy. Show it before the command. Null if it can destroy none. */
  dataLoss: z.string().nullable(),
});
export type SuggestedCommand = z.infer<typeof suggestedCommand>;

const finding = z.object({
  /** The `target` of its problem. Absent if it is about the whole root. */
  target: z.string().optional(),
  tone: lensTone,
  text: z.string(),
  /** Null if unknown. */
  since: epochMs.nullable(),
  ...suggestedCommand.shape,
  /** Its znodes can no longer be read, so it may have ended. It is dropped a day after `since`. */
  unchecked: problem.shape.unchecked,
});
/** The znodes that were left out, by reason. A system with any is not known to be healthy. */
const unread = z.array(
  z.object({
    reason: z.enum(unreadReasons),
    /** Null for `role`. */
    count: z.int().nullable(),
    /** The first ones. Empty for `role`. */
    paths: z.array(z.string()),
  }),
);
/** The last reading failed, or the connection was lost since then. So the facts may be outdated. */
const hasFailed = z.boolean();
/** A znode that it derives from was not read. */
const isPartial = z.boolean();
/** The system is new, or a finding that is normal for a short time was seen once. It is not known to be healthy. */
const isPending = z.boolean();
const fact = z.object({
  name: z.string(),
  label: z.string(),
  value: z.string(),
  /** When the fact got this value, if a znode shows that. */
  since: epochMs.optional(),
  isPartial,
});

export const lensesQuery = z.object({ scan: z.enum(['0', '1']).default('0') });

export const lensesResponse = z.object({
  lenses: z.array(
    z.object({
      /** In lower case: `clickhouse`. */
      system: z.string(),
      root: z.string(),
      /** For Dubbo's instances: the root of their registry. The pages show both as one. */
      partOf: z.string().optional(),
      facts: z.array(fact),
      /** Most severe first. */
      findings: z.array(finding),
      isPending,
      hasFailed,
      unread,
    }),
  ),
  /** The folders in which the last scan may have missed a system. */
  unsearched: unread,
  /** When the tree was last scanned for systems. */
  scannedAt: epochMs.nullable(),
  /** A requested scan is running, or waits because the last one read a lot. */
  isScanning: z.boolean(),
});
export type LensesResponse = z.infer<typeof lensesResponse>;
export type LensView = LensesResponse['lenses'][number];

/** `system` defaults to the first system at that root. */
export const lensQuery = z.object({ system: z.string().optional(), path: znodePath });

const cell = z.object({
  text: z.string(),
  path: z.string().optional(),
  session: hexId.optional(),
  at: epochMs.optional(),
  tone: z.enum(['note', 'warn', 'danger', 'good']).optional(),
});
export const lensReport = z.object({
  system: z.string(),
  /** The official product name. */
  name: z.string(),
  root: z.string(),
  title: z.string(),
  readAt: epochMs,
  isPending,
  hasFailed,
  unread,
  /** Sentences about checks that did not run, although their znodes were read. */
  caveats: z.array(z.string()),
  facts: z.array(z.object({ ...fact.shape, path: z.string().nullable() })),
  findings: z.array(z.object({ ...finding.shape, path: z.string() })),
  tables: z.array(
    z.object({
      name: z.string(),
      label: z.string(),
      columns: z.array(z.string()),
      rows: z.array(z.array(cell)),
      total: z.int(),
      isPartial,
    }),
  ),
});
export type LensReport = z.infer<typeof lensReport>;
export type LensCell = z.infer<typeof cell>;

export const registryQuery = z.object({
  /** The root of a Dubbo registry, such as `/dubbo`. */
  path: znodePath,
  view: z.enum(registryViews).default('providers'),
  filter: z
    .string()
    .max(registryFilterMax)
    .default('')
    .describe(
      'A part of an interface, application or address, or a whole IP address. `interface=`, `application=` or `host=` before it asks for exactly that name.',
    ),
});

const registryInterface = z.object({
  name: z.string(),
  path: z.string(),
  /** These count all of the interface, whatever the filter. */
  providers: z.int(),
  consumers: z.int(),
  versions: z.array(z.string()),
  rules: z.int(),
  /** A consumer has no matching provider. */
  isUnserved: z.boolean(),
  /** Its counts may be too low. */
  isPartial,
});
/** An application or a host. */
const registryGroup = z.object({
  /** Empty for registrations that name no application. */
  name: z.string(),
  /** The first hosts of the application, or the first applications of the host. */
  related: z.array(z.string()),
  relatedTotal: z.int(),
  /** The numbers of distinct interfaces. */
  provides: z.int(),
  consumes: z.int(),
});
/** A provider or a consumer. */
const registryEntry = z.object({
  path: z.string(),
  interface: z.string(),
  application: z.string(),
  host: z.string(),
  address: z.string(),
  group: z.string(),
  version: z.string(),
  /** As registered, without rules. Null for a consumer, and for a provider that is registered only by application. */
  weight: z.string().nullable(),
  isEnabled: z.boolean(),
});
export const registryListing = z.object({
  view: z.enum(registryViews),
  /** The number of matching rows in each view. The list of the requested view may have only the first ones. */
  totals: z.record(z.enum(registryViews), z.int()),
  /** False if a limit, a mask, an ACL or the caller's role left registrations out. */
  isComplete: z.boolean(),
  /** Only the list of the requested view is filled. */
  interfaces: z.array(registryInterface),
  groups: z.array(registryGroup),
  entries: z.array(registryEntry),
});
export type RegistryListing = z.infer<typeof registryListing>;

/** Keyed by path. */
export const lensNames = z.object({
  names: z.record(z.string(), z.string()),
  /** Present if there are more names than the reply can hold. */
  total: z.int().optional(),
});
export type LensNames = z.infer<typeof lensNames>;

export const lensWarningsQuery = z.object({ path: znodePath });
export const lensWarnings = z.object({
  warnings: z.array(
    z.object({
      system: z.string(),
      name: z.string(),
      tone: lensTone,
      text: z.string(),
      ...suggestedCommand.shape,
    }),
  ),
});
export type LensWarnings = z.infer<typeof lensWarnings>;
