import { numberOf } from '@/lib/services/core/command-output/state';
import { parseEnsembleConfig } from '@/lib/services/core/probes/membership/ensemble-config';
import type { ReportedConfig } from '@/lib/services/core/probes/quorum/observations';
import type { MemberFacts } from './member-facts';

/** Extracts what the diagnosis needs from a member's settings. Pure. */
export function reportOf({ settings, membership }: MemberFacts, at: number): ReportedConfig {
  const lines = [...membership].map(([name, value]) => `${name}=${value}`).join('\n');
  const tickMs = numberOf(settings.get('tickTime'));
  const syncTicks = numberOf(settings.get('syncLimit'));
  // The second name is ClickHouse Keeper's.
  const serverId = settings.get('serverId') ?? settings.get('server_id') ?? null;
  const own = ['clientPort', 'dataDir', 'host.name'].map((name) => settings.get(name));
  return {
    at,
    serverId,
    // AdminServer's list has no version, and lacks observers, groups and weights.
    membership: membership.has('version') ? parseEnsembleConfig(lines) : null,
    dropsAfterMs: tickMs === null || syncTicks === null ? null : tickMs * (syncTicks + 1),
    maxClientCnxns: numberOf(settings.get('maxClientCnxns')),
    fingerprint: [serverId, ...own, lines].join('\n'),
  };
}

/** As in zoo.cfg. Null if the member reports no complete absolute path. */
export interface ReportedFolders {
  readonly dataDir: string | null;
  readonly dataLogDir: string | null;
}

/** Strips the `version-2` that members append to both folders. Returns null if the facts have no folder. */
export function foldersOf({ settings }: MemberFacts): ReportedFolders | null {
  const folder = (name: string): string | null => {
    const path = settings.get(name) ?? '';
    // Reject a truncated path, and control characters, which a terminal would interpret in a pasted command.
    const isComplete = path.startsWith('/') && !/…$|\p{Cc}/u.test(path);
    return isComplete ? path.replace(/\/version-2$/, '') || '/' : null;
  };
  return settings.has('dataDir') ? { dataDir: folder('dataDir'), dataLogDir: folder('dataLogDir') } : null;
}
