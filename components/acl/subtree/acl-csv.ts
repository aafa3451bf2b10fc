import { aclFindingKinds, identityText } from '@/lib/api/acl-findings';
import { permissionLetters } from '@/lib/api/acl-rules';
import type { AclGroup, AclPlaces, AclScanView } from '@/lib/api/acl-scans';
import type { PermissionName } from '@/lib/api/common';
import { csvLine, csvMark } from '@/lib/base/csv';
import { groupsOfIdentity, hashMarks } from './group-access';

type Cells = (string | number)[];

const head = ['kind', 'path', 'znodes', 'starts', 'acl', 'everyone'];

const lettersOf = (permissions: readonly PermissionName[]): string =>
  permissionLetters(permissions).replaceAll('-', '');

/** Only the first line has the counts, so that a column's sum is correct. */
const linesOf = (kind: string, { paths, znodes, starts }: AclPlaces, ...more: string[]): Cells[] =>
  paths.map((path, index) => [kind, path, ...(index === 0 ? [znodes, starts] : ['', '']), ...more]);

/** One line for each path of a finding, and for each path where an ACL starts. It has no hashes of digests. */
export function aclScanCsv(view: AclScanView, filter: string): string {
  const markOf = hashMarks(view.acls);
  const textOf = ({ acl }: AclGroup): string =>
    acl
      .map((entry) =>
        [identityText(entry), markOf(entry) ?? [], lettersOf(entry.permissions)].flat().join(':'),
      )
      .join(', ');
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
      linesOf('acl', group, textOf(group), lettersOf(group.everyone)),
    ),
    ...(view.unlisted > 0 ? [note('unlisted', view.unlisted)] : []),
  ];
  return csvMark + [head, ...lines].map(csvLine).join('');
}
