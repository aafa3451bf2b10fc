import { dayMs, minuteMs } from '@/lib/base/duration';
import type { IntegrityResult } from '@/lib/store/sqlite/integrity';

/** Decides which database files are checked next, and keeps the results. Pure. */

/** A file that keeps changing is checked for this share of the time. */
const timeShare = 1 / 1_000;
const changedAfterMs = minuteMs;
/** A disk can damage a file without any write. */
const unchangedAfterMs = 7 * dayMs;
/** One run checks at most this much, or one larger file. */
const batch = { bytes: 64 * 2 ** 20, files: 50 };

export interface SeenFile {
  readonly file: string;
  readonly bytes: number;
  /** Changes with each write. */
  readonly version: string;
}

interface Checked {
  readonly version: string;
  readonly at: number;
  readonly ms: number;
  readonly damagedSince: number | null;
  readonly wasRead: boolean;
}

export class IntegrityPlan {
  private readonly checked = new Map<string, Checked>();

  /** Returns the files that have waited longest, and forgets those that no longer exist. */
  next(files: readonly SeenFile[], now: number): SeenFile[] {
    const existing = new Set(files.map(({ file }) => file));
    for (const file of this.checked.keys()) if (!existing.has(file)) this.checked.delete(file);
    const checkedAt = ({ file }: SeenFile): number => this.checked.get(file)?.at ?? 0;
    const due = files
      .filter((one) => this.isDue(one, now))
      .sort((one, other) => checkedAt(one) - checkedAt(other));
    let bytes = 0;
    return due.filter(
      (one, index) => ((bytes += one.bytes) <= batch.bytes && index < batch.files) || index === 0,
    );
  }

  note({ file, version }: SeenFile, { integrity, ms }: IntegrityResult, now: number): void {
    const before = this.checked.get(file)?.damagedSince ?? null;
    const damagedSince = { sound: null, damaged: before ?? now, unread: before }[integrity];
    const isRead = integrity !== 'unread';
    const wasRead = isRead || this.hasResult(file);
    this.checked.set(file, { version: isRead ? version : '', at: now, ms, damagedSince, wasRead });
  }

  hasResult(file: string): boolean {
    return this.checked.get(file)?.wasRead === true;
  }

  damagedSince(file: string): number | null {
    return this.checked.get(file)?.damagedSince ?? null;
  }

  private isDue({ file, version }: SeenFile, now: number): boolean {
    const last = this.checked.get(file);
    if (last === undefined) return true;
    const waitMs =
      last.version === version ? unchangedAfterMs : Math.max(changedAfterMs, last.ms / timeShare);
    return Math.abs(now - last.at) >= waitMs;
  }
}
