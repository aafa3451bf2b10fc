import { expect, test } from 'vitest';
import { dayMs, hourMs, minuteMs } from '@/lib/base/duration';
import { firstIdAt } from '@/lib/data/history/change-ids';
import { marginAt } from '@/lib/data/history/leader-clock';
import { HistoryReader } from '@/lib/data/history/reader';
import { HistoryWriter } from '@/lib/data/history/writer';
import { Random } from '../../../sim/random';
import { draft, withTempDir } from './drafts';

/** `CLOCK_SEEDS=200` runs more. */
const seeds = Number(process.env['CLOCK_SEEDS'] ?? 2);

/** Records changes by a clock that is ahead at times, and remembers their true times. */
class Recording {
  trueMs = Date.UTC(2026, 0, 5, 12);
  aheadMs = 0;
  readonly times: number[] = [];
  writer: HistoryWriter;

  constructor(private readonly folder: string) {
    this.writer = this.open();
  }

  open(): HistoryWriter {
    const bounds = { days: 3, bytes: 1e9 };
    return new HistoryWriter(
      this.folder,
      bounds,
      () => this.trueMs + this.aheadMs,
      () => this.trueMs,
    );
  }

  change(afterMs: number, count = 1): void {
    this.trueMs += afterMs;
    const now = this.trueMs + this.aheadMs;
    for (let index = 0; index < count; index += 1) {
      const atMs = this.writer.clock.date({ leaderMs: now, receivedMs: now, isLive: true });
      const zxid = BigInt(this.times.push(this.trueMs));
      this.writer.add(draft({ path: `/app/${zxid}`, atMs, zxid }));
    }
    this.writer.flush(BigInt(this.times.length));
  }

  maintain(): void {
    this.writer.returnToPresent();
    this.writer.maintain();
  }
}

test.each(Array.from({ length: seeds }, (_, index) => index + 1))(
  'a clock that was ahead loses no change, and leaves none in the future (seed %i)',
  (seed) =>
    withTempDir('history', async (folder) => {
      const random = new Random(seed);
      const recording = new Recording(folder);
      const reader = new HistoryReader(folder);
      const run = (steps: number): void => {
        for (let step = 0; step < steps; step += 1) {
          if (random.chance(0.7)) recording.change(random.int(1, 120) * 1_000, random.int(1, 3));
          if (random.chance(0.6)) recording.maintain();
          if (!random.chance(0.1)) continue;
          recording.writer.close();
          recording.writer = recording.open();
        }
      };
      recording.change(0);
      const { sinceMs } = reader;
      for (let jump = 0; jump < 3; jump += 1) {
        recording.aheadMs = [3 * hourMs, 30 * dayMs, 3_650 * dayMs][random.int(0, 2)]!;
        run(random.int(1, 5));
        recording.aheadMs = 0;
        run(random.int(0, 2));
        recording.maintain();
        recording.change(minuteMs);
      }
      const changes = [...reader.find({})].flat().reverse();
      expect(changes.map(({ zxid }) => Number(zxid))).toEqual(recording.times.map((_, index) => index + 1));
      for (const [index, { atMs, images }] of changes.entries()) {
        const trueMs = recording.times[index]!;
        expect(Math.abs(atMs - trueMs)).toBeLessThanOrEqual(marginAt(reader.periods('clock'), trueMs));
        expect(atMs).toBeGreaterThanOrEqual(changes[index - 1]?.atMs ?? 0);
        expect(images().after?.data?.toString()).toBe(`v${index + 1}`);
      }
      expect(changes.at(-1)).toMatchObject({ atMs: recording.trueMs, id: firstIdAt(recording.trueMs) });
      expect([reader.sinceMs, reader.end?.knownMs]).toEqual([sinceMs, recording.trueMs]);
      expect(marginAt(reader.periods('clock'), recording.trueMs + hourMs)).toBe(0);

      for (let day = 0; day < 5; day += 1) {
        recording.change(dayMs + 1);
        recording.maintain();
      }
      expect(reader.sinceMs).toBeGreaterThan(recording.trueMs - 5 * dayMs);
      reader.close();
      recording.writer.close();
    }),
);
