import type { AclScanView } from '@/lib/api/acl-scans';

export type AclVerdict =
  | 'running'
  | 'empty'
  | 'skipped'
  | 'open'
  | 'openSoFar'
  | 'exposed'
  | 'unread'
  | 'parentUnread'
  | 'protected';

/** Returns the summary's conclusion. Only a scan that has read every ACL can conclude that nothing is open. */
export function aclVerdictOf({ state, znodes, enforcement, findings }: AclScanView): AclVerdict | null {
  if (state === 'running') return 'running';
  if (znodes === 0) return state === 'done' ? 'empty' : null;
  if (enforcement === 'skipped') return 'skipped';
  const isComplete = state === 'done' && findings.aclUnread.znodes + findings.childrenUnread.znodes === 0;
  if (findings.open.znodes > 0) return isComplete ? 'open' : 'openSoFar';
  if (findings.deletable.znodes + findings.credentials.znodes > 0) return 'exposed';
  if (!isComplete) return 'unread';
  return findings.parentUnread.znodes > 0 ? 'parentUnread' : 'protected';
}
