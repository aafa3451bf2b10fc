import { z } from 'zod';
import { epochMs } from './common';

/** The evidence behind the diagnosis: what was observed, and which causes it allows. See docs/operate/diagnosis.md. */

const text = z.object({ en: z.string(), zh: z.string() });

export const evidenceSource = z.enum([
  'mntr',
  'srvr',
  'conf',
  'cons',
  'dump',
  'adminServer',
  'prometheus',
  /** The znode /zookeeper/config. */
  'config',
  /** An attempt to connect to the member. */
  'connection',
  /** The console's own session. */
  'session',
  /** The console's state, or its comparison of several readings. */
  'console',
  /** The member's log. */
  'log',
]);
export type EvidenceSource = z.infer<typeof evidenceSource>;

/** One observation. */
export const evidence = z.object({
  /** Such as `syncedFollowers` or `logLine`. Later releases may add kinds. */
  kind: z.string(),
  /** Null if it is about the whole ensemble. */
  member: z.string().nullable(),
  source: evidenceSource,
  at: epochMs,
  /** Depends on the kind. A `logLine` has its text in `line`. */
  values: z.record(z.string(), z.string().or(z.number())),
  text,
  /** The permission that a user needs for the whole cluster to receive it. */
  needs: z.enum(['read', 'clients', 'members']).optional(),
});
export type Evidence = z.infer<typeof evidence>;

/** A hypothesis about the cause of a problem. */
export const candidate = z.object({
  /** Such as `diskFull`. Later releases may add causes. */
  cause: z.string(),
  /** `confirmed` needs direct evidence. `excluded` means that an observation rules it out. */
  status: z.enum(['confirmed', 'possible', 'excluded']),
  text,
  /** The one check that would settle it. For a confirmed cause, how to fix it. */
  next: text,
  /** The observations that confirm it, and the log lines that point to it. */
  supporting: z.array(evidence),
  excluding: z.array(evidence),
});
export type Candidate = z.infer<typeof candidate>;

export const reasoning = z.object({
  /** The observations that the statement follows from. */
  evidence: z.array(evidence).optional(),
  /** Confirmed causes first, then the possible ones, then the excluded ones. The order says nothing about likelihood. */
  candidates: z.array(candidate).optional(),
});
export type Reasoning = z.infer<typeof reasoning>;
