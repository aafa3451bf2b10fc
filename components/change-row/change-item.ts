import type { ChangePreview, ChangeRow, shownKinds } from '@/lib/api/changes';
import type { ZnodeEventKind } from '@/lib/api/live';
import type { EventRow, GapRow } from '@/lib/queries/live-feed';

/** A row loads the preview of a change that does not carry one. */
export type ListedChange = ChangeRow & { readonly preview?: ChangePreview | null };

export type ChangeItem =
  | { readonly kind: 'made'; readonly key: string; readonly at: number; readonly change: ListedChange }
  | { readonly kind: 'seen'; readonly key: string; readonly at: number; readonly row: EventRow }
  | { readonly kind: 'gap'; readonly key: string; readonly at: number; readonly row: GapRow };

export const madeItem = (change: ListedChange): ChangeItem => ({
  kind: 'made',
  key: `made ${String(change.id)}`,
  at: change.at,
  change,
});

export const kindOfEvent: Readonly<Record<ZnodeEventKind, (typeof shownKinds)[number] | null>> = {
  created: 'create',
  dataChanged: 'set',
  aclChanged: 'acl',
  deleted: 'delete',
  childrenChanged: null,
};
