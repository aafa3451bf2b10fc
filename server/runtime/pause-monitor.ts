import type { BurstLog } from './burst-log';
import type { Clock } from './clock';

export interface PauseSettings {
  readonly isEnabled: boolean;
  readonly sleepMs: number;
  readonly infoMs: number;
  readonly warnMs: number;
}

/** Operators and their alerts search for this wording of Apache's JvmPauseMonitor. */
const keyPhrase = 'Detected pause in JVM or host machine (eg GC)';

function cpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}

/**
 * Measures how late a timer fires, and logs long delays. The processor time shows whether the server was busy or did
 * not run. `measured` gets every delay. Returns the function that stops the monitor.
 */
export function monitorPauses(
  { isEnabled, sleepMs, infoMs, warnMs }: PauseSettings,
  clock: Clock,
  log: BurstLog,
  measured: (delayMs: number) => void,
): () => void {
  if (!isEnabled) return () => {};
  let sinceMs = clock.monotonicMs();
  let sinceCpuMs = cpuMs();
  const check = (): void => {
    const nowMs = clock.monotonicMs();
    const nowCpuMs = cpuMs();
    const delayMs = Math.max(Math.round(nowMs - sinceMs - sleepMs), 0);
    measured(delayMs);
    if (delayMs > Math.min(infoMs, warnMs))
      log[delayMs > warnMs ? 'warn' : 'info'](
        keyPhrase,
        `${keyPhrase}: pause of approximately ${delayMs} ms. This server runs on Node.js, not a JVM: its event loop was blocked, or the host did not run it.`,
        { cpuMs: Math.round(nowCpuMs - sinceCpuMs) },
      );
    sinceMs = nowMs;
    sinceCpuMs = nowCpuMs;
  };
  const timer = setInterval(check, sleepMs).unref();
  return () => clearInterval(timer);
}
