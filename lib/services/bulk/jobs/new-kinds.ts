import 'server-only';
import type { ClusterSettings } from '@/lib/config/settings';
import type { NodeKind } from '@/lib/protocol/owners';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { canCreate } from '@/lib/services/tree/edit/create-modes';
import type { ItemArgs } from './job-items';
import type { PlanBuilder } from './plan';

/** New containers and TTL znodes become persistent if members do not support them. The plan reports that. */
export class NewKinds {
  constructor(
    private readonly cluster: ClusterSettings,
    private readonly plan: PlanBuilder,
  ) {}

  /** Returns the item arguments for a kind, after checking that the members support it. */
  async argsOf(kind: NodeKind): Promise<Pick<ItemArgs, 'kind'>> {
    if (kind.kind !== 'container' && kind.kind !== 'ttl') return {};
    const client = clusterSession(this.cluster).use();
    const mode = kind.kind === 'ttl' ? 'persistentWithTtl' : 'container';
    if (await canCreate(this.cluster, client, mode)) return { kind };
    this.plan.facts.madePersistent += 1;
    return {};
  }
}
