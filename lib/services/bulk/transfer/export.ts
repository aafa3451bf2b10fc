import 'server-only';
import type { ExportFormat } from '@/lib/api/transfer';
import { gzipText } from '@/lib/data/backup/pack';
import { attributesFormatter, backupText, missingIn, scopeFields } from '@/lib/data/backup/write';
import { clock } from '@/lib/config/clock';
import type { WalkedZnode } from '@/lib/data/subtree/walk';
import { pathSuffix } from '@/lib/protocol/path';
import { dataView } from '@/lib/services/core/clusters/views';
import { exportCsv } from './export-csv';
import { exportFiles } from './export-files';
import { exportText } from './export-text';
import type { ExportContent, ExportRun } from './exports';
import type { Emit } from './spool';

/** If the backup fails, writes the reason in its last line and then throws the error. */
async function exportBackup(content: ExportContent, emit: Emit): Promise<void> {
  const errors: unknown[] = [];
  const source = {
    ...content,
    ...(await content.extras()),
    nodes: content.nodes({ acl: true, data: true }),
    describeFailure(error: unknown) {
      errors.push(error);
      return content.describeFailure(error);
    },
  };
  const progress = { nodes: 0, unread: 0, bytes: 0 };
  for await (const part of gzipText(backupText(source, progress))) await emit(part);
  if (errors.length > 0) throw errors[0];
}

/** An import with `prune` needs to know which znodes the export could not read. */
const unreadableNamedMax = 1_000;

/** Writes version 1 of the backup format, plain JSON lines, for programs that depend on it. */
async function exportLines(content: ExportContent, emit: Emit): Promise<void> {
  const { cluster, root, zxid } = content;
  const extras = await content.extras();
  const head = {
    format: 'zoodeck',
    version: 1,
    cluster,
    ...scopeFields(content),
    at: new Date(clock.now()).toISOString(),
    zxid: zxid ?? undefined,
    ...extras.fingerprints,
    missing: missingIn(extras),
  };
  await emit(`${JSON.stringify(head)}\n`);
  const attributesOf = attributesFormatter(extras.quotas, content.isPartial);
  const lineOf = (node: WalkedZnode): string =>
    `{"path":${JSON.stringify(pathSuffix(root, node.path))},"data":${JSON.stringify(dataView(node.data))},${attributesOf(node)}}\n`;
  let nodes = 0;
  let unreadable = 0;
  const unreadablePaths: string[] = [];
  for await (const found of content.nodes({ acl: true, data: true })) {
    const readable = found.filter((node) => node.readable);
    const hidden = found.filter((node) => !node.readable);
    nodes += readable.length;
    unreadable += hidden.length;
    if (unreadable <= unreadableNamedMax)
      unreadablePaths.push(...hidden.map(({ path }) => pathSuffix(root, path)));
    if (readable.length > 0) await emit(readable.map(lineOf).join(''));
  }
  const named = unreadable > unreadableNamedMax ? {} : { unreadablePaths };
  await emit(`${JSON.stringify({ end: true, nodes, unreadable, ...named })}\n`);
}

const writers: Record<ExportFormat, (content: ExportContent, emit: Emit) => Promise<void>> = {
  backup: exportBackup,
  jsonl: exportLines,
  csv: exportCsv,
  zip: exportFiles,
  properties: (content, emit) => exportText('properties', content, emit),
  yaml: (content, emit) => exportText('yaml', content, emit),
  json: (content, emit) => exportText('json', content, emit),
};

/** A system cannot be restored without its credentials, so only these formats include them by default. */
const isBackupFormat = (format: ExportFormat): boolean => format === 'backup' || format === 'jsonl';

/** With `reveals`, a file for reading also has the credentials of systems, as far as the caller may reveal them. */
export function writeExport(
  run: ExportRun,
  format: ExportFormat,
  emit: Emit,
  isAborted: () => boolean,
  reveals = false,
): Promise<void> {
  return run.write(emit, isAborted, writers[format], reveals || isBackupFormat(format));
}
