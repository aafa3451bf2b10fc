import os from 'node:os';
import path from 'node:path';
import { placesOf } from '@/server/source/places';
import type { Folders } from '@/server/storage/files';
import { onHost } from './advice-commands';
import type { Step } from './advice-steps';
import { names } from './advice-warnings';
import { accessFindings } from './inspect-access';
import type { Advice } from './inspect-advice';
import { existingFolders, type MemberSettings } from './inspect-location';
import { faultFields, reportWith, type MemberReport } from './inspect-report';

/** A folder whose files cannot be read may have the newest data, so nothing is decided about any member. */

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

/** Returns null if all folders were read. */
export function unreadAdvice(all: readonly MemberReport[]): Advice | null {
  const unread = all.filter(({ isUnread }) => isUnread);
  if (unread.length === 0) return null;
  const step = (
    kind: Step['kind'],
    members: MemberReport[],
    text: string,
    commands: string[] = [],
  ): Step => ({
    kind,
    when: 'always',
    members: members.map((one) => all.indexOf(one)),
    text,
    commands,
  });
  const fixes = unread.flatMap((one) =>
    one.faultDetails
      .flatMap(({ repair }) => repair ?? [])
      .map(({ text, commands }) =>
        step(
          'fix',
          [one],
          text,
          commands.map((command) => onHost(one, command)),
        ),
      ),
  );
  const again = `Do not start or replace any member yet. Solve the problems of ${names(unread)}, and inspect the folders again.`;
  return {
    action: 'check',
    warnings: [`${names(unread)} could not be read, and may have the newest data.`],
    steps: [...fixes, step('inspect', unread, again)],
  };
}
