import 'server-only';
import type { ChangeRow, ChangesQuery, ChangesResponse } from '@/lib/api/changes';
import { pathHas } from '@/lib/base/readable-names';
import type { ClusterSettings } from '@/lib/config/settings';
import { firstIdAt } from '@/lib/data/history/change-ids';
import { matches, type ReadChange } from '@/lib/data/history/reader';
import { isWithin } from '@/lib/protocol/path';
import { parseZxid } from '@/lib/protocol/zxid';
import { withApiErrors } from '@/lib/services/core/clusters/failures';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { journalIsDurable } from '@/lib/services/core/databases/journal-database';
import { recordedHistoryOf } from '@/lib/services/core/journal/recorded-history';
import { ValueGate } from '@/lib/services/core/redaction/gate';
import { isHiddenChange } from '../changes/all-changes';
import { valueHas } from '../changes/decoded-values';
import { authoredRow } from '../changes/own-rows';
import { withUndoAndJob } from '../changes/undone';
import { historyQuery, keptChangeOf } from '../recorder/recorded-rows';
import { chosenWatches } from './own-watches';
import { ownPathOf } from './watch-scan';
import { watchedPage } from './watched-changes';

/** The list of Changes, filtered to the caller's watches. */

type Filter = (change: ReadChange) => Promise<boolean>;

const textsOf = ({ name, address, reason, client, session, recorded }: ChangeRow) => [
  ...[name, address, reason, client, session],
  recorded?.user,
];

function textFilter(
  cluster: ClusterSettings,
  wanted: string,
): (change: ReadChange, row: ChangeRow) => Promise<boolean> {
  const gate = new ValueGate(cluster);
  return async (change, row) => {
    const { path } = row;
    if (pathHas(path, wanted) || textsOf(row).some((text) => text?.toLowerCase().includes(wanted)))
      return true;
    if (await gate.hides(path)) return false;
    const { before = null, after = null } = keptChangeOf(cluster, change) ?? {};
    // The gate searches the history for later ACLs, so it gets only the values that match.
    if (!(await valueHas(cluster, path, [before, after], wanted))) return false;
    const shown = await Promise.all(
      [before, after].map((one) => gate.image(path, one, { isRecorded: true })),
    );
    return valueHas(cluster, path, shown, wanted);
  };
}

function filterOf(cluster: ClusterSettings, query: ChangesQuery): Filter {
  const { path, below, by = 'all', zxid, from = 0, to = Infinity } = query;
  const facts = { ...historyQuery(cluster, { ...query, below: true }), path: undefined };
  const wanted = query.q?.trim().toLowerCase() ?? '';
  const hasText = textFilter(cluster, wanted);
  return async (change) => {
    // The missing changes may have matched any filter but that of the time.
    if (change.kind === 'gap') return change.atMs >= from && (change.sinceMs ?? change.atMs) < to;
    const own = ownPathOf(cluster, change)!;
    if (path !== undefined && own !== path && (below === '0' || !isWithin(own, path))) return false;
    if (!matches(facts, change) || isHiddenChange(cluster, query, change)) return false;
    if (zxid !== undefined && change.zxid !== parseZxid(zxid)) return false;
    if (by === 'all' && facts.sessions === undefined && wanted === '') return true;
    const row = authoredRow(cluster, change)!;
    // A filter must not reveal a session that the user may not see.
    if (facts.sessions !== undefined && row.session === null) return false;
    if (by === (row.recorded?.own === true ? 'others' : 'console')) return false;
    return wanted === '' || hasText(change, row);
  };
}

export function listChangesOfWatch(cluster: ClusterSettings, query: ChangesQuery): Promise<ChangesResponse> {
  const { watch, from = 0, before = Infinity, limit } = query;
  const watches = chosenWatches(cluster, watch === 'all' ? undefined : watch);
  const range = {
    after: firstIdAt(from) - 1,
    upTo: Math.min(recordedHistoryOf(cluster).newestId, before - 1),
  };
  return withApiErrors(clusterSession(cluster), '/', async () => {
    const { changes, next } = await watchedPage(cluster, watches, range, limit, filterOf(cluster, query));
    const rows = changes.flatMap((change) => authoredRow(cluster, change) ?? []);
    return {
      changes: rows.map((row) => withUndoAndJob(cluster.id, row)),
      more: next !== null,
      next,
      kept: null,
      durable: journalIsDurable(),
    };
  });
}
