import type { ChangeItem } from '@/components/change-row/change-item';
import { saveText } from '@/components/ui/save-text';
import { csvLine, csvMark } from '@/lib/base/csv';
import { protectCell } from '@/lib/base/csv-texts';

const head = ['time', 'change', 'path', 'name', 'address', 'reason', 'outcome', 'zxid', 'client', 'session'];

/** Saves the list as CSV. The file is built in the browser, which already has the data. */
export function saveChanges(cluster: string, items: readonly ChangeItem[]): void {
  const lines = items.flatMap((item) => {
    const at = new Date(item.at).toISOString();
    if (item.kind === 'gap') return [];
    if (item.kind === 'seen') {
      const { kind, path, zxid } = item.row.event;
      return [csvLine([at, kind, path, '', '', '', '', zxid ?? '', '', ''])];
    }
    const { kind, path, name, address, reason, outcome, zxid, client, session, recorded } = item.change;
    const who = protectCell(name ?? recorded?.user ?? '');
    const what = [
      at,
      kind,
      path,
      who,
      address ?? '',
      protectCell(reason ?? ''),
      item.change.planned === undefined ? outcome : 'partial',
    ];
    return [csvLine([...what, zxid ?? '', client ?? '', session ?? ''])];
  });
  saveText(`zoodeck-changes-${cluster}.csv`, 'text/csv', csvMark + csvLine(head) + lines.join(''));
}
