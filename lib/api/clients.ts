import { z } from 'zod';
import { clientAddressMax, labelLengthMax, namedClientsMax } from './member-facts/client-limits';
import { epochMs, hexId } from './common';
import { lockUse } from './locks';
import { clientsHead } from './reading';
import { sessionRow, truncatedPaths } from './sessions';

/** The names of ZooKeeper's clients. These routes use what the console already knows, and query no member. */

const address = z.string().min(1).max(clientAddressMax);

const clientName = z.object({
  /**
   * `console`: a session of this console. `application`: what the session registered. `label`: what a user called the
   * address. `user`: from the members' audit logs. `range`: the label of a range. `dns`: the address's PTR record.
   */
  source: z.enum(['console', 'application', 'label', 'user', 'range', 'dns']),
  name: z.string(),
  /** The znode of an application, or the address or range of a label. */
  origin: z.string().nullable(),
});
export type KnownName = z.infer<typeof clientName>;
/** The most specific first. */
const names = z.array(clientName);

/** POST /client-names returns the names of each client, in the order of the request. */
export const clientNamesRequest = z.object({
  clients: z.array(z.object({ session: hexId.optional(), address: address.optional() })).max(namedClientsMax),
});
export type ClientReference = z.infer<typeof clientNamesRequest>['clients'][number];
/** Reverse DNS lookups are still running, so a later request may return more names. */
const pending = z.boolean();
export const clientNamesResponse = z.object({ names: z.array(names), pending });
export type ClientNamesResponse = z.infer<typeof clientNamesResponse>;

/** GET /client-names returns the named sessions of the last reading, by id. */
export const sessionNamesResponse = z.object({ sessions: z.record(z.string(), names), pending });
export type SessionNamesResponse = z.infer<typeof sessionNamesResponse>;

export const clientLabelsMax = 2_000;
const clientLabel = z.object({
  /** An IP address or a CIDR range, in its canonical form. */
  range: z.string(),
  label: z.string(),
  at: epochMs,
  /** Who set the label, if they were logged in. */
  by: z.string().nullable(),
});
export type ClientLabel = z.infer<typeof clientLabel>;
export const clientLabelsResponse = z.object({ labels: z.array(clientLabel) });

/** PUT /client-labels sets the label of an address or a range. Null deletes it. */
export const clientLabelInput = z.object({
  range: address,
  label: z.string().trim().min(1).max(labelLengthMax).nullable(),
});
export type ClientLabelInput = z.infer<typeof clientLabelInput>;

/** GET /client?session= or ?address= returns one session, or all sessions from an address, including ended ones. */
export const clientQuery = z.object({
  /** In hex (`0x…`) or decimal. */
  session: z.string().max(100).optional(),
  address: address.optional(),
});
export type ClientQuery = z.infer<typeof clientQuery>;
export const clientRowsMax = 200;
const clientSession = z.object({
  id: hexId,
  /** `disconnected` sessions still exist. `unknown`: the last reading is too incomplete or old to be sure. */
  state: z.enum(['connected', 'disconnected', 'ended', 'unknown']),
  /** When the console last saw it. */
  seenAt: epochMs.nullable(),
  /** Null if it is not in the last reading. */
  row: sessionRow.nullable(),
});
export type ClientSession = z.infer<typeof clientSession>;
export const clientResponse = z.object({
  /** Null if the query names an address. */
  session: hexId.nullable(),
  /** Without a port. */
  address: z.string().nullable(),
  names,
  pending,
  head: clientsHead.nullable(),
  /** Existing sessions first, and at most `clientRowsMax`. */
  sessions: z.array(clientSession),
  /** All sessions in the last reading, and all that have a stored address. */
  current: z.int(),
  total: z.int(),
  ephemerals: truncatedPaths.nullable(),
  watches: truncatedPaths.nullable(),
  /** The first `clientRowsMax` places in queues, derived from the ephemerals. */
  locks: z.array(
    z.object({
      path: z.string(),
      name: z.string(),
      use: lockUse,
      session: hexId,
      holds: z.boolean(),
      waiting: z.int(),
    }),
  ),
  locksTotal: z.int(),
});
export type ClientResponse = z.infer<typeof clientResponse>;
