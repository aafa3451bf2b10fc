import { listBeforeClaim, type Listing } from '@/lib/archive/generation';
import { answerWaitMs, findIncumbent, type Inquiry } from '@/lib/archive/presence';
import { archiveStoreOf } from '@/lib/archive/store';
import type { Log } from '@/lib/config/log';
import type { ConsoleSettings } from '@/lib/config/settings';
import { waitAtMost } from '@/lib/config/wait-at-most';
import { StartupError } from '../startup-error';
import { stateIn } from './trial';

/** Refuses a start that would take over from a console that is alive. */

/** A location that hangs must not keep a restored console from starting. */
const listingMs = 10_000;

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

/** For a folder that was restored earlier. If the location fails, the console starts, and asks before it takes over. */
export async function checkWaitingTakeover(
  { archive, dataDir, isRehearsal, takesOver }: ConsoleSettings,
  log: Log,
  signal?: AbortSignal,
): Promise<void> {
  if (archive === undefined || isRehearsal === true || takesOver === true) return;
  const state = stateIn(dataDir);
  if (!state?.takeover || state.takeover.isRequested === true) return;
  const store = archiveStoreOf(archive);
  const seen: { listing?: Listing | null } = {};
  await waitAtMost(
    listingMs,
    listBeforeClaim(store, state).then(
      (listing) => (seen.listing = listing),
      () => undefined,
    ),
  );
  if (!seen.listing) return;
  const inquiry = { store, installation: state.installation, schedule: archive, signal };
  await requireNoIncumbent(inquiry, seen.listing, log).catch((error: unknown) => {
    if (error instanceof TakeoverRefused) throw error;
  });
}
