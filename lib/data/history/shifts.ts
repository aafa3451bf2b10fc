import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { z } from 'zod';
import { minuteMs } from '@/lib/base/duration';
import { parseStored } from '@/lib/base/stored-json';
import { timeOfId } from './change-ids';
import type { StoredChange } from './changes';

/** A shift is a range of ids in which users' watches got their changes from their own history, and not from the recorder's. */

export const shiftsName = 'shifts.json';

const shift = z.object({
  /** The recorder's newest id when it began. */
  after: z.number(),
  /** Null while it lasts. */
  end: z
    .object({
      /** The recorder's changes count again after this id. */
      upTo: z.number(),
      /** The newest id of the watches' history. */
      lastId: z.number(),
      /** For znodes that the watches read after `upTo`, the last zxid that they reported. */
      ahead: z.record(z.string(), z.string()),
    })
    .nullable(),
});
export type Shift = z.infer<typeof shift>;

/** Whether the watches have reported a change of the recorder's history themselves. */
export function isReportedIn({ after, end }: Shift, { id, path, zxid }: StoredChange): boolean {
  if (end === null || id <= end.upTo) return id > after;
  // Another ensemble at the same address may repeat zxids later.
  const isNear = timeOfId(id) <= timeOfId(end.lastId) + minuteMs;
  return isNear && zxid !== 0n && zxid <= BigInt(end.ahead[path] ?? 0);
}

/** Oldest first. Without a usable list, the watches' history is all that they have reported so far. */
export function readShifts(file: string): readonly Shift[] {
  if (!existsSync(file)) return [];
  try {
    return parseStored(z.array(shift), readFileSync(file, 'utf8'), 'list of the shifts of watches');
  } catch {
    return [{ after: 0, end: null }];
  }
}

export function writeShifts(file: string, shifts: readonly Shift[]): void {
  writeFileSync(`${file}.tmp`, JSON.stringify(shifts), { mode: 0o600, flush: true });
  renameSync(`${file}.tmp`, file);
}
