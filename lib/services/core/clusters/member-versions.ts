import 'server-only';
import { kindOfVersion } from '@/lib/client/capabilities';
import { perCluster } from '@/lib/config/per-cluster';

/** The last known version of each member, by `host:port`. It determines which operations a member supports. */
const versions = perCluster('memberVersions', (_: string) => new Map<string, string>());

export function memberVersion(cluster: string, member: string): string | null {
  return versions(cluster).get(member) ?? null;
}

export function isKeeper(cluster: string, member: string): boolean {
  return kindOfVersion(memberVersion(cluster, member))?.product === 'keeper';
}

/** Pass null for a member that is down, because it may return with another version. */
export function noteMemberVersion(cluster: string, member: string, version: string | null): void {
  if (version === null) versions(cluster).delete(member);
  else versions(cluster).set(member, version);
}
