import { aclFindingKinds } from '@/lib/api/acl-findings';
import type { AclPlaces, AclScanView } from '@/lib/api/acl-scans';
import { csvLine, csvMark } from '@/lib/base/csv';
import { entriesText, groupsOfIdentity, hashMarks, lettersOf } from './group-access';

type Cells = (string | number)[];

const head = ['kind', 'path', 'znodes', 'starts', 'acl', 'everyone'];

/** Only the first line has the counts, so that a column's sum is correct. */
const linesOf = (kind: string, { paths, znodes, starts }: AclPlaces, ...more: string[]): Cells[] =>
  paths.map((path, index) => [kind, path, ...(index === 0 ? [znodes, starts] : ['', '']), ...more]);

/**
 * Returns CSV with a line for each path of a finding, and for each path whose ACL differs from its parent's.
 * Digest hashes are left out.
 */
export function aclScanCsv(view: AclScanView, filter: string): string {
  const markOf = hashMarks(view.acls);
  const note = (kind: string, znodes: number | '' = '', acl = ''): Cells => [
    kind,
    view.path,
    znodes,
    '',
    acl,
    '',
  ];
  const identity = filter || view.identity;
  const lines = [
    ...(view.state === 'done' ? [] : [note('incomplete', view.znodes)]),
    ...(view.enforcement === 'skipped' ? [note('skipACL')] : []),
    ...(identity ? [note('filter', '', identity)] : []),
    ...aclFindingKinds.flatMap((kind) => linesOf(kind, view.findings[kind], '', '')),
    ...groupsOfIdentity(view.acls, filter).flatMap((group) =>
      linesOf('acl', group, entriesText(group, markOf), lettersOf(group.everyone)),
    ),
    ...(view.unlisted > 0 ? [note('unlisted', view.unlisted)] : []),
  ];
  return csvMark + [head, ...lines].map(csvLine).join('');
}
