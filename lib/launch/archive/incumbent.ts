import { listBeforeClaim, listLocation, type Listing } from '@/lib/archive/generation';
import { addressOf, answerWaitMs, findIncumbent, mayHaveTwin, type Inquiry } from '@/lib/archive/presence';
import { newClaim, writeArchiveState } from '@/lib/archive/state';
import { archiveStoreOf } from '@/lib/archive/store';
import type { Log } from '@/lib/config/log';
import type { ConsoleSettings } from '@/lib/config/settings';
import { waitAtMost } from '@/lib/config/wait-at-most';
import { StartupError } from '../startup-error';
import { stateIn } from './trial';

/** Refuses a start that would take over from a console that is alive. */

/** A location that hangs must not keep the console from starting. */
const readingMs = 5_000;

export class TakeoverRefused extends StartupError {}

export async function requireNoIncumbent(
  inquiry: Inquiry,
  series: Pick<Listing, 'archives' | 'generation'>,
  log: Log,
): Promise<void> {
  const onAsk = (console: string | null): void =>
    log.info(
      { event: 'askingCurrentConsole', console, location: inquiry.store.location },
      `the current console has not reported a stop, so this one waits up to ${answerWaitMs / 1_000} s for its answer`,
    );
  const incumbent = await findIncumbent({ ...inquiry, onAsk }, series);
  if (incumbent === null) return;
  throw new TakeoverRefused(
    `${incumbent.evidence}\nThis console does not start, because its takeover would make that one read-only.\n` +
      'To take over anyway, start with --takeover or ZOODECK_TAKEOVER=1. ' +
      'To try the data beside the other console, start with --rehearsal or ZOODECK_REHEARSAL=1.',
  );
}

/** Returns undefined if the location fails or hangs. */
async function promptly<Value>(reading: Promise<Value>): Promise<Value | undefined> {
  let value: Value | undefined;
  await waitAtMost(
    readingMs,
    reading.then(
      (found) => (value = found),
      () => undefined,
    ),
  );
  return value;
}

/**
 * For a folder with data: one that was restored earlier, or the copy of a running console's, whose next archive would make
 * the original read-only. If the location fails, the console starts. A restored one then asks before it takes over.
 */
export async function checkIncumbent(
  settings: ConsoleSettings,
  log: Log,
  signal: AbortSignal,
): Promise<void> {
  const { archive, dataDir, isRehearsal, takesOver } = settings;
  const state = stateIn(dataDir);
  if (archive === undefined || isRehearsal === true || state === null || state.replacedBy !== null) return;
  const { installation, generation, takeover } = state;
  if (takeover !== null && (takesOver === true || takeover.isRequested === true)) return;
  const store = archiveStoreOf(archive);
  if (takeover === null && (await promptly(mayHaveTwin(store, state, addressOf(settings)))) !== true) return;
  const series = await promptly(
    takeover === null ? listLocation(store, state) : listBeforeClaim(store, state),
  );
  // A console with a successor finds that out by itself.
  if (!series || (takeover === null && series.generation !== generation)) return;
  try {
    await requireNoIncumbent({ store, installation, schedule: archive, signal }, series, log);
  } catch (error) {
    if (!(error instanceof TakeoverRefused)) return;
    if (takesOver !== true) throw error;
    const requested = { after: generation, isForced: true, isRequested: true } as const;
    writeArchiveState(dataDir, { ...state, claim: newClaim(), takeover: requested, confirmedSchedules: [] });
  }
}
