import 'server-only';
import type { ChangeRow } from '@/lib/api/changes';
import { shortened } from '@/lib/api/errors';
import type { DifferencesQuery, DifferencesResponse, ZnodeDifference } from '@/lib/api/watch-differences';
import { byImportance, percentDecoded, urlOfName } from '@/lib/base/url-names';
import { hideSecrets } from '@/lib/base/secrets/hide';
import type { ClusterSettings } from '@/lib/config/settings';
import { nodeName } from '@/lib/protocol/path';
import { withApiErrors } from '@/lib/services/core/clusters/failures';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { recordedHistoryOf } from '@/lib/services/core/journal/recorded-history';
import type { PreviewOptions } from '../../changes/decoded-values';
import { withInstances } from '../../changes/instances';
import { authoredRow } from '../../changes/own-rows';
import { previewOf } from '../../changes/previews';
import { withUndoAndJob } from '../../changes/undone';
import { rowOf } from '../../recorder/recorded-rows';
import { chosenWatches } from '../own-watches';
import { watchedRows } from '../watched-changes';
import type { StoredWatch } from '../watch-store';
import type { Group } from './arrange';
import { compared, unreadAfter, type Comparison } from './comparison';
import { gapsMax, type NetZnode } from './net-changes';
import { hasSameAcl, hasSameValue, statesOf, type States } from './states';
import { isBulk } from './summary';

/** Answers what is different in a watch since it was last read. */

function kindOf(states: States): ChangeRow['kind'] {
  const { znode, last, before, after } = states;
  if (znode.existed !== znode.exists) return znode.exists ? 'create' : 'delete';
  const isUnwritten = hasSameValue(states) || (before !== null && before.mzxid === after?.mzxid);
  const isOfAcl = last?.kind === 'acl' && (after === null || znode.firstId === znode.lastId);
  return isOfAcl || (isUnwritten && !hasSameAcl(states)) ? 'acl' : 'set';
}

async function differenceOf(
  cluster: ClusterSettings,
  states: States,
  options: PreviewOptions,
): Promise<ZnodeDifference | null> {
  const { znode, last, before, after } = states;
  const own = last && authoredRow(cluster, last);
  if (own === null) return null;
  const kind = kindOf(states);
  const isSingle = znode.firstId === znode.lastId;
  const recorded = { ...own.recorded!, thinned: 0, ...(!isSingle && { since: null }) };
  const row = { ...(isSingle ? withUndoAndJob(cluster.id, own) : own), kind, recorded };
  const preview = recorded.unreadable
    ? { omitted: 'noAuth' as const }
    : await previewOf(cluster, row, before, after, options);
  const { existed, exists, wasDeleted, version = NaN, oldVersion = NaN } = znode;
  return {
    ...row,
    // The row covers several changes, so the undo links of the last one do not apply to it.
    ...(!isSingle && { undoneBy: null, undoes: null }),
    preview: preview && { id: row.id, ...preview },
    first: znode.firstId,
    writes: wasDeleted || !znode.isOldKnown ? 0 : Math.max(0, version - oldVersion || 0),
    isRecreated: existed && exists && wasDeleted,
    hasOtherAcl: kind === 'set' && !hasSameAcl(states),
  };
}

async function rowsOf(
  cluster: ClusterSettings,
  znodes: readonly NetZnode[],
  options: PreviewOptions = {},
): Promise<ZnodeDifference[]> {
  const rows: ZnodeDifference[] = [];
  for await (const states of statesOf(cluster, znodes)) {
    const row = await differenceOf(cluster, states, options);
    if (row !== null) rows.push(row);
  }
  return rows;
}

async function rowsOfGroup(
  cluster: ClusterSettings,
  group: Group,
  limit: number,
): Promise<ZnodeDifference[]> {
  if (group.kind !== 'passing') return rowsOf(cluster, group.znodes.slice(0, limit));
  const deletions = group.ids.slice(0, limit).flatMap((id) => recordedHistoryOf(cluster).get(id) ?? []);
  const facts = { writes: 0, isRecreated: false, hasOtherAcl: false };
  return (await watchedRows(cluster, deletions)).map((row) => ({ ...row, ...facts, first: row.id }));
}

type Lists = Pick<DifferencesResponse, 'znodes' | 'groups' | 'applications' | 'more'>;

