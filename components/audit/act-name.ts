'use client';

import { useTranslations } from 'use-intl';

/** Actions in the order in which the filter lists them. */
export const actNames = [
  ...['login', 'logout', 'request', 'reveal', 'download', 'settings', 'tokenAdd', 'tokenRemove'],
  ...['create', 'createPath', 'set', 'acl', 'delete', 'quota', 'change', 'propose'],
  ...['requestApproval', 'approve', 'reject'],
  ...['deleteTree', 'aclTree', 'copyTree', 'moveTree', 'import', 'restore', 'reconfig', 'command'],
  ...['restart', 'rollingRestart', 'stopRestart', 'closeRestart', 'saveCheck', 'removeCheck'],
  ...['read', 'edit', 'jobs', 'members', 'clients', 'backups', 'audit'],
] as const;
export type ActName = (typeof actNames)[number];

/** The name of an action; of one that the page does not know, its own word. */
export function useActName(): (act: string) => string {
  const t = useTranslations('audit.acts');
  return (act) => {
    const known = actNames.find((name) => name === act);
    return known === undefined ? act : t(known);
  };
}
