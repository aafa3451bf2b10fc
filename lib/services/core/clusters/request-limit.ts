import 'server-only';
import { jutemaxbufferDefault } from '@/lib/client/session-client';
import { processSingleton } from '@/lib/config/host';
import type { ClusterSettings } from '@/lib/config/settings';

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

interface Limits {
  /** Null until `setRequestLimitSource` is called. */
  ask: AskMembers | null;
  readonly known: Map<string, RequestLimit>;
}

const limits = () => processSingleton('requestLimits', (): Limits => ({ ask: null, known: new Map() }));

export function setRequestLimitSource(ask: AskMembers): void {
  limits().ask = ask;
}

export async function requestLimit(cluster: ClusterSettings): Promise<RequestLimit> {
  const { ask, known } = limits();
  const own = cluster.juteMaxBuffer;
  const limit =
    own === null
      ? ((await ask?.(cluster)) ?? defaultLimit)
      : { bytes: own, from: 'juteMaxBuffer in the console’s configuration' };
  known.set(cluster.id, limit);
  return limit;
}

/** Returns the last known limit in bytes, without querying members. */
export function knownRequestLimit(cluster: string): number {
  return limits().known.get(cluster)?.bytes ?? jutemaxbufferDefault;
}
