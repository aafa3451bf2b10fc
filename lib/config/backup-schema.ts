import { z } from 'zod';
import { exclusionFaultOf, exclusionFaultText } from '@/lib/api/backup-exclusions';
import {
  backupExclude,
  backupKeep,
  backupName,
  destinationName,
  type BackupSettings,
} from '@/lib/api/backups';
import { backupNameMax, backupPathsMax } from '@/lib/api/limits';
import { pathError } from '@/lib/protocol/path';
import { BackupCalendar, systemTimeZone } from './backup-calendar';
import { filePath } from './fields';

const backedUpPath = z.string().superRefine((path, context) => {
  const message = pathError(path);
  if (message !== null)
    context.addIssue({ code: 'custom', message: `must be a path: ${message}`, input: path });
});

export function checkCalendar(
  { when, timeZone }: { readonly when: string; readonly timeZone?: string | undefined },
  context: z.RefinementCtx,
): void {
  const fault = BackupCalendar.of(when, timeZone ?? systemTimeZone());
  if (typeof fault !== 'string') return;
  const path = [fault.endsWith('or UTC') ? 'timeZone' : 'when'];
  context.addIssue({ code: 'custom', message: fault, path });
}

const backupEntry = z
  .strictObject({
    name: backupName.optional(),
    paths: z.array(backedUpPath).min(1).max(backupPathsMax).default(['/']),
    exclude: backupExclude.optional(),
    when: z.string().max(200),
    timeZone: z.string().max(100).optional(),
    folder: filePath.optional(),
    destination: destinationName.optional(),
    keep: backupKeep.default(7),
  })
  .refine(({ folder, destination }) => (folder === undefined) !== (destination === undefined), {
    error: 'must be set, or else destination, but not both',
    path: ['folder'],
  })
  .superRefine(checkCalendar)
  .superRefine(({ paths, exclude }, context) => {
    const fault = exclusionFaultOf(paths, exclude);
    if (fault !== null)
      context.addIssue({ code: 'custom', message: exclusionFaultText(fault), path: ['exclude'] });
  });
type BackupEntry = z.output<typeof backupEntry>;

const nameOf = ({ name, paths }: BackupEntry): string => name ?? paths.join(' ').slice(0, backupNameMax);

export const backupEntries = z
  .array(backupEntry)
  .max(50)
  .default([])
  .superRefine((entries, context) => {
    const names = entries.map(nameOf);
    names.forEach((name, index) => {
      const first = names.indexOf(name);
      if (first === index) return;
      const message = `"${name}" is also the name of backups[${first}]; names must be unique`;
      context.addIssue({ code: 'custom', path: [index, 'name'], message });
    });
  });

export function backupSettingsOf(
  entries: readonly BackupEntry[],
  absoluteFolder: (folder: string) => string,
): BackupSettings[] {
  return entries.map((entry) => ({
    name: nameOf(entry),
    paths: entry.paths,
    ...(entry.exclude !== undefined && { exclude: entry.exclude }),
    when: entry.when,
    keep: entry.keep,
    timeZone: entry.timeZone ?? systemTimeZone(),
    ...(entry.folder === undefined
      ? { destination: entry.destination }
      : { folder: absoluteFolder(entry.folder) }),
  }));
}
