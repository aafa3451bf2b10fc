import type { MemberFinding } from '@/lib/api/members';
import type { Member } from '@/lib/base/connection-string';
import { type EnsembleConfig, serverOfMember } from '@/lib/services/core/probes/membership/ensemble-config';

/** Checks the connection string and the members' ids against the ensemble's configuration. */

export interface MemberWithId {
  readonly name: string;
  readonly member: Member;
  /** Its `myid`, or null if it does not report one. */
  readonly myid: string | null;
}

/** Returns the members that `memberFindingsOf` cannot check, because their id or the ensemble's configuration is unknown. */
export function uncheckedMembers(members: readonly MemberWithId[], config: EnsembleConfig | null): string[] {
  // A standalone server has id 0 and no server line.
  return members
    .filter(({ myid }) => myid === null || (config === null && myid !== '0'))
    .map(({ name }) => name);
}

export function memberFindingsOf(
  members: readonly MemberWithId[],
  config: EnsembleConfig | null,
  unlisted: readonly string[],
): MemberFinding[] {
  const findings: MemberFinding[] = unlisted.map((member) => ({
    kind: 'unlisted',
    member,
    is: null,
    expected: null,
  }));
  for (const { name, member, myid } of members) {
    const twin = members.find((other) => other.name !== name && other.myid === myid);
    if (myid !== null && twin !== undefined && myid !== '0')
      findings.push({ kind: 'sameId', member: name, is: myid, expected: null });
    if (config === null) continue;
    const server = serverOfMember(config, member);
    if (server !== null && myid !== null && server.id !== myid)
      findings.push({ kind: 'myid', member: name, is: myid, expected: server.id });
    if (myid !== null && !config.servers.some(({ id }) => id === myid))
      findings.push({ kind: 'foreign', member: name, is: myid, expected: null });
  }
  return findings;
}
