import type { PauseSettings } from '@/server/runtime/pause-monitor';
import { ConfigErrors } from './errors';
import { int31, readersOf, type KeyReader } from './readers';

/** The keys of Apache's JvmPauseMonitor. They apply to pauses of the event loop. */

export type PauseDraft = { -readonly [Key in keyof PauseSettings]: PauseSettings[Key] };

/** The times are Apache's. Its monitor is off by default, but a JVM has a GC log to explain its pauses. */
export function pauseDefaults(): PauseDraft {
  return { isEnabled: true, sleepMs: 500, infoMs: 1_000, warnMs: 10_000 };
}

/** A mistake in a setting that only affects the log must not keep a member from starting. */
function lenient(read: KeyReader<PauseDraft>): KeyReader<PauseDraft> {
  return (draft, key, value, faults) => {
    const own = new ConfigErrors();
    read(draft, key, value, own);
    for (const warning of own.warnings) faults.warn(warning);
    for (const fault of own.list) faults.warn(`${fault} It is ignored.`);
  };
}

const { flag, duration } = readersOf<PauseDraft>();

export const pauseKeys: Record<string, KeyReader<PauseDraft>> = {
  'jvm.pause.monitor': lenient(flag('isEnabled')),
  'jvm.pause.sleep.time.ms': lenient(duration('sleepMs', 1, int31)),
  'jvm.pause.info-threshold.ms': lenient(duration('infoMs', 0, int31)),
  'jvm.pause.warn-threshold.ms': lenient(duration('warnMs', 0, int31)),
};
