import 'server-only';
import { consoleHost } from '@/lib/config/host';
import { onSettingsChange } from '@/lib/config/live-settings';
import { isSameSetting } from '@/lib/config/same-setting';
import { recordAuditEvent } from './note';

/** Audits each reload of the configuration file, with the names of the sections that changed. */
export function auditReloads(): void {
  onSettingsChange(({ origin, before, added, removed, updated }) => {
    if (origin !== 'file') return;
    const { access, alerts, heartbeat, manage } = consoleHost().settings;
    const hasChanged = {
      clusters: added.length + removed.length + updated.length > 0,
      roles: !isSameSetting(before.access.roles, access.roles),
      masked: !isSameSetting(before.access.masked, access.masked),
      approval: !isSameSetting(before.access.approval, access.approval),
      alerts: !isSameSetting(before.alerts, alerts),
      heartbeat: !isSameSetting(before.heartbeat, heartbeat),
      manage: !isSameSetting(before.manage, manage),
    };
    const changed = Object.entries(hasChanged).flatMap(([name, is]) => (is ? [name] : []));
    recordAuditEvent({ act: 'reload', details: changed.length > 0 ? { changed: changed.join(', ') } : {} });
  });
}
