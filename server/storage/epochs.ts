import path from 'node:path';
import { epochOf } from '@/lib/protocol/zxid';
import { readFrom, withFile, type Disk } from './disk';
import { diskError, recoveryAdvice, StorageError } from './errors';

/**
 * A member's two epoch files, stored next to the snapshots in Apache's format. acceptedEpoch is the newest epoch that
 * it has promised to follow. currentEpoch is the epoch of the leader whose history it has. These promises must survive
 * a restart, so each value and its file name are on disk before the call returns.
 */
const epochMax = 0x7fff_ffff;

export class EpochFiles {
  private accepted: number;
  private current: number;

  private constructor(
    private readonly disk: Disk,
    private readonly folder: string,
    accepted: number,
    current: number,
    private readonly onFailure: (error: Error) => void,
  ) {
    this.accepted = accepted;
    this.current = current;
  }

  /**
   * Reads the epochs. If the files are missing (the server was standalone), both come from the last transaction.
   * The last transaction's epoch can exceed currentEpoch after a crash between logging a new leader's history and
   * writing its epoch. Those transactions are part of that leader's history, so this member adopts their epoch.
   */
  static open(disk: Disk, folder: string, last: bigint, onFailure: (error: Error) => void): EpochFiles {
    const lastEpoch = epochOf(last);
    const current = readEpoch(disk, path.join(folder, 'currentEpoch'));
    const accepted = readEpoch(disk, path.join(folder, 'acceptedEpoch'));
    const files = new EpochFiles(disk, folder, accepted ?? -1, current ?? -1, onFailure);
    if (files.current < lastEpoch) files.setCurrentEpoch(lastEpoch);
    if (accepted === null) files.setAcceptedEpoch(files.current);
    if (files.accepted < lastEpoch) files.setAcceptedEpoch(lastEpoch);
    if (files.accepted < files.current) {
      throw new StorageError(
        `${folder} holds acceptedEpoch ${files.accepted}, which is below currentEpoch ${files.current}: one of the two files is not this member's. ${recoveryAdvice}`,
      );
    }
    return files;
  }

  get acceptedEpoch(): number {
    return this.accepted;
  }

  get currentEpoch(): number {
    return this.current;
  }

  setAcceptedEpoch(epoch: number): void {
    this.accepted = this.write('acceptedEpoch', epoch);
  }

  setCurrentEpoch(epoch: number): void {
    this.current = this.write('currentEpoch', epoch);
  }

  private write(name: string, epoch: number): number {
    replaceSmallFile(this.disk, path.join(this.folder, name), String(epoch), this.onFailure);
    return epoch;
  }
}

/** The text and the file's name are on disk when this returns. */
export function replaceSmallFile(
  disk: Disk,
  file: string,
  text: string,
  onFailure: (error: Error) => void,
): void {
  const unfinished = `${file}.writing`;
  try {
    withFile(disk, unfinished, 'replace', (open) => {
      open.writeNow(Buffer.from(text));
      open.syncNow();
    });
    disk.renameNow(unfinished, file);
    disk.syncFolderNow(path.dirname(file));
  } catch (error) {
    const failure = diskError('Writing', file, error);
    onFailure(failure);
    throw failure;
  }
}

/** Returns null if the file does not exist. */
export function readSmallFile(disk: Disk, file: string): string | null {
  try {
    return readFrom(disk, file, 0).toString('utf8').trim();
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return null;
    throw diskError('Reading', file, error);
  }
}

function readEpoch(disk: Disk, file: string): number | null {
  const text = readSmallFile(disk, file);
  if (text === null) return null;
  if (/^-1$|^\d{1,10}$/.test(text) && Number(text) <= epochMax) return Number(text);
  throw new StorageError(
    `${file} holds "${text.slice(0, 40).replace(/[^\x20-\x7e]/g, '?')}", not an epoch (0 to ${epochMax}). ${recoveryAdvice}`,
  );
}