const empty: Lists = { znodes: [], groups: [], applications: [], more: 0 };

const ofEveryRule =
  /^(category|dynamic|enabled|compatible_config|interface|group|version|name|runtime|router)$/;

/** Previews a Dubbo rule from its znode's name, which holds the rule. The value is only the address of its author. */
function withRule(row: ZnodeDifference): ZnodeDifference {
  const url = /\/(configurators|routers)\/[^/]+$/.test(row.path) ? urlOfName(nodeName(row.path)) : null;
  const settings = byImportance(url?.parameters ?? []).filter(
    ([key, value]) => !ofEveryRule.test(key) || (key === 'enabled' && value === 'false'),
  );
  if (settings.length === 0 || (row.kind !== 'create' && row.kind !== 'delete')) return row;
  const text = shortened(
    settings.map(([key, value]) => `${key}=${percentDecoded(value) ?? value}`).join(' '),
    200,
  );
  return { ...row, preview: { id: row.id, [row.kind === 'create' ? 'after' : 'before']: text } };
}

/** `count` includes the lines beyond the limit. */
export type SummedLists = Lists & { readonly count: number };

/** Returns null if time ran out. `hidesSecrets` applies to the previews of the top lists, not to those of a group. */
export async function summedLists(
  cluster: ClusterSettings,
  comparison: Comparison,
  {
    group: kind,
    path,
    limit,
    hidesSecrets,
  }: Pick<DifferencesQuery, 'group' | 'path' | 'limit'> & PreviewOptions,
): Promise<SummedLists | null> {
  const summary = await comparison.summary();
  if (summary === null) return null;
  const { count, groups } = summary;
  const group = groups.find((one) => one.kind === kind && one.path === path);
  const all = kind === undefined ? summary.applications : (group?.applications ?? []);
  const applications = all.slice(0, limit).map(({ line }) => line);
  if (kind !== undefined) {
    const znodes =
      group === undefined
        ? []
        : await withInstances(cluster, (await rowsOfGroup(cluster, group, limit)).map(withRule));
    const more = (group?.applications?.length ?? group?.count ?? 0) - znodes.length - applications.length;
    return { ...empty, znodes, applications, more, count };
  }
  const bulks = groups.filter(isBulk);
  const rows = await rowsOf(cluster, summary.znodes.slice(0, limit), { hidesSecrets });
  return {
    znodes: rows.map((row) => withRule(hidesSecrets ? { ...row, path: hideSecrets(row.path) } : row)),
    applications,
    groups: [...bulks.slice(0, limit), ...groups.slice(bulks.length)].map((one) => ({
      kind: one.kind,
      path: one.path,
      count: one.count,
    })),
    more: [all, summary.znodes, bulks].reduce((sum, { length }) => sum + Math.max(0, length - limit), 0),
    count,
  };
}

/** Returns null if time ran out. The next call continues. */
export const countDifferences = (
  cluster: ClusterSettings,
  watch: StoredWatch,
  endMs: number,
): Promise<number | null> =>
  compared(cluster, watch, { after: unreadAfter(watch), endMs }, async (comparison, isComplete) =>
    isComplete ? ((await comparison.summary())?.count ?? null) : null,
  );

export function listDifferences(
  cluster: ClusterSettings,
  query: DifferencesQuery,
): Promise<DifferencesResponse> {
  const watch = chosenWatches(cluster, query.watch)[0]!;
  const after = Math.max(query.after ?? watch.seen, watch.added);
  const wanted = query.q?.trim().toLowerCase() ?? '';
  return withApiErrors(clusterSession(cluster), watch.path, () =>
    compared(cluster, watch, { after, wanted }, async (comparison, isCompared) => {
      const { position, net } = comparison;
      const lists = isCompared ? await summedLists(cluster, comparison, query) : null;
      const { znodes, groups, applications, more } = lists ?? empty;
      const isComplete = lists !== null;
      const images = () => ({ before: undefined, after: null });
      return {
        znodes,
        groups,
        applications,
        more,
        gaps: net.gaps.slice(0, gapsMax).flatMap((gap) => rowOf(cluster, { ...gap, images }) ?? []),
        hasMoreGaps: net.gaps.length > gapsMax,
        position,
        isComplete,
        comparedFrom: isComplete ? comparison.comparedFrom : null,
      };
    }),
  );
}
