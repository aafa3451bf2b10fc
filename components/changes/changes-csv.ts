import { madeItem, type ChangeItem } from '@/components/change-row/change-item';
import type { ChangeRow, ChangesResponse } from '@/lib/api/changes';
import { csvLine, csvMark } from '@/lib/base/csv';
import { protectCell } from '@/lib/base/csv-texts';
import type { ChangesFilter } from '@/lib/queries/changes';

/** The CSV file of a list of changes. It is built in the browser, because only the page has its watch events. */

const head = ['time', 'change', 'path', 'name', 'address', 'reason', 'outcome', 'zxid', 'client', 'session'];

/** Why a file may lack changes that match its filter. */
export type Omission = 'notRecorded' | 'uncertain' | 'dropped' | 'jobZnodes' | 'events';

export interface CsvSource {
  readonly filter: ChangesFilter;
  readonly pagesOf: (filter: ChangesFilter) => AsyncIterable<ChangesResponse>;
  /** Adds the watch events to all changes of the list. */
  readonly withEvents: (changes: readonly ChangeRow[]) => readonly ChangeItem[];
  /** The page has dropped some of its watch events. */
  readonly lacksEvents: boolean;
  readonly describe: (omission: Omission) => string;
}

function lineOf(item: ChangeItem): string {
  const at = new Date(item.at).toISOString();
  if (item.kind === 'gap') return csvLine([at, 'gap', '', '', '', '', '', '', '', '']);
  if (item.kind === 'seen') {
    const { kind, path, zxid } = item.row.event;
    return csvLine([at, kind, path, '', '', '', '', zxid ?? '', '', '']);
  }
  const { kind, path, name, address, reason, outcome, zxid, client, session, recorded } = item.change;
  const who = [protectCell(name ?? recorded?.user ?? ''), address ?? '', protectCell(reason ?? '')];
  const result = item.change.planned === undefined ? outcome : 'partial';
  return csvLine([at, kind, path, ...who, result, zxid ?? '', client ?? '', session ?? '']);
}

function omissionsOf(
  { certainty, kept, recordedPeriod }: ChangesResponse,
  { by }: ChangesFilter,
): Omission[] {
  const isUnrecorded = by !== 'console' && (certainty === undefined || recordedPeriod === null);
  return [
    ...(isUnrecorded ? ['notRecorded' as const] : []),
    ...(certainty?.level === 'approximate' ? ['uncertain' as const] : []),
    ...((kept?.dropped ?? 0) > 0 ? ['dropped' as const] : []),
  ];
}

/** Reads every page. A job's row is followed by its znodes, and the last rows say what the file may lack. */
export async function changesCsv(source: CsvSource): Promise<{ text: string; omissions: Omission[] }> {
  const { filter, pagesOf } = source;
  const changes: ChangeRow[] = [];
  const omissions = new Set<Omission>(source.lacksEvents ? ['events'] : []);
  for await (const page of pagesOf(filter)) {
    changes.push(...page.changes);
    for (const omission of omissionsOf(page, filter)) omissions.add(omission);
  }
  const listed = new Set(changes.map(({ id }) => id));
  const isOneZnode = filter.path !== undefined && filter.below !== true;
  const lines = [csvMark, csvLine(head)];
  for (const item of source.withEvents(changes)) {
    lines.push(lineOf(item));
    if (item.kind !== 'made' || isOneZnode) continue;
    const { job, items } = item.change;
    if (job === null || items === null || items === 0) continue;
    let count = 0;
    for await (const page of pagesOf({ job })) {
      count += page.changes.length;
      for (const row of page.changes) if (!listed.has(row.id)) lines.push(lineOf(madeItem(row)));
    }
    if (count === 0) omissions.add('jobZnodes');
  }
  for (const omission of omissions)
    lines.push(csvLine(['', 'incomplete', '', '', '', source.describe(omission), '', '', '', '']));
  return { text: lines.join(''), omissions: [...omissions] };
}
