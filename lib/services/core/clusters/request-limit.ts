import 'server-only';
import { jutemaxbufferDefault } from '@/lib/client/session-client';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { singleton } from '@/lib/config/singleton';

/** The largest request that the members accept (jute.maxbuffer). A larger one would close the connection. */
export interface RequestLimit {
  readonly bytes: number;
  /** The source of the limit, phrased for use in a message. */
  readonly from: string;
}

/** Members accept requests up to this size with any setting, so the limit is not looked up for them. */
export const alwaysAcceptedBytes = 16_384;

const defaultLimit: RequestLimit = {
  bytes: jutemaxbufferDefault,
  from: 'the default of jute.maxbuffer; set juteMaxBuffer in zoodeck.yaml if these members have another limit',
};

type AskMembers = (cluster: ClusterSettings) => Promise<RequestLimit | null>;

/** Null until `setRequestLimitSource` is called. */
const source = singleton('requestLimitSource', (): { ask: AskMembers | null } => ({ ask: null }));
const lastKnown = perCluster('requestLimits', (_: string) => ({ bytes: jutemaxbufferDefault }));

export function setRequestLimitSource(ask: AskMembers): void {
  source().ask = ask;
}

export async function requestLimit(cluster: ClusterSettings): Promise<RequestLimit> {
  const { ask } = source();
  const known = lastKnown(cluster.id);
  const own = cluster.juteMaxBuffer;
  const limit =
    own === null
      ? ((await ask?.(cluster)) ?? defaultLimit)
      : { bytes: own, from: 'juteMaxBuffer in the console’s configuration' };
  known.bytes = limit.bytes;
  return limit;
}

/** Returns the last known limit in bytes, without querying members. */
export function knownRequestLimit(cluster: string): number {
  return lastKnown(cluster).bytes;
}
