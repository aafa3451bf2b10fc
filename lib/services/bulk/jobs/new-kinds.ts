import 'server-only';
import type { ClusterSettings } from '@/lib/config/settings';
import type { NodeKind } from '@/lib/protocol/owners';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { canCreate } from '@/lib/services/tree/edit/create-modes';
import type { ItemArgs } from './job-items';
import type { PlanBuilder } from './plan';

/** Containers and znodes with a TTL that a plan creates. Where members cannot, they become persistent, and the plan says so. */
export class NewKinds {
  constructor(
    private readonly cluster: ClusterSettings,
    private readonly plan: PlanBuilder,
  ) {}

  /** What a create needs to make a znode of this kind; members are asked where one comes that they may not know. */
  async argsOf(kind: NodeKind): Promise<Pick<ItemArgs, 'kind'>> {
    if (kind.kind !== 'container' && kind.kind !== 'ttl') return {};
    const client = clusterSession(this.cluster).use();
    const mode = kind.kind === 'ttl' ? 'persistentWithTtl' : 'container';
    if (await canCreate(this.cluster, client, mode)) return { kind };
    this.plan.facts.madePersistent += 1;
    return {};
  }
}
