import 'server-only';
import { isIP } from 'node:net';
import { ApiError } from '@/lib/api/errors';
import { consoleHost } from '@/lib/config/host';
import { manageBlock } from '@/lib/config/manage';
import type { ClusterSettings } from '@/lib/config/settings';
import { addressesOf } from '@/lib/services/core/clusters/addresses';
import { hostRules } from '@/lib/services/core/clusters/allowed-hosts';
import { fieldError } from './secrets';

/** Checks `manage` before a cluster is saved or tested. core/clusters/allowed-hosts.ts checks each connection again. */

export type Targets = Pick<ClusterSettings, 'members' | 'ssh'>;

export function requireManageOn(): void {
  const block = manageBlock(consoleHost().settings);
  if (block === null) return;
  const reason =
    block === 'turnedOff'
      ? 'the configuration file has manage: false'
      : 'a console with a login, a trusted proxy or a public address needs manage: true in its configuration file';
  throw new ApiError('MANAGE_OFF', `Clusters cannot be changed in the browser: ${reason}.`, { block });
}

/** A jump host resolves the members' names itself, so only the names of direct targets can be allowed by address. */
function targetsOf({ members, ssh }: Targets) {
  return [
    ...(ssh?.jump ?? []).map(({ host }) => ({ host, field: 'ssh.jump', isDirect: true })),
    ...members.map(({ host }) => ({ host, field: 'connect', isDirect: ssh === null })),
  ];
}

/** Whether a host is forbidden whatever its name resolves to. */
export function hasForbiddenHost(cluster: Targets): boolean {
  const rules = hostRules();
  if (rules === null) return false;
  return targetsOf(cluster).some(
    ({ host, isDirect }) => !(isDirect ? rules.mayAllow(host) : rules.allows(host)),
  );
}

export async function isHostAllowed(host: string, isDirect: boolean): Promise<boolean> {
  const rules = hostRules();
  if (rules === null || rules.allows(host)) return true;
  return (
    isDirect && rules.mayAllow(host) && (await addressesOf(host)).some((address) => rules.allows(address))
  );
}

export async function requireAllowedHosts(cluster: Targets): Promise<void> {
  for (const { host, field, isDirect } of targetsOf(cluster)) {
    if (await isHostAllowed(host, isDirect)) continue;
    const how =
      isIP(host) !== 0
        ? 'is not among its addresses'
        : `matches none of its names${isDirect ? ', and resolves to none of its addresses' : ''}`;
    throw fieldError('HOST_NOT_ALLOWED', field, `manage.hosts does not allow ${host}, which ${how}.`, {
      host,
    });
  }
}
