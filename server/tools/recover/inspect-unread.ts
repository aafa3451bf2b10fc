import os from 'node:os';
import path from 'node:path';
import { placesOf } from '@/server/source/places';
import type { Folders } from '@/server/storage/files';
import { accessFindings } from './inspect-access';
import { existingFolders, type MemberSettings } from './inspect-location';
import { faultFields, reportWith, type MemberReport } from './inspect-report';

/** The report on a folder whose files cannot be read. It must not look like a lost one. */

/** The folders that the server would read, if not even their parents can be listed. */
function foldersFor(settings: MemberSettings): Folders {
  try {
    return placesOf(settings);
  } catch {
    const inner = (top: string) => (path.basename(top) === 'version-2' ? top : path.join(top, 'version-2'));
    return { snapDir: inner(settings.dataDir), logDir: inner(settings.dataLogDir ?? settings.dataDir) };
  }
}

export function unreadReport(folder: string, settings: MemberSettings, reason: string): MemberReport {
  const { snapDir, logDir } = foldersFor(settings);
  const { faults, notes } = accessFindings({ snapDir, logDir });
  const message = `${reason} So it is unknown which data this member has.`;
  return reportWith({
    folder,
    loads: false,
    lastZxid: '0x0',
    ...faultFields([...faults, { kind: 'unread', message, startsOn: [] }]),
    notes,
    host: os.hostname(),
    inspectedAt: new Date().toISOString(),
    isUnread: true,
    snapDir,
    logDir,
    folders: existingFolders({ snapDir, logDir }),
    voters: settings.voters,
    observerIds: settings.observerIds,
  });
}
