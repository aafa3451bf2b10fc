import 'server-only';
import { isDeepStrictEqual } from 'node:util';
import { ApiError, isApiError } from '@/lib/api/errors';
import { Generations, type Listing } from '@/lib/archive/generation';
import {
  addressOf,
  announcePresence,
  findIncumbent,
  type Announcement,
  type Incumbent,
} from '@/lib/archive/presence';
import {
  newArchiveState,
  readArchiveState,
  writeArchiveState,
  type ArchiveState,
  type StateHolder,
} from '@/lib/archive/state';
import { archiveStoreOf, type ArchiveStore } from '@/lib/archive/store';
import { oneAtATime } from '@/lib/base/one-at-a-time';
import type { ArchiveSettings } from '@/lib/config/archive-settings';
import { clock } from '@/lib/config/clock';
import { consoleHost, onStop } from '@/lib/config/host';
import { singleton } from '@/lib/config/singleton';
import { standbyState } from '@/lib/config/standby';
import { waitAtMost } from '@/lib/config/wait-at-most';
import { asActor, backgroundActor } from '@/lib/services/core/access/actor';
import { requireActiveConsole } from '@/lib/services/core/access/decide';
import { recordAuditEvent } from '@/lib/services/core/audit/note';

/** Holds the archives' state, finds out whether this console is still the current one, and puts it on standby if not. */

/** A location that hangs must not keep the console from working. */
const firstCheckMs = 10_000;
const leavingMs = 2_000;

export const storeOf = (settings: ArchiveSettings): ArchiveStore =>
  archiveStoreOf(settings, (used) => {
    const current = consoleHost().settings.backupDestinations?.find(({ name }) => name === used.name);
    return current?.url === used.url ? current : used;
  });

export const ownAddress = (): string => addressOf(consoleHost().settings);

const isRefusal = (error: unknown): boolean =>
  isApiError(error, 'TAKEOVER_DENIED') || isApiError(error, 'TAKEOVER_UNVERIFIED');

class Succession implements StateHolder {
  private readonly host = consoleHost();
  private readonly standby = standbyState();
  state = this.load();
  private stored: ArchiveState | null = null;
  /** From the last check that succeeded. */
  listing: (Listing & { readonly location: string }) | null = null;
  failure: { readonly since: number; readonly message: string } | null = null;
  private readonly enqueue = oneAtATime();
  /** A check that hangs must not keep this console from answering. */
  private readonly enqueueAnnouncement = oneAtATime();
  private readonly leaving = new AbortController();
  isStopped = false;

  constructor() {
    this.publish();
  }

  private load(): ArchiveState {
    try {
      return readArchiveState(this.host.settings.dataDir);
    } catch (error) {
      // The console then counts as another installation, so it reports the earlier archives and leaves them alone.
      this.host.log.error({ event: 'archiveStateLost', err: error }, 'archive.json could not be read');
      return newArchiveState();
    }
  }

  update(change: Partial<ArchiveState>): void {
    if (this.isStopped) throw new Error('The console has stopped.');
    const before = this.state;
    const state = (this.state = { ...this.state, ...change });
    if (isDeepStrictEqual(state, this.stored)) return;
    this.publish();
    writeArchiveState(this.host.settings.dataDir, state);
    this.stored = state;
    if (state.generation > before.generation)
      this.host.log.warn(
        { event: 'consoleTookOver', generation: state.generation },
        'this console has taken over, and any earlier one becomes read-only',
      );
    if (before.replacedBy === null && state.replacedBy !== null) {
      const { console: by, generation } = state.replacedBy;
      recordAuditEvent({ act: 'consoleReplaced', details: { by, generation } }, backgroundActor);
    }
  }

  private publish(): void {
    const { standby, host } = this;
    const { replacedBy } = this.state;
    const wasActive = standby.reason === null;
    if (host.settings.isRehearsal === true) standby.reason = { cause: 'rehearsal', console: null };
    else standby.reason = replacedBy && { cause: 'replaced', console: replacedBy.console };
    if (wasActive === (standby.reason === null)) return;
    if (standby.reason?.cause === 'replaced')
      host.log.warn(
        { event: 'consoleReplaced', ...replacedBy },
        'another console has replaced this one, which is now read-only',
      );
    this.notify();
  }

  private notify(): void {
    asActor(backgroundActor, () => this.standby.listeners.notify());
  }

