import { findVoterLists, formatVoterLists } from '@/server/quorum/voter-lists';
import type { VoterRecord, VoterStore } from '@/server/zab/contract';
import { recoveryAdvice, StorageError } from './errors';
import type { SmallFiles } from './small-files';

const name = 'lastVoters';

/** The file `lastVoters` of `safeResizeEnabled`, next to the epoch files. Apache's server ignores it. */
export class VoterFile implements VoterStore {
  private constructor(
    private readonly files: SmallFiles,
    public record: VoterRecord | null,
  ) {}

  static async open(files: SmallFiles): Promise<VoterFile> {
    const text = await files.read(name);
    return new VoterFile(files, text === null ? null : parse(text, files.pathOf(name)));
  }

  save(record: VoterRecord): void {
    const text = textOf(record);
    if (this.record !== null && textOf(this.record) === text) return;
    this.files.save(name, text);
    this.record = record;
  }
}

function parse(text: string, file: string): VoterRecord {
  const epoch = /^epoch=(-1|\d{1,10})$/m.exec(text)?.[1];
  const lists = findVoterLists(text);
  if (epoch !== undefined && lists !== null) return { epoch: Number(epoch), lists };
  throw new StorageError(
    `${file} is damaged. Delete it if the number of members has not changed since this member last served. ${recoveryAdvice}`,
  );
}

const textOf = ({ epoch, lists }: VoterRecord): string => `epoch=${epoch}\n${formatVoterLists(lists)}\n`;
