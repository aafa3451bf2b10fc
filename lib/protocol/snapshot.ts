import type { JuteWriter } from '@/lib/jute/writer';
import { aclList, type Acl } from './data';

/** The first part of a snapshot, both in a file and when sent to a learner. */
export interface SnapshotPreamble {
  readonly sessions: readonly { readonly sessionId: bigint; readonly timeoutMs: number }[];
  readonly acls: readonly { readonly aclId: bigint; readonly acl: readonly Acl[] }[];
}

export function writePreamble(writer: JuteWriter, { sessions, acls }: SnapshotPreamble): void {
  writer.int(sessions.length);
  for (const { sessionId, timeoutMs } of sessions) {
    writer.long(sessionId);
    writer.int(timeoutMs);
  }
  writer.int(acls.length);
  for (const { aclId, acl } of acls) {
    writer.long(aclId);
    aclList.write(writer, [...acl]);
  }
}
