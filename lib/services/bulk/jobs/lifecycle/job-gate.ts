import 'server-only';
import type { NodeImage } from '@/lib/api/changes';
import type { AclEntry } from '@/lib/api/common';
import { jobKindOf } from '@/lib/api/job-kinds';
import { aclOf } from '@/lib/protocol/acl';
import { openAcl } from '@/lib/protocol/data';
import { currentActor } from '@/lib/services/core/access/actor';
import { currentPermissions } from '@/lib/services/core/access/decide';
import { ValueGate, type GateOptions, type ImageOrigin } from '@/lib/services/core/redaction/gate';
import { findCluster } from '@/lib/services/core/clusters/find';
import { imageOf } from '@/lib/services/core/journal/image';
import { laterAcls } from '@/lib/services/core/redaction/recorded-acls';
import {
  configured,
  isSourceMasked,
  mayRevealSource,
  requireSourceRevealed,
  sourceOf,
} from '../checks/value-sources';
import { outlineOf, type JobItem } from '../items/item';
import type { JobRecord } from '../store/job-store';
import { hasJobPermission, permissionCheckOf } from '../store/touched';
import { jobs } from './registry';

const digestsOf = (acl: readonly AclEntry[] | null | undefined): string =>
  JSON.stringify((acl ?? []).filter(({ scheme }) => scheme === 'digest').map(({ id }) => id));

const isConfigured = (id: string): boolean => configured(id) !== undefined;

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
    if (source === undefined) return this.withinSource(item, image, side);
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

  /** Throws if a missing permission is why the caller may not see what the item stores. */
  requirePermissions(item: JobItem, refusal: 'noAuth' | 'masked'): void {
    const check = permissionCheckOf(currentActor());
    const source = sourceOf(this.job, outlineOf(item));
    if (refusal === 'noAuth') {
      if (source && !this.mayReadSource(source)) check.requireAt(source.cluster, 'read', source.path);
      return;
    }
    if (source !== undefined && isSourceMasked(source)) requireSourceRevealed(source, check);
    check.requireAt(item.cluster, 'reveal', item.path);
  }

  /** An approver must see the values, but need not be able to read their source. */
  private mayReadSource({ cluster, path }: Pick<JobItem, 'cluster' | 'path'>): boolean {
    const { job } = this;
    if (currentPermissions(cluster).at('read', path)) return true;
    return job.facts.approval !== null && hasJobPermission(job, 'approve');
  }

  /** For a value that the plan stores. Once it is written, the item has none, and its readers are those of the target. */
  private async withinSource(
    item: JobItem,
    image: NodeImage | null,
    side: 'before' | 'after',
  ): Promise<NodeImage | null> {
    if (image === null || image.dataLength === 0) return image;
    if (image.dataOmitted === 'masked' || image.dataOmitted === 'noAuth') return image;
    const source = sourceOf(this.job, outlineOf(item));
    if (source === undefined) return image;
    const hidden = { ...image, data: null, dataHash: null };
    const isSourceValue = side === 'after' && Boolean(item.data?.length);
    if (source !== null && isSourceValue && !this.mayReadSource(source))
      return { ...hidden, dataOmitted: 'noAuth' };
    const isMasked =
      isSourceMasked(source) ||
      (source !== null &&
        isConfigured(source.cluster) &&
        (await this.gateOf(source.cluster).isMasked(source.path)));
    if (!isMasked) return image;
    if (this.options.reveals !== 'all' || !mayRevealSource(source, currentPermissions))
      return { ...hidden, dataOmitted: 'masked' };
    const { cluster, path } = source ?? item;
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
    return this.gates.getOrInsertComputed(
      cluster,
      () => new ValueGate(findCluster(cluster), { ...this.options, sourceHas }),
    );
  }
}