  private run(
    settings: ArchiveSettings,
    step: (generations: Generations) => Promise<Listing>,
  ): Promise<Listing> {
    const store = storeOf(settings);
    const self = () => ({ console: ownAddress(), at: clock.now() });
    return this.enqueue(async () => {
      try {
        const listing = await step(
          new Generations(store, this, self, (one) => this.incumbentIn(settings, one)),
        );
        // The next archive reports a location that accepts no writes.
        await this.announce(settings, { status: 'running', mayCreate: true }).catch(() => undefined);
        this.listing = { ...listing, location: store.location };
        this.failure = null;
        return listing;
      } catch (error) {
        if (isRefusal(error)) throw error;
        this.failure = { since: this.failure?.since ?? clock.now(), message: (error as Error).message };
        throw error;
      }
    });
  }

  private async incumbentIn(settings: ArchiveSettings, listing: Listing): Promise<Incumbent | null> {
    if (this.host.settings.takesOver === true) return null;
    const { installation } = this.state;
    const inquiry = {
      store: storeOf(settings),
      installation,
      schedule: settings,
      signal: this.leaving.signal,
    };
    const incumbent = await findIncumbent(inquiry, listing);
    if (incumbent !== null)
      this.host.log.warn(
        { event: 'takeoverRefused', evidence: incumbent.evidence },
        'this console stays read-only, because the current one may be running; to replace it, run "zoodeck takeover"',
      );
    return incumbent;
  }

  private announce(
    settings: ArchiveSettings | undefined,
    what: Omit<Announcement, 'console'>,
  ): Promise<void> {
    return this.enqueueAnnouncement(async () => {
      const isOutdated = what.status === 'running' && this.leaving.signal.aborted;
      if (settings === undefined || this.host.settings.isRehearsal === true || isOutdated) return;
      await announcePresence(storeOf(settings), this.state, { ...what, console: ownAddress() });
    });
  }

  /** Answers a console that asks whether this one is alive. */
  answer(): Promise<void> {
    return this.announce(this.host.settings.archive, { status: 'running', mayCreate: false });
  }

  /** If this fails, the next console only waits for an answer first. */
  async leave(): Promise<void> {
    this.leaving.abort();
    const told = this.announce(this.host.settings.archive, { status: 'stopped', mayCreate: false });
    await waitAtMost(
      leavingMs,
      told.catch(() => undefined),
    );
  }

  /** Rejects if the location cannot be read. A rehearsal never looks there, because it would take over. */
  async check(): Promise<void> {
    const { archive, isRehearsal } = this.host.settings;
    if (archive !== undefined && isRehearsal !== true) await this.run(archive, (one) => one.check());
  }

  checkAtStart(): void {
    const { takeover } = this.state;
    // The folder of a rehearsal must not displace newer data if it is later started without the flag.
    if (this.host.settings.isRehearsal === true && takeover?.isForced === true)
      this.update({ takeover: { after: takeover.after, isForced: false } });
    if (this.host.settings.archive === undefined) return;
    this.standby.firstCheck = waitAtMost(
      firstCheckMs,
      this.check().catch(() => undefined),
    ).then(() => {
      this.standby.firstCheck = null;
      if (!this.isStopped) this.notify();
    });
  }

  /** Rejects unless the location shows, now, that no console has replaced this one. Returns its archives. */
  async requireCurrent(
    settings = this.host.settings.archive,
    mayBeEmpty = false,
  ): Promise<Listing['archives']> {
    requireActiveConsole();
    const listing = settings && (await this.run(settings, (one) => one.check(mayBeEmpty)));
    requireActiveConsole();
    return listing?.archives ?? [];
  }

  /** `approve` gets null if the console has no location. */
  async takeOver(approve?: (listing: Listing | null) => Promise<void>): Promise<void> {
    const { archive, isRehearsal } = this.host.settings;
    if (isRehearsal === true || this.state.replacedBy === null) return requireActiveConsole();
    if (archive === undefined) {
      await approve?.(null);
      return this.update({ replacedBy: null, confirmedSchedules: [] });
    }
    await this.run(archive, (one) => one.takeOver(approve)).catch((cause: Error) => {
      if (isRefusal(cause)) throw cause;
      const next = this.state.takeover === null ? '' : ' The console keeps trying.';
      throw new ApiError('STORAGE_FAILED', cause.message + next, {}, { cause });
    });
    requireActiveConsole();
  }
}

export const succession = singleton<Succession>('succession', () => {
  const made = new Succession();
  onStop('connections', () => made.leave());
  onStop('databases', () => void (made.isStopped = true));
  onStop('caches', () => {
    succession.drop();
    standbyState.drop();
  });
  return made;
});
