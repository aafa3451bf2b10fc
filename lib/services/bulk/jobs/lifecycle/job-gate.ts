import 'server-only';
import type { NodeImage } from '@/lib/api/changes';
import type { AclEntry } from '@/lib/api/common';
import { jobKindOf } from '@/lib/api/job-kinds';
import { consoleHost } from '@/lib/config/host';
import { aclOf } from '@/lib/protocol/acl';
import { openAcl } from '@/lib/protocol/data';
import { currentPermissions } from '@/lib/services/core/access/decide';
import { ValueGate, type GateOptions, type ImageOrigin } from '@/lib/services/core/redaction/gate';
import { findCluster } from '@/lib/services/core/clusters/find';
import { imageOf } from '@/lib/services/core/journal/image';
import { laterAcls } from '@/lib/services/core/redaction/recorded-acls';
import type { JobItem } from '../items/item';
import type { JobRecord } from '../store/job-store';
import { jobs } from './registry';

const digestsOf = (acl: readonly AclEntry[] | null | undefined): string =>
  JSON.stringify((acl ?? []).filter(({ scheme }) => scheme === 'digest').map(({ id }) => id));

const isConfigured = (id: string): boolean => consoleHost().settings.clusters.some((one) => one.id === id);

export class JobGate {
  private readonly gates = new Map<string, ValueGate>();

  constructor(
    private readonly job: JobRecord,
    private readonly options: Pick<GateOptions, 'reveals' | 'onRevealed'> = {},
  ) {}

  /** Returns the znode before or after an item. A copied or synced value is hidden if its source is. */
  async image(item: JobItem, whole: NodeImage | null, side: 'before' | 'after'): Promise<NodeImage | null> {
    const { source } = item.args;
    // Without its cluster, it is impossible to decide whether a value is a credential.
    if (![item.cluster, source?.cluster ?? item.cluster].every(isConfigured))
      return whole && { ...whole, data: null, dataHash: null, dataOmitted: 'noAuth' };
    const image = await this.gateOf(item.cluster).image(item.path, whole, await this.originOf(item, side));
    if (source === undefined) return this.withinSourceMask(item, image);
    return this.gateOf(source.cluster).image(source.path, image, { isRecorded: false });
  }

  /** Returns why the caller may not see everything that the item stores, or null if they may. */
  async refusal(item: JobItem): Promise<'noAuth' | 'masked' | null> {
    const { acl } = item.args;
    const data = item.data ?? null;
    if (data === null && acl === undefined) return null;
    const whole = imageOf({ stat: null, data, acl: acl === undefined ? openAcl : aclOf(acl) });
    // An image drops a very long ACL.
    const shown = (await this.image(item, { ...whole, acl: acl ? [...acl] : whole.acl }, 'after'))!;
    const { dataOmitted } = shown;
    if (whole.dataLength > 0 && (dataOmitted === 'noAuth' || dataOmitted === 'masked')) return dataOmitted;
    if (acl === undefined) return null;
    return shown.acl !== null && digestsOf(shown.acl) === digestsOf(acl) ? null : 'noAuth';
  }

  /** Only a mask of a sync's source applies, because an approver need not be able to read that source. */
  private async withinSourceMask({ args }: JobItem, image: NodeImage | null): Promise<NodeImage | null> {
    if (args.syncedFrom === undefined || image === null || image.dataLength === 0) return image;
    if (image.dataOmitted === 'masked' || image.dataOmitted === 'noAuth') return image;
    const { cluster, path, isMasked = false } = args.syncedFrom;
    if (!isMasked && !(isConfigured(cluster) && (await this.gateOf(cluster).isMasked(path)))) return image;
    if (this.options.reveals !== 'all' || !currentPermissions(cluster).at('reveal', path))
      return { ...image, data: null, dataHash: null, dataOmitted: 'masked' };
    this.options.onRevealed?.(cluster, path);
    return image;
  }

  private async originOf({ cluster, path, args }: JobItem, side: 'before' | 'after'): Promise<ImageOrigin> {
    // Items that only set an ACL do not have `isRecorded`.
    const isRecorded = args.isRecorded === true || jobKindOf(this.job.kind).recordedValues === 'all';
    if (side === 'before' || args.recordedAcl === undefined) return { isRecorded };
    return { isRecorded, acls: [aclOf(args.recordedAcl), ...(await laterAcls(findCluster(cluster), path))] };
  }

  private gateOf(cluster: string): ValueGate {
    const sourceHas = (path: string): Promise<boolean> =>
      jobs().store.items.hasAnywhere(this.job.id, cluster, path);
    const gate =
      this.gates.get(cluster) ?? new ValueGate(findCluster(cluster), { ...this.options, sourceHas });
    this.gates.set(cluster, gate);
    return gate;
  }
}
