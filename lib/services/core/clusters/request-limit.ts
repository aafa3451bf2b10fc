import 'server-only';
import { jutemaxbufferDefault } from '@/lib/client/session-client';
import { processSingleton } from '@/lib/config/host';
import type { ClusterSettings } from '@/lib/config/settings';

/**
 * The largest request that the members of a cluster take (jute.maxbuffer). A member ends the connection on a larger one, so the
 * console does not send it.
 */
export interface RequestLimit {
  readonly bytes: number;
  /** Where the console has it from, as a part of a message. */
  readonly from: string;
}

/** Members take requests up to this size whatever they are set to. Nobody is asked about these. */
export const alwaysTakenBytes = 16_384;

const byDefault: RequestLimit = {
  bytes: jutemaxbufferDefault,
  from: 'the default of jute.maxbuffer; set juteMaxBuffer in zoodeck.yaml if these members take more or less',
};

type AskMembers = (cluster: ClusterSettings) => Promise<RequestLimit | null>;

interface Limits {
  /** Null until the console has started to ask members. */
  ask: AskMembers | null;
  readonly known: Map<string, RequestLimit>;
}

const limits = () => processSingleton('requestLimits', (): Limits => ({ ask: null, known: new Map() }));

export function learnLimitsBy(ask: AskMembers): void {
  limits().ask = ask;
}

export async function requestLimit(cluster: ClusterSettings): Promise<RequestLimit> {
  const { ask, known } = limits();
  const own = cluster.juteMaxBuffer;
  const limit =
    own === null
      ? ((await ask?.(cluster)) ?? byDefault)
      : { bytes: own, from: 'juteMaxBuffer in the console’s configuration' };
  known.set(cluster.id, limit);
  return limit;
}

/** In bytes, as far as it is known by now. */
export function knownRequestLimit(cluster: string): number {
  return limits().known.get(cluster)?.bytes ?? jutemaxbufferDefault;
}
