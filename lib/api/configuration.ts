import { z } from 'zod';
import { epochMs } from './common';

export const configurationIssue = z.object({
  /** Null if the error has no place in the file, for example if the file is missing. */
  line: z.int().nullable(),
  /** For example `clusters[1].label`, or empty. */
  field: z.string(),
  message: z.string(),
});
export type ConfigurationIssue = z.infer<typeof configurationIssue>;

/** A secret file that cannot be read, and whose last content stays in use. The issue is that of its first use. */
const missingSecret = configurationIssue.extend({ file: z.string(), since: epochMs });
export type MissingSecret = z.infer<typeof missingSecret>;

/** The state of the configuration file. */
export const configurationStatus = z.object({
  /** Null if the console runs without a file. */
  file: z.string().nullable(),
  /** When the settings in force were read. */
  loadedAt: epochMs,
  /** Why the file's current content is not in force. Null if it is. */
  invalid: z.object({ since: epochMs, issues: z.array(configurationIssue) }).nullable(),
  /** The settings that changed in the file, but keep their values until a restart. */
  needsRestart: z.array(z.string()),
  /** Absent if there are none. */
  missingSecrets: z.array(missingSecret).optional(),
});
export type ConfigurationStatus = z.infer<typeof configurationStatus>;
