import { z } from 'zod';
import { historyKeys } from '@/lib/api/cluster-tuning';
import { historyDefaults } from '@/lib/api/recorder';
import { type Member, parseMember } from '@/lib/base/connection-string';
import { pathError } from '@/lib/protocol/path';
import { filePath, secretReference } from './fields';
import { kerberosEntry, type KerberosSettings } from './kerberos-schema';
import type { Secret } from './secret';
import type { PemTexts } from './tls';

/** `history:` of a cluster in the configuration file: whether all clients' changes are recorded, how, and for how long. */

/** The port is required, because quorum addresses have no default port. */
const quorumAddress = z
  .string()
  .max(300)
  .refine((text) => /:\d+$/.test(text) && typeof parseMember(text) !== 'string', {
    error: 'must be the address at which members reach the leader, such as zk1:2888',
  });

const subtree = z
  .string()
  .max(10_000)
  .refine((text) => pathError(text) === null, { error: 'must be the path of a znode such as /app' });

export const historyEntry = z
  .strictObject({
    ...historyKeys,
    quorum: z.array(quorumAddress).max(50).default([]),
    tls: z
      .strictObject({
        ca: filePath,
        cert: filePath.optional(),
        key: filePath.optional(),
        checkNames: z.boolean().default(true),
      })
      .refine((entry) => (entry.cert === undefined) === (entry.key === undefined), {
        error: 'must have both cert and key, or neither',
      })
      .optional(),
    sasl: z
      .strictObject({ username: z.string().min(1).max(255), ...secretReference })
      .refine((entry) => (entry.secretEnv === undefined) !== (entry.secretFile === undefined), {
        error: 'must have either secretEnv or secretFile',
      })
      .optional(),
    kerberos: kerberosEntry.optional(),
    subtrees: z.array(subtree).max(50).default([]),
    auditLogs: z.array(filePath).max(50).default([]),
  })
  .refine((entry) => entry.sasl === undefined || entry.kerberos === undefined, {
    error: 'must have sasl or kerberos, not both',
  })
  .optional();
export type HistoryEntry = z.output<typeof historyEntry>;

export interface HistorySettings {
  /** Null lets the page turn the recorder on and off. */
  readonly recorder: boolean | null;
  readonly days: number;
  readonly bytes: number;
  /** The retention of snapshots and logs. Null lets the page set it. */
  readonly restore: { readonly hours: number; readonly bytes: number } | null;
  /** The members' quorum addresses. If empty, they are discovered from the members. */
  readonly quorum: readonly Member[];
  /** TLS for the quorum ports, or null for plain connections. */
  readonly tls: (PemTexts & { readonly checksNames: boolean }) | null;
  readonly sasl: { readonly username: string; readonly password: Secret } | null;
  readonly kerberos: KerberosSettings | null;
  /** The subtrees to watch if no leader can be followed, relative to the chroot. Empty means the whole tree. */
  readonly subtrees: readonly string[];
  /** Absolute paths of the members' audit logs. The file name may contain `*`. */
  readonly auditLogs: readonly string[];
}

export const defaultHistorySettings: HistorySettings = {
  recorder: null,
  ...historyDefaults,
  restore: null,
  quorum: [],
  tls: null,
  sasl: null,
  kerberos: null,
  subtrees: [],
  auditLogs: [],
};
