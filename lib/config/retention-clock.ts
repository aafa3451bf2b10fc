import { readFileSync, renameSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { z } from 'zod';
import { ClockHistory, clockTickMs, futureAfter, isInFuture } from '@/lib/base/clock-history';
import { parseStored } from '@/lib/base/stored-json';
import { clock } from './clock';
import { consoleHost, onStop } from './host';
import { singleton } from './singleton';

/** The times for deleting by age. `<data>/console/clock.json` keeps the clock's history, because a clock is often wrong at start. */

const storedHistory = z.array(z.number()).min(1);

function readHistory(file: string): readonly number[] {
  try {
    return parseStored(storedHistory, readFileSync(/*turbopackIgnore: true*/ file, 'utf8'), 'clock history');
  } catch {
    // The databases of an earlier release were last written at a time that has passed.
    const written = ['metrics.db', 'changes.db', 'access.db'].map((name) =>
      writtenAt(path.join(/*turbopackIgnore: true*/ path.dirname(file), name)),
    );
    return [Math.min(clock.now(), ...written)];
  }
}

function writtenAt(file: string): number {
  try {
    return Math.floor(statSync(/*turbopackIgnore: true*/ file).mtimeMs);
  } catch {
    return Infinity;
  }
}

function writeHistory(file: string, history: ClockHistory): void {
  try {
    writeFileSync(`${file}.tmp`, JSON.stringify(history));
    renameSync(`${file}.tmp`, file);
  } catch {
    // An outdated file only delays retention after the next start.
  }
}

const clockHistory = singleton('clockHistory', () => {
  const file = path.join(consoleHost().settings.dataDir, 'console', 'clock.json');
  const history = new ClockHistory(readHistory(file));
  let cancel = clock.after(clockTickMs, function tick() {
    history.tick(clock.now());
    writeHistory(file, history);
    cancel = clock.after(clockTickMs, tick);
  });
  onStop('caches', () => {
    cancel();
    clockHistory.drop();
  });
  return history;
});

const lastReading = singleton('lastClockReading', () => ({ at: 0 }));

/**
 * Use this instead of `clock.now()` to delete by age, and never to stamp or show anything. It equals `clock.now()`, except for a day of
 * running after a jump ahead, downtime or sleep, when it is earlier.
 */
export function retentionNow(): number {
  const now = clock.now();
  const last = lastReading();
  if (isInFuture(last.at, now))
    consoleHost().log.info({ event: 'clockSetBack', from: last.at, to: now }, 'the clock was set back');
  last.at = now;
  return clockHistory().earliest(now);
}

/** Rows after this time may be deleted as being from the future. A clock that is set back lowers it only after a day of running. */
export const retentionEnd = (): number => clockHistory().latest(clock.now());

/** Recorders run in processes of their own, and derive their limits from this time. */
export const settledTime = (): number => clockHistory().settledMs;

/** Rows after this time come from a clock that was ahead, so they must not count as the newest. */
export const futureFrom = (): number => futureAfter(clock.now(), settledTime());
