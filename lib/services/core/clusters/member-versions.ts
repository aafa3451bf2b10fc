import 'server-only';
import type { FourLetterWord } from '@/lib/api/four-letter-words';
import { isAtLeast, kindOfVersion } from '@/lib/client/capabilities';
import { perCluster } from '@/lib/config/per-cluster';
import type { Release } from '@/lib/protocol/ops';

/** The last known version of each member, by `host:port`. It determines which operations a member supports. */
const versions = perCluster('memberVersions', (_: string) => new Map<string, string>());

export function memberVersion(cluster: string, member: string): string | null {
  return versions(cluster).get(member) ?? null;
}

export function isKeeper(cluster: string, member: string): boolean {
  return kindOfVersion(memberVersion(cluster, member))?.product === 'keeper';
}

const wordsSince: Readonly<Partial<Record<FourLetterWord, Release>>> = { dirs: [3, 5, 1], hash: [3, 6, 0] };

/** Returns the first release that has the word if this version is older, and otherwise null. */
export function releaseNeededFor(word: FourLetterWord, version: string | null): string | null {
  const kind = kindOfVersion(version);
  const since = wordsSince[word];
  if (since === undefined || kind?.product !== 'zookeeper') return null;
  return isAtLeast(kind.release, since) ? null : since.join('.');
}

/** Pass null for a member that is down, because it may return with another version. */
export function noteMemberVersion(cluster: string, member: string, version: string | null): void {
  if (version === null) versions(cluster).delete(member);
  else versions(cluster).set(member, version);
}
