import { hostname } from 'node:os';
import { setTimeout as delay } from 'node:timers/promises';
import { z } from 'zod';
import { isApiError } from '@/lib/api/errors';
import { minuteMs } from '@/lib/base/duration';
import { formatDuration } from '@/lib/base/format';
import { systemCodeOf } from '@/lib/base/system-code';
import type { ArchiveSettings } from '@/lib/config/archive-settings';
import { BackupCalendar } from '@/lib/config/backup-calendar';
import { recordName, type Listing } from './generation';
import { archivesAmong } from './series';
import type { ArchiveState } from './state';
import { readText, type ArchiveStore } from './store';

/**
 * Shows whether the current console is alive. It keeps a file such as `presence_1f2e3d4c_2.json` beside the archives at
 * `running`, and sets `stopped` when it stops. A console that wants to take over writes `asked`, and waits for `running`
 * to return. That compares no clocks, and unlike a heartbeat it adds no versions to a bucket while nobody asks.
 *
 * A console that cannot reach the location during the whole wait counts as gone.
 */

export const answerEveryMs = 5_000;
export const answerWaitMs = 6 * answerEveryMs;
/** Time for an archive that has begun to arrive. */
const savingMs = 10 * minuteMs;

const presence = z.object({
  status: z.enum(['running', 'asked', 'stopped']),
  console: z.string().max(300).nullable(),
  /** The number of the last archive before the stop. A later one comes from an earlier release, which ignores this file. */
  sequence: z.int(),
});
type Presence = z.infer<typeof presence>;
const unreadable: Presence = { status: 'asked', console: null, sequence: 0 };

const presenceName = (installation: string, generation: number): string =>
  `presence_${installation}_${generation}.json`;

/** Returns null if there is no such file. */
async function readPresence(store: ArchiveStore, name: string): Promise<Presence | null> {
  try {
    return presence.parse(JSON.parse(await readText(store, name)));
  } catch (error) {
    if (isApiError(error, 'UNKNOWN_BACKUP') || systemCodeOf(error) === 'ENOENT') return null;
    const isCold = isApiError(error, 'STORAGE_FAILED') && error.details['isCold'] === true;
    if (isCold || error instanceof SyntaxError || error instanceof z.ZodError) return unreadable;
    throw error;
  }
}

/** The setting `name` is the same on the old machine and the new one. */
export const addressOf = ({ port }: { readonly port: number }): string => `${hostname()}:${port}`;

/** Whether this state's file names a console at another address that has not stopped, as when its data folder was copied. */
export async function mayHaveTwin(
  store: ArchiveStore,
  state: ArchiveState,
  address: string,
): Promise<boolean> {
  const found = await readPresence(store, presenceName(state.installation, state.generation));
  return found !== null && found.status !== 'stopped' && found.console !== null && found.console !== address;
}

export interface Announcement {
  readonly status: 'running' | 'stopped';
  readonly console: string;
  /** Only after a check that the location is the right one. */
  readonly mayCreate: boolean;
}

/** Does nothing unless `state` is that of the current console. */
export async function announcePresence(
  store: ArchiveStore,
  state: ArchiveState,
  { status, console, mayCreate }: Announcement,
): Promise<void> {
  if (state.takeover !== null || state.replacedBy !== null) return;
  const name = presenceName(state.installation, state.generation);
  const found = await readPresence(store, name);
  if (found === null ? !mayCreate : found.status === 'running' && status === 'running') return;
  const sequence = archivesAmong(new Map(state.attempts.map((one) => [one, 0])))[0]?.sequence ?? 0;
  await store.replace(name, JSON.stringify({ status, console, sequence } satisfies Presence));
}

/** A console that is alive, or may be. */
export interface Incumbent {
  readonly console: string | null;
  /** What was observed, as sentences for users. */
  readonly evidence: string;
}

export interface Inquiry {
  readonly store: ArchiveStore;
  readonly installation: string;
  readonly schedule: Pick<ArchiveSettings, 'when' | 'timeZone'>;
  /** Called before the wait for an answer. */
  readonly onAsk?: (console: string | null) => void;
  readonly signal?: AbortSignal | undefined;
  /** Tests replace the real waiting. */
  readonly pause?: (ms: number) => Promise<void>;
}
type Series = Pick<Listing, 'archives' | 'generation'>;

/** Returns null if the console of the highest generation has stopped or is gone. Rejects if the location fails. */
export async function findIncumbent(inquiry: Inquiry, series: Series): Promise<Incumbent | null> {
  const { store, installation, signal, pause = (ms) => delay(ms, undefined, { signal }) } = inquiry;
  const name = presenceName(installation, series.generation);
  const newest = series.archives.find(({ generation }) => generation === series.generation);
  const sequence = newest?.sequence ?? 0;
  const found = await readPresence(store, name);
  if (found?.status === 'stopped' && found.sequence >= sequence) return null;
  if (found === null || found.status === 'stopped') {
    if (newest === undefined && series.generation === 0) return null;
    return byLastWrite(inquiry, newest?.name ?? recordName(installation, series.generation));
  }
  const write = (change: Partial<Presence>) => store.replace(name, JSON.stringify({ ...found, ...change }));
  inquiry.onAsk?.(found.console);
  await write({ status: 'asked' });
  const pollMs = 500;
  for (let waitedMs = 0; waitedMs < answerWaitMs; waitedMs += pollMs) {
    await pause(pollMs);
    const { status, console } = (await readPresence(store, name)) ?? unreadable;
    if (status === 'stopped') return null;
    if (status === 'running')
      return {
        console,
        evidence: `The console on ${console} is running: it has just answered in ${store.location}.`,
      };
  }
  // The check before the takeover itself need not wait again. A console that returns sets `running`.
  await write({ status: 'stopped', sequence: Math.max(sequence, found.sequence) });
  return null;
}

/** Releases up to 1.0.0 do not answer. Such a console counts as gone when it has missed two scheduled archives. */
async function byLastWrite({ store, schedule }: Inquiry, name: string): Promise<Incumbent | null> {
  const ageMs = Math.max(0, await store.ageOf(name));
  const calendar = BackupCalendar.of(schedule.when, schedule.timeZone);
  if (typeof calendar === 'string') throw new Error(calendar);
  const now = Date.now();
  const first = calendar.after(now - ageMs);
  const second = first === null ? null : calendar.after(first);
  const remainingMs = second === null ? Infinity : second + savingMs - now;
  if (remainingMs <= 0) return null;
  const outlook =
    remainingMs === Infinity
      ? 'Archives have no schedule, so their age does not show that either.'
      : `It counts as gone if it saves no archive in the next ${formatDuration(remainingMs, 'en')}.`;
  return {
    console: null,
    evidence:
      `Another console may be running: it wrote ${name} to ${store.location} ${formatDuration(ageMs, 'en')} ago. ` +
      `Like releases up to 1.0.0, it leaves no sign of whether it still runs. ${outlook}`,
  };
}
