import { z } from 'zod';
import { memberRole } from './overview';
import { settingState } from './quotas';

/** Reads the members of an ensemble from `/zookeeper/config`, and reconfigures it while it runs (ZooKeeper 3.5+). */

export const configRole = z.enum(['participant', 'observer']);
export type ConfigRole = z.infer<typeof configRole>;

/** The parts of one `server.N` line. */
export const configMember = z.object({
  id: z.string(),
  role: configRole,
  /** `host:quorumPort:electionPort`. Several addresses are separated by `|`. */
  peers: z.string(),
  /** `host:port` or `port`. Null if the line has no client address. */
  client: z.string().nullable(),
  /** From the last probe. Null if the server is not in the connection string, and so is not probed. */
  state: z.object({ member: z.string(), role: memberRole, up: z.boolean() }).nullable(),
});
export type ConfigMember = z.infer<typeof configMember>;

/** GET /reconfig */
export const reconfigResponse = z.object({
  /** In hex. A change is conditional on it. Null if there is no ensemble. */
  version: z.string().nullable(),
  members: z.array(configMember),
  /** The quorum uses groups or weights, so members cannot be changed incrementally. */
  grouped: z.boolean(),
  /** Whether reconfiguration is enabled. `enableWith` is the zoo.cfg line that enables it on each member. */
  enabled: settingState,
  enableWith: z.string(),
  /** Whether the ACL of /zookeeper/config allows the console to write. Null if it cannot be read. */
  permitted: z.boolean().nullable(),
  /** The zoo.cfg line that makes an identity the superuser, who may reconfigure. */
  permitWith: z.string(),
});
export type ReconfigResponse = z.infer<typeof reconfigResponse>;

const host = String.raw`(\[[0-9A-Fa-f:.%]+\]|[A-Za-z0-9._-]+)`;
const peer = `${host}:\\d{1,5}:\\d{1,5}`;
const serverId = z.string().regex(/^\d{1,3}$/, 'must be a number from 0 to 255');

/** POST /reconfig: the members to add or update, and the ids to remove. It is conditional on `version`. */
export const reconfigRequest = z.object({
  joining: z
    .array(
      z.object({
        id: serverId,
        role: configRole,
        peers: z.string().regex(new RegExp(`^${peer}(\\|${peer})*$`), 'must have the form host:port:port'),
        client: z.string().regex(new RegExp(`^(${host}:)?\\d{1,5}$`), 'must have the form host:port'),
      }),
    )
    .max(50),
  leaving: z.array(serverId).max(50),
  version: z.string().regex(/^[0-9a-f]{1,16}$/),
});
export type ReconfigRequest = z.infer<typeof reconfigRequest>;
export const reconfigDone = z.object({ version: z.string(), members: z.array(configMember) });
export type ReconfigDone = z.infer<typeof reconfigDone>;
