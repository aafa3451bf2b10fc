'use client';

import { useTranslations } from 'use-intl';

/** The actions of the audit log, in the order in which the filter lists them. */
export const auditActionNames = [
  ...['login', 'logout', 'request', 'reveal', 'download', 'settings', 'tokenAdd', 'tokenRemove'],
  ...['create', 'createPath', 'set', 'acl', 'delete', 'quota', 'change', 'propose'],
  ...['requestApproval', 'approve', 'reject'],
  ...['deleteTree', 'aclTree', 'copyTree', 'moveTree', 'import', 'restore', 'reconfig', 'command'],
  ...['restart', 'rollingRestart', 'stopRestart', 'closeRestart', 'saveCheck', 'removeCheck'],
  ...['read', 'edit', 'jobs', 'members', 'clients', 'backups', 'audit'],
] as const;
export type AuditActionName = (typeof auditActionNames)[number];

/** Returns a function that translates an action's name. An unknown action is shown as it is. */
export function useAuditActionLabel(): (act: string) => string {
  const t = useTranslations('audit.acts');
  return (act) => {
    const known = auditActionNames.find((name) => name === act);
    return known === undefined ? act : t(known);
  };
}
