import { epochOf } from '@/lib/protocol/zxid';
import { recoveryAdvice, StorageError } from './errors';
import type { SmallFiles } from './small-files';

/**
 * A member's two epoch files, stored next to the snapshots in Apache's format. acceptedEpoch is the newest epoch that
 * it has promised to follow. currentEpoch is the epoch of the leader whose history it has. These promises must survive
 * a restart, so the member sends nothing until they are saved (see `SaveQueue`).
 */
const epochMax = 0x7fff_ffff;

export class EpochFiles {
  private constructor(
    private readonly files: SmallFiles,
    private accepted: number,
    private current: number,
  ) {}

  /**
   * Reads the epochs. If the files are missing (the server was standalone), both come from the last transaction.
   * The last transaction's epoch can exceed currentEpoch after a crash between logging a new leader's history and
   * writing its epoch. Those transactions are part of that leader's history, so this member adopts their epoch.
   */
  static async open(small: SmallFiles, last: bigint): Promise<EpochFiles> {
    const { folder } = small;
    const lastEpoch = epochOf(last);
    const current = await readEpoch(small, 'currentEpoch');
    const accepted = await readEpoch(small, 'acceptedEpoch');
    const files = new EpochFiles(small, accepted ?? -1, current ?? -1);
    if (files.current < lastEpoch) files.setCurrentEpoch(lastEpoch);
    if (accepted === null) files.setAcceptedEpoch(files.current);
    if (files.accepted < lastEpoch) files.setAcceptedEpoch(lastEpoch);
    if (files.accepted < files.current) {
      throw new StorageError(
        `${folder} holds acceptedEpoch ${files.accepted}, which is below currentEpoch ${files.current}: one of the two files is not this member's. ${recoveryAdvice}`,
        {
          exception: `IOException: The accepted epoch, ${files.accepted.toString(16)} is less than the current epoch, ${files.current.toString(16)}`,
        },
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
    this.accepted = epoch;
    this.files.save('acceptedEpoch', String(epoch));
  }

  setCurrentEpoch(epoch: number): void {
    this.current = epoch;
    this.files.save('currentEpoch', String(epoch));
  }
}

async function readEpoch(files: SmallFiles, name: string): Promise<number | null> {
  const text = await files.read(name);
  if (text === null) return null;
  if (/^-1$|^\d{1,10}$/.test(text) && Number(text) <= epochMax) return Number(text);
  throw new StorageError(
    `${files.pathOf(name)} holds "${text.slice(0, 40).replace(/[^\x20-\x7e]/g, '?')}", not an epoch (0 to ${epochMax}). ${recoveryAdvice}`,
  );
}
