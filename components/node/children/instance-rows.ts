import type { Instance, Override } from '@/lib/api/instances';
import { defaultWeight, dubboInstanceOf } from '@/lib/lenses/dubbo/instance';
import type { RowDetail } from '@/lib/queries/row-details';

/** Decides which children are registrations of service instances, and computes the texts of their cells. */

export type InstanceKind = Instance['kind'];

export type InstanceRow =
  | { readonly instance: Instance; readonly other?: undefined }
  | { readonly instance?: undefined; readonly other: 'loading' | 'other' | NonNullable<RowDetail['unread']> };

export const fieldNames = [
  'protocol',
  'application',
  'level',
  'group',
  'version',
  'tag',
  'status',
  'zone',
  'sslPort',
  'id',
  'listener',
  'otherListeners',
  'rack',
  'weight',
  'since',
] as const;
export type InstanceField = (typeof fieldNames)[number];

/** Dubbo encodes all of an instance's fields in the znode's name, so the values need not be read. */
export const isInNames = (kind: InstanceKind): boolean =>
  kind === 'dubboProvider' || kind === 'dubboConsumer';

const loading: InstanceRow = { other: 'loading' };
const notAnInstance: InstanceRow = { other: 'other' };

export function rowOfName(parent: string, name: string): InstanceRow {
  const instance = dubboInstanceOf(parent, name);
  return instance === null ? notAnInstance : { instance };
}

/** The kind of a list is decided by this many of its first children. */
export const sampledNames = 200;

export const hasProviders = (parent: string, names: readonly string[]): boolean =>
  kindOf(names.slice(0, sampledNames).map((name) => rowOfName(parent, name))) === 'dubboProvider';

export function rowOfDetail(detail: RowDetail | undefined): InstanceRow {
  if (detail === undefined) return loading;
  const { instance, unread, stat } = detail;
  if (instance === null) return unread === null ? notAnInstance : { other: unread };
  return { instance: { ...instance, since: instance.since ?? (stat?.ctime || null) } };
}

/**
 * A list with more non-instances per instance is shown by name,
 * so that one stray registration does not hide the values of many settings.
 */
const othersPerInstanceMax = 3;

/** Returns the commonest kind of instance, or null if the rows are not a list of instances. Unread rows are ignored. */
export function kindOf(rows: readonly InstanceRow[]): InstanceKind | null {
  const counts = new Map<InstanceKind, number>();
  for (const { instance } of rows)
    if (instance) counts.set(instance.kind, (counts.get(instance.kind) ?? 0) + 1);
  const [kind, count] = [...counts].sort((one, other) => other[1] - one[1])[0] ?? [null, 0];
  const others = rows.filter(({ other }) => other === 'other').length;
  return others <= othersPerInstanceMax * count ? kind : null;
}

export const hasDefaultWeight = ({ kind, fields }: Instance): boolean =>
  kind === 'dubboProvider' && fields['weight'] === undefined && fields['level'] === undefined;

export interface FieldWords {
  readonly disabled: string;
  readonly noRevision: string;
  readonly defaultWeight: string;
  readonly notStored: string;
  readonly byInterface: string;
  readonly byApplication: string;
}

/** Returns a cell's text, which the filter searches too. */
export function cellTextOf(
  instance: Instance,
  field: Exclude<InstanceField, 'since'>,
  words: FieldWords,
): string {
  if (field === 'weight' && hasDefaultWeight(instance)) return words.defaultWeight;
  const text = instance.fields[field] ?? '';
  if (field === 'level' && instance.kind === 'dubboProvider')
    return text === '' ? words.byInterface : words.byApplication;
  if (field === 'version' && text === '' && instance.fields['metadata'] === 'local') return words.notStored;
  if (field !== 'status') return text;
  return text === 'disabled' ? words.disabled : text === 'no revision' ? words.noRevision : text;
}

export function sortKeyOf({ instance }: InstanceRow, column: string): string | number | null {
  if (instance === undefined) return null;
  if (column === 'address') return instance.address || null;
  if (column === 'since') return instance.since;
  const text = column === 'weight' && hasDefaultWeight(instance) ? defaultWeight : instance.fields[column];
  if (text === undefined) return null;
  return column !== 'weight' ? text : Number.isFinite(Number(text)) ? Number(text) : null;
}

export function isOverridden(row: InstanceRow | undefined, overrides: readonly Override[]): boolean {
  const instance = row?.instance;
  return (
    instance?.kind === 'dubboProvider' &&
    overrides.some(({ address }) => address === null || address === instance.address)
  );
}
