import 'server-only';
import { ScratchFile } from '@/lib/data/backup/scratch-file';
import { pairsOf, SortedSide, type Pair } from '@/lib/data/compare/store/sorted-side';
import { FoundList } from './found-list';

/** The disk space left free for the console's databases. */
const reservedBytes = 256 * 1_048_576;

/** Stores both sides of a comparison in one file, followed by the differences. So rules can change without reading the sides again. */
export class ComparisonStore {
  readonly left: SortedSide;
  readonly right: SortedSide;
  found: FoundList;
  private readonly file: ScratchFile;
  private sidesEnd: number | undefined;

  constructor(file: string) {
    this.file = new ScratchFile(file, { reservedBytes });
    this.left = new SortedSide(this.file);
    this.right = new SortedSide(this.file);
    this.found = new FoundList(this.file);
  }

  /** Parents before children. */
  pairs(): Iterable<readonly Pair[]> {
    return pairsOf(this.left, this.right);
  }

  /** Call this after both sides are complete. */
  clearFound(): void {
    this.found.discard();
    this.file.size = this.sidesEnd ??= this.file.size;
    this.found = new FoundList(this.file);
  }

  close(): void {
    this.found.discard();
    this.file.close();
  }
}
