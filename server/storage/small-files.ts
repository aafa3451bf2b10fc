import path from 'node:path';
import { isMissing, readFrom, whenDone, withFile, writeWhole, type Disk } from './disk';
import { diskError } from './errors';
import type { SaveQueue } from './save-queue';

/** The text files next to a member's snapshots. Each is replaced atomically. */
export class SmallFiles {
  constructor(
    private readonly disk: Disk,
    readonly folder: string,
    private readonly saves: SaveQueue,
  ) {}

  pathOf(name: string): string {
    return path.join(this.folder, name);
  }

  /** Returns null if the file does not exist. */
  async read(name: string): Promise<string | null> {
    await this.saves.idle();
    const file = this.pathOf(name);
    try {
      return (await readFrom(this.disk, file, 0)).toString('utf8').trim();
    } catch (error) {
      if (isMissing(error)) return null;
      throw diskError('Reading', file, error);
    }
  }

  save(name: string, text: string): void {
    this.saves.add(() => this.replace(this.pathOf(name), text));
  }

  private async replace(file: string, text: string): Promise<void> {
    const { disk } = this;
    const unfinished = `${file}.writing`;
    try {
      await withFile(disk, unfinished, 'replace', async (open) => {
        await whenDone((done) => writeWhole(open, Buffer.from(text), 0, done));
        await whenDone((done) => open.sync(done));
      });
      await disk.rename(unfinished, file);
      await whenDone((done) => disk.syncFolder(this.folder, done));
    } catch (error) {
      await disk.remove(unfinished).catch(() => {});
      throw diskError('Writing', file, error);
    }
  }
}
