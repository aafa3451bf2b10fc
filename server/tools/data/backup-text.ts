import type { BackupPart, DataLoss } from '@/lib/api/backups';
import { counted } from './progress';

const lossTexts: Readonly<Record<DataLoss['kind'], string>> = {
  replaced: 'the tree was emptied or replaced',
  older: 'the tree went back to older data',
  deleted: 'a large part of the tree was deleted',
};

export const lossText = ({ kind, nodesBefore, nodesAfter }: DataLoss): string =>
  `${lossTexts[kind]} (${counted(nodesBefore, 'znode')} before, ${nodesAfter.toLocaleString('en')} after)`;

/** ` at /a, /b and 5 more`, or nothing if the file names none. */
export const gapsText = (first: readonly string[], count: number): string =>
  first.length === 0
    ? ''
    : ` at ${first.join(', ')}${count > first.length ? ` and ${count - first.length} more` : ''}`;

const partNames: Readonly<Record<BackupPart, string>> = {
  ttls: 'TTLs',
  containers: 'containers',
  quotas: 'quotas',
};

/** `TTLs and containers` */
export const partsText = (parts: readonly BackupPart[]): string =>
  new Intl.ListFormat('en-GB').format(parts.map((part) => partNames[part]));

/** Says what a backup lacks, and what follows from that. */
export function missingLines(missing: readonly BackupPart[]): string[] {
  const kinds =
    'TTLs and containers are missing from this backup, because members do not report them. Such znodes are restored as persistent ones.';
  return [
    ...(missing.includes('ttls') ? [kinds] : []),
    ...(missing.includes('quotas') ? ['Quotas are missing from this backup.'] : []),
  ];
}
