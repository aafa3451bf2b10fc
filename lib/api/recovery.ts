import { z } from 'zod';
import { epochMs, hexId } from './common';
import { memberRole } from './overview';

/**
 * GET /recovery returns what the console knows for a recovery, and what it has observed of one. It changes nothing.
 * Zxids need `read` and folders need `members`, both for the whole cluster. They are null otherwise.
 */

/** The last time that a member was seen serving. It may have received more writes afterwards. */
export const lastServed = z.object({ at: epochMs, role: memberRole, zxid: hexId.nullable() });
export type LastServed = z.infer<typeof lastServed>;

/** What must happen before a member is started, or its data is replaced. */
export const startAdvice = z.enum([
  /** Nothing: the console saw it in sync with the ensemble that has served ever since. */
  'start',
  /** It may have writes that the serving members lack. Its folders must be copied and compared with them. */
  'compare',
  /** No member serves. The folders of all members must be copied and inspected together. */
  'inspect',
  /** The serving members have lost data, and it may have the only copy. It must stay stopped. */
  'rebuild',
]);
export type StartAdvice = z.infer<typeof startAdvice>;

export const recoveryMember = z.object({
  /** `host:port` as configured, or `server.N` for a server that the connection string leaves out. */
  name: z.string(),
  host: z.string(),
  /** The address for clients. Null if it is unknown. */
  address: z.string().nullable(),
  serverId: z.string().nullable(),
  isObserver: z.boolean(),
  /** As in zoo.cfg, without `version-2`. Null if the member has never reported them. */
  dataDir: z.string().nullable(),
  dataLogDir: z.string().nullable(),
  /** `running`: it answers, but does not serve. `stopped`: its port refuses connections. */
  state: z.enum(['serving', 'running', 'stopped', 'unknown', 'unlisted']),
  /** The diagnosis reports that it is down, keeps restarting, or does not join. */
  isFailing: z.boolean(),
  /** Null while it serves. */
  advice: startAdvice.nullable(),
  /** The console has seen other members serve, but not this one as part of their history. */
  isUnseen: z.boolean(),
  lastServed: lastServed.nullable(),
  /** The same from before `outage`. */
  beforeOutage: lastServed.nullable(),
  /** When it was first seen stopped, if it has not served since then or came back within the last hour. */
  stoppedAt: epochMs.nullable(),
});
export type RecoveryMember = z.infer<typeof recoveryMember>;

/** How the ensemble came back after an outage. */
export const recoveryOutcome = z.enum([
  /** It had data before, and the tree is empty now. */
  'empty',
  /** Its zxid is below one that clients may have seen, so the members refuse these clients. */
  'zxidBack',
  /** It has clearly fewer persistent znodes than before. */
  'fewerZnodes',
  /** Its leader was behind another member before the outage, or the data was already lost then. */
  'mayBeOlder',
  /** The console has nothing to compare it with. */
  'unknown',
  /** The console found no sign of lost data. */
  'intact',
]);
export type RecoveryOutcome = z.infer<typeof recoveryOutcome>;

export const outageEnd = z.object({
  at: epochMs,
  outcome: recoveryOutcome,
  /** The epoch rose as far as it does only with folders from `zkData recover build`. */
  isRebuilt: z.boolean(),
  epoch: z.int(),
  /** Without ephemerals, if the members report their number. */
  znodes: z.int().nullable(),
});
export type OutageEnd = z.infer<typeof outageEnd>;

export const recoveryResponse = z.object({
  at: epochMs,
  kind: z.enum(['ensemble', 'standalone', 'keeper', 'snapshot']),
  isBundled: z.boolean(),
  chroot: z.string(),
  situation: z.enum([
    'reading',
    'healthy',
    /** A quorum serves, and some member fails. */
    'memberFailing',
    'noQuorum',
    /** All members refuse connections. */
    'stopped',
    /** The console cannot determine whether the ensemble works. */
    'unreachable',
    'dataLost',
    /** The configured members do not belong to one ensemble. */
    'strangers',
  ]),
  members: z.array(recoveryMember),
  /** The highest epoch that the console has seen, and one that is safely above it. */
  epochs: z.object({ highest: z.int(), suggested: z.int() }).nullable(),
  /** The current period in which no member serves, or else the last one that is still of interest. */
  outage: z
    .object({
      since: epochMs,
      /** Earlier than `since` if this outage follows one that ended in a loss. */
      incidentSince: epochMs,
      /** The members lacked data when they last served, so starting them again does not bring it back. */
      hasLostData: z.boolean(),
      /** When all members were first seen stopped at the same time. */
      stoppedAt: epochMs.nullable(),
      /** The persistent znodes before it. Null if the members did not report them. */
      znodes: z.int().nullable(),
      end: outageEnd.nullable(),
    })
    .nullable(),
});
export type RecoveryResponse = z.infer<typeof recoveryResponse>;
