import { z } from 'zod';
import { memberName, type Member } from '@/lib/base/connection-string';
import type { ReportedFolders } from '@/lib/services/ensemble/members/reported-config';
import { serverOfMember, type EnsembleConfig } from '@/lib/services/core/probes/membership/ensemble-config';

/** Remembers the ids and folders of the members, because stopped members cannot report them. Pure. */

const text = z.string().nullable();

export const ensembleLayout = z.object({
  isKeeper: z.boolean(),
  members: z.record(z.string(), z.object({ serverId: text, dataDir: text, dataLogDir: text })),
  /** The server lines of the ensemble's configuration. */
  servers: z.array(z.object({ id: z.string(), isObserver: z.boolean(), host: z.string(), address: text })),
});
export type EnsembleLayout = z.infer<typeof ensembleLayout>;

export const noLayout: EnsembleLayout = { isKeeper: false, members: {}, servers: [] };

export interface MemberReport {
  readonly member: Member;
  readonly productName: string | null;
  readonly serverId: string | null;
  readonly folders: ReportedFolders | undefined;
}

/** Keeps what is not reported now. */
export function layoutAfter(
  known: EnsembleLayout,
  reports: readonly MemberReport[],
  config: EnsembleConfig | null,
): EnsembleLayout {
  const products = reports.flatMap(({ productName }) => productName ?? []);
  const members = reports.map(({ member, serverId, folders }) => {
    const before = known.members[memberName(member)];
    const listedId = config && serverOfMember(config, member)?.id;
    const { dataDir = null, dataLogDir = null } = folders ?? before ?? {};
    return [
      memberName(member),
      { serverId: serverId ?? listedId ?? before?.serverId ?? null, dataDir, dataLogDir },
    ] as const;
  });
  const servers = config?.servers.map(({ id, role, quorumHosts, client }) => ({
    id,
    isObserver: role === 'observer',
    host: quorumHosts[0] ?? '',
    address: client && memberName(client),
  }));
  return {
    isKeeper: products.length === 0 ? known.isKeeper : products.includes('ClickHouse Keeper'),
    members: Object.fromEntries(members),
    servers: servers ?? known.servers,
  };
}
