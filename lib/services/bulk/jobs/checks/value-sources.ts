import 'server-only';
import { appliesToCluster, type ClusterPermissions } from '@/lib/access/roles';
import { ApiError } from '@/lib/api/errors';
import { consoleHost } from '@/lib/config/host';
import type { ClusterSettings } from '@/lib/config/settings';
import { mayBeCredential } from '@/lib/lenses/secrets';
import { isKnownMasked, isMaskedByUser } from '@/lib/services/core/redaction/gate';
import type { ItemArgs, ItemOutline } from '../items/item';
import type { JobRecord } from '../store/job-store';
import type { PermissionCheck } from '../store/touched';

/** Where the value of an item comes from, and whether the present masks cover it there and at its new path. */

/** Null if a plan of an earlier release does not say. Its value may then come from under any mask. */
export type ValueSource = NonNullable<ItemArgs['syncedFrom']> | null;

type Place = Pick<ItemOutline, 'cluster' | 'path'>;

export const configured = (id: string): ClusterSettings | undefined =>
  consoleHost().settings.clusters.find((one) => one.id === id);

/** Whether the plan stores values that it has read from other znodes. */
export const storesCopies = ({ kind, facts }: JobRecord): boolean =>
  kind === 'bringOver' || (kind === 'import' && facts.restoredTo !== undefined);

/** Returns undefined if the item takes no value from another znode. */
export function sourceOf(job: JobRecord, { op, args }: ItemOutline): ValueSource | undefined {
  const isUnknown = job.facts.namesSources !== true && storesCopies(job) && (op === 'create' || op === 'set');
  return args.source ?? args.syncedFrom ?? (isUnknown ? null : undefined);
}

/** Like `sourceOf`, but an empty znode has no secret. */
export function copiedValueOf(job: JobRecord, item: ItemOutline): ValueSource | undefined {
  const { source } = item.args;
  return (source === undefined ? item.hasData : source.isEmpty !== true) ? sourceOf(job, item) : undefined;
}

/** It covers the credentials of systems that were recognised before. */
export function isSourceMasked(source: ValueSource): boolean {
  if (source === null) return consoleHost().settings.access.masked.length > 0;
  const { cluster: id, path, isMasked = false } = source;
  const cluster = configured(id);
  if (cluster === undefined) return isMasked || isMaskedByUser(id, path) || mayBeCredential('', path);
  return isKnownMasked(cluster, path) || (isMasked && mayBeCredential(cluster.chroot, path));
}

export function isTargetMasked({ cluster: id, path }: Place): boolean {
  const cluster = configured(id);
  return cluster !== undefined && isKnownMasked(cluster, path);
}

export function mayRevealSource(
  source: ValueSource,
  accessIn: (cluster: string) => ClusterPermissions,
): boolean {
  if (source !== null) return accessIn(source.cluster).at('reveal', source.path);
  const { clusters, access } = consoleHost().settings;
  return clusters.every(
    ({ id }) => !access.masked.some((rule) => appliesToCluster(rule, id)) || accessIn(id).hasAll('reveal'),
  );
}

export function requireSourceRevealed(source: ValueSource, check: PermissionCheck): void {
  if (mayRevealSource(source, check.accessIn)) return;
  const [needed, cluster] =
    source === null
      ? [
          'This plan of an earlier release does not say where its values come from, so they may be masked. Plan it again.',
        ]
      : [
          `The value of ${source.path} in ${source.cluster} is masked, and would be readable at its new path.`,
          source.cluster,
        ];
  throw new ApiError('FORBIDDEN', `${needed} It needs the "reveal" permission.`, {
    right: 'reveal',
    cluster,
  });
}

/** For a masked source. The copy must not show anybody a value that the original hides, not even its author. */
export function requireMayCopy(
  source: ValueSource,
  to: Place,
  isLeaving: boolean,
  check: PermissionCheck,
): void {
  if (isLeaving || check.accessIn(to.cluster).at('reveal', to.path)) requireSourceRevealed(source, check);
}

export const unconfirmedUnmasking = (count: number, path: string): ApiError =>
  new ApiError(
    'LEAVES_MASK',
    `No mask covers the new path of ${count === 1 ? `a masked value: ${path}` : `${count} masked values, such as ${path}`}. ` +
      'Everyone who may read it would see the secret. Mask that path too, or confirm with allowUnmasking.',
    { count, path },
  );
