import 'server-only';
import type { LeftOutReason, TextFormat } from '@/lib/api/transfer';
import { TextExport } from '@/lib/data/imports/text-export/text-export';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import type { WalkedZnode } from '@/lib/data/subtree/walk';
import { isEphemeral } from '@/lib/protocol/owners';
import { absolutePath, pathSuffix } from '@/lib/protocol/path';
import type { ExportContent } from './exports';
import type { Emit } from './spool';

const partChars = 65_536;

/** An import would turn an ephemeral into a persistent znode, which outlives its service. */
export function reasonToLeaveOut({ readable, stat }: WalkedZnode): LeftOutReason | undefined {
  if (!readable) return 'unreadable';
  return isEphemeral(stat?.ephemeralOwner ?? 0n) ? 'ephemeral' : undefined;
}

/** Exports subtrees as properties, YAML or JSON. The file begins when all znodes are read, because they decide its keys. */
export async function exportText(format: TextFormat, content: ExportContent, emit: Emit): Promise<void> {
  const { root } = content;
  const file = new TextExport(format, root);
  const slice = new TimeSlice();
  for await (const found of content.nodes({ data: true })) {
    for (const node of found) {
      const path = pathSuffix(root, node.path) || '/';
      file.add({
        path,
        data: node.data,
        encoding: content.encodingAt(node.path),
        why: reasonToLeaveOut(node),
      });
      await slice.yieldIfDue();
    }
  }
  let part = '';
  for (const line of file.lines(content.coversOnly())) {
    part += line;
    if (part.length < partChars) continue;
    await emit(part);
    part = '';
  }
  for (const { path, why, bytes } of file.leftOut)
    if (why !== 'unreadable') content.noteLeftOut({ path: absolutePath(root, path), why }, bytes);
  if (part !== '') await emit(part);
}
