import fs from 'node:fs';
import path from 'node:path';
import { listLogs, listSnapshots } from '@/server/storage/blocking';
import type { DataLocation } from './data-location';

/** error: a server fails to start, or data is lost. warning: a server repairs or ignores it. note: information. */
export type Level = 'error' | 'warning' | 'note';

/** Checks the other files in a data folder: myid, the epochs, and leftovers of crashes or other programs. */

type Report = (level: Level, message: string) => void;

export function firstLine(file: string): string | null {
  try {
    return fs.readFileSync(file, 'utf8').split('\n', 1)[0]!.trim();
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return null;
    throw error;
  }
}

function checkMyid(location: DataLocation, report: Report): void {
  const file = path.join(location.dataDir, 'myid');
  const text = firstLine(file);
  if (text === null) return;
  if (!/^-?\d{1,19}$/.test(text))
    report(
      'error',
      `${file} holds "${text.slice(0, 40)}", not the number of a server: a member of an ensemble does not start.`,
    );
}

export const parseEpoch = (text: string): number | null =>
  /^-1$|^\d{1,10}$/.test(text) && Number(text) < 2 ** 31 ? Number(text) : null;

function epoch(file: string, report: Report): number | null {
  const text = firstLine(file);
  if (text === null) return null;
  const value = parseEpoch(text);
  if (value === null) report('error', `${file} holds "${text.slice(0, 40)}", not an epoch.`);
  return value;
}

function checkEpochs({ snapDir }: DataLocation, ofLast: number, report: Report): void {
  const currentFile = path.join(snapDir, 'currentEpoch');
  const acceptedFile = path.join(snapDir, 'acceptedEpoch');
  const current = epoch(currentFile, report);
  const accepted = epoch(acceptedFile, report);
  if (current !== null && current < ofLast) {
    report(
      'warning',
      `${currentFile} says ${current}, the last transaction is of epoch ${ofLast}: this server uses the later one, Apache's does not start.`,
    );
  }
  if (current !== null && accepted !== null && accepted < current)
    report(
      'error',
      `${acceptedFile} says ${accepted}, which is below currentEpoch ${current}: the member cannot start.`,
    );
}

/** Reports files with known or suspicious names, and ignores the rest. */
export function checkLeftovers(folder: string, report: Report): void {
  for (const name of fs.readdirSync(folder)) {
    const file = path.join(folder, name);
    if (/^\.snapshot\.[0-9a-f]+\.unfinished$/.test(name) || /\.tmp$/.test(name))
      report('note', `${file} is being written, or was when a server ended; it is not read.`);
    else if (name.startsWith('torn.log.'))
      report('note', `${file} was cut off the end of a log at startup, and is kept for inspection.`);
    else if (name === 'zoodeck.lock') report('note', `${file}: a server is running here, or was killed.`);
    else if (
      /^(log|snapshot)\./.test(name) &&
      !/^(log\.[0-9a-f]{1,16}|snapshot\.[0-9a-f]{1,16}(\.gz|\.snappy)?)$/i.test(name)
    )
      report(
        'warning',
        /^\w+\.[0-9a-f]{1,15}\./i.test(name)
          ? `${file} is not read by this server, but Apache's reads it. zkData recover inspect shows whether it is needed.`
          : `${file} has a name that no server reads.`,
      );
  }
}

export function checkNames(location: DataLocation, epochOfLast: number, report: Report): void {
  checkMyid(location, report);
  checkEpochs(location, epochOfLast, report);
  const isApart = fs.realpathSync(location.snapDir) !== fs.realpathSync(location.logDir);
  for (const folder of isApart ? [location.snapDir, location.logDir] : [location.snapDir])
    checkLeftovers(folder, report);
  if (!isApart) return;
  for (const log of listLogs(location.snapDir))
    report('error', `${log.path} is a transaction log in the snapshot folder: the server cannot start.`);
  for (const snapshot of listSnapshots(location.logDir))
    report('error', `${snapshot.path} is a snapshot in the transaction-log folder: the server cannot start.`);
}
