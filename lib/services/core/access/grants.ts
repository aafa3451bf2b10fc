import 'server-only';
import { grantsOf } from '@/lib/access/grants';
import type { Grant } from '@/lib/api/clusters';
import { consoleHost } from '@/lib/config/host';
import { currentActor } from './actor';
import { needsLogin } from './person';

/** Lists the caller's permissions in a cluster, so that pages know what to offer. Null means that everything is allowed. */
export function currentGrants(cluster: string): Grant[] | null {
  const { person } = currentActor();
  if (!needsLogin() || person === 'console') return null;
  if (person === null) return [];
  return grantsOf(consoleHost().settings.access.roles, person, cluster).map(({ can, paths }) => ({
    can: [...can].filter((permission) => permission !== 'metrics' || !can.has('read')),
    paths: paths?.map(({ text }) => text) ?? null,
  }));
}
