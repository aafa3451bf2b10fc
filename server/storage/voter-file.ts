import path from 'node:path';
import { findVoterLists, formatVoterLists } from '@/server/quorum/voter-lists';
import type { VoterRecord, VoterStore } from '@/server/zab/contract';
import type { Disk } from './disk';
import { readSmallFile, replaceSmallFile } from './epochs';
import { recoveryAdvice, StorageError } from './errors';

/** The file `lastVoters` of `safeResizeEnabled`, next to the epoch files. Apache's server ignores it. */
export class VoterFile implements VoterStore {
  record: VoterRecord | null;
  private readonly file: string;

  constructor(
    private readonly disk: Disk,
    folder: string,
    private readonly onFailure: (error: Error) => void,
  ) {
    this.file = path.join(folder, 'lastVoters');
    const text = readSmallFile(disk, this.file);
    this.record = text === null ? null : this.parse(text);
  }

  private parse(text: string): VoterRecord {
    const epoch = /^epoch=(-1|\d{1,10})$/m.exec(text)?.[1];
    const lists = findVoterLists(text);
    if (epoch !== undefined && lists !== null) return { epoch: Number(epoch), lists };
    throw new StorageError(
      `${this.file} is damaged. Delete it if the number of members has not changed since this member last served. ${recoveryAdvice}`,
    );
  }

  save(record: VoterRecord): void {
    const text = textOf(record);
    if (this.record !== null && textOf(this.record) === text) return;
    replaceSmallFile(this.disk, this.file, text, this.onFailure);
    this.record = record;
  }
}

const textOf = ({ epoch, lists }: VoterRecord): string => `epoch=${epoch}\n${formatVoterLists(lists)}\n`;
