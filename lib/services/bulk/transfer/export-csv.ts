import 'server-only';
import { csvLine, csvMark } from '@/lib/base/csv';
import type { Encoding } from '@/lib/base/encodings';
import { nodeKindOf } from '@/lib/protocol/owners';
import type { WalkedZnode } from '@/lib/data/subtree/walk';
import { cellsOf } from '@/lib/data/imports/csv-values';
import type { ExportContent } from './exports';

/**
 * Exports subtrees as CSV, which `formats/csv.ts` reads back. The `note` column has `part 1`, `part 2`, … for a value
 * in several rows; `ephemeral`, `container` or `ttl 5000` for these kinds; `unread` for an unreadable znode; `partial` if
 * roles may hide descendants; and `end` in the last row. The title of the last column names the exported root.
 */
const columns = ['path', 'value', 'bytes', 'version', 'modified', 'note'];

export const csvHead = (root: string): string => csvMark + csvLine([...columns, `root ${root}`]);
export const csvEnd = csvLine(['', '', '', '', '', 'end', '']);

type Row = Pick<WalkedZnode, 'path' | 'stat' | 'data' | 'readable'>;

function kindNote(stat: Row['stat']): string {
  const kind = nodeKindOf(stat?.ephemeralOwner ?? 0n);
  if (kind.kind === 'persistent') return '';
  return kind.kind === 'ttl' ? `ttl ${kind.ttlMs}` : kind.kind;
}

export function csvRows(
  { path, stat, data, readable }: Row,
  isPartial = false,
  encoding: Encoding = 'utf-8',
): string {
  if (!readable) return csvLine([path, '', '', '', '', 'unread', '']);
  const cells = cellsOf(data, encoding);
  const facts = stat === null ? ['', ''] : [stat.version, new Date(Number(stat.mtime)).toISOString()];
  return cells
    .map(({ value, bytes }, index) => {
      const notes = [
        kindNote(stat),
        isPartial ? 'partial' : '',
        cells.length === 1 ? '' : `part ${index + 1}`,
      ];
      const note = notes.filter((one) => one !== '').join(', ');
      return csvLine([path, value, bytes ?? '', ...facts, note, '']);
    })
    .join('');
}

/** Emits the file in parts, with backpressure. */
export async function exportCsv(
  content: ExportContent,
  emit: (text: string) => Promise<void>,
): Promise<void> {
  await emit(csvHead(content.root));
  for await (const found of content.nodes({ data: true })) {
    const rows = found.map((node) =>
      csvRows(node, content.isPartial(node.path), content.encodingAt(node.path)),
    );
    if (rows.length > 0) await emit(rows.join(''));
  }
  await emit(csvEnd);
}
