import 'server-only';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Member } from '@/lib/base/connection-string';
import type { ClusterSettings } from '@/lib/config/settings';
import { singleton } from '@/lib/config/singleton';
import { clusterDialer } from '@/lib/services/core/clusters/dialer';
import { withDefaultNames } from '@/lib/services/core/command-output/monitor-keys';
import { numberOf, parseMntr } from '@/lib/services/core/command-output/state';
import { flatten } from '@/lib/services/core/probes/sources/admin-server';
import { queryMember, type MemberQuery } from '@/lib/services/core/probes/query-member';

/**
 * Proves that an address leads to a leader's quorum port. Behind a port forwarder, the same host and port may belong to
 * another ensemble, and Zab names no ensemble. But Apache's leader counts each connection as a learner before it reads
 * from it. So the console opens one, sends nothing, and checks that this leader's count rises and falls with it.
 */

const connectMs = 3_000;
/** The pauses before each reading of the count. */
const pausesMs = [20, 200, 800];
/** A leader needs a moment to drop the connection of the last proof. */
const settleMs = 200;

/** An AdminServer may belong to the other ensemble too. `queryMember` uses only one that is proven to be the leader's. */
const monitorQuery: MemberQuery<ReadonlyMap<string, string>> = {
  words: [{ word: 'mntr', read: (text) => parseMntr(text) }],
  admin: { command: 'monitor', read: (reply) => withDefaultNames(flatten(reply, '')) },
};

/** Before 3.6, the key is `followers`. Only a leader has either. */
function learnersIn(figures: ReadonlyMap<string, string> | null): number | null {
  return numberOf(figures?.get('learners') ?? figures?.get('followers'));
}

async function prove(cluster: ClusterSettings, leader: Member, address: Member): Promise<boolean> {
  const count = async () => learnersIn((await queryMember(cluster, leader, monitorQuery)).answer);
  const becomes = async (wanted: number): Promise<boolean> => {
    for (const pauseMs of pausesMs) {
      await sleep(pauseMs);
      if ((await count()) === wanted) return true;
    }
    return false;
  };
  await sleep(settleMs);
  const before = await count();
  if (before === null) return false;
  const dialling = clusterDialer(cluster).connect(address, { tls: false, withinMs: connectMs });
  const stream = await dialling.catch(() => null);
  if (stream === null) return false;
  stream.on('error', () => undefined);
  const hasRisen = await becomes(before + 1).finally(() => stream.destroy());
  return hasRisen && becomes(before);
}

/** Proofs take turns, because two clusters may list the same leader, and one's connection would count for the other. */
const turns = singleton('leaderProofs', () => ({ last: Promise.resolve(false) }));

/** The proof needs `mntr` or the AdminServer. It does not work with quorum SASL, or with Zoodeck's own server. */
export function leadsTo(cluster: ClusterSettings, leader: Member, address: Member): Promise<boolean> {
  const next = () => prove(cluster, leader, address);
  return (turns().last = turns().last.then(next, next));
}
