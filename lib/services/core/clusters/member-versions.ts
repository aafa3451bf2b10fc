import 'server-only';
import { kindOfVersion } from '@/lib/client/capabilities';
import { perCluster } from '@/lib/config/per-cluster';

/** The versions of a cluster's members as they were last read, by `host:port`. They say which operations a member has. */
const versions = perCluster('memberVersions', (_: string) => new Map<string, string>());

export function memberVersion(cluster: string, member: string): string | null {
  return versions(cluster).get(member) ?? null;
}

export function isKeeper(cluster: string, member: string): boolean {
  return kindOfVersion(memberVersion(cluster, member))?.product === 'keeper';
}

/** Null for a member that is down: it may come back as another release. */
export function noteMemberVersion(cluster: string, member: string, version: string | null): void {
  if (version === null) versions(cluster).delete(member);
  else versions(cluster).set(member, version);
}
