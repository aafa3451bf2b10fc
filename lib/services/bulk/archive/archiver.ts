import 'server-only';
import { archiveStatus, type ArchiveShortage, type ArchiveStatus } from '@/lib/api/archive';
import { ApiError } from '@/lib/api/errors';
import { answerEveryMs } from '@/lib/archive/presence';
import { keyIdOf, keyUsesOf } from '@/lib/archive/series';
import { removeTakeoverRequest } from '@/lib/archive/takeover-request';
import { minuteMs } from '@/lib/base/duration';
import type { ArchiveSettings } from '@/lib/config/archive-settings';
import { BackupCalendar } from '@/lib/config/backup-calendar';
import { clock } from '@/lib/config/clock';
import { consoleHost, onStop } from '@/lib/config/host';
import { onSettingsChange } from '@/lib/config/live-settings';
import { isSameSetting } from '@/lib/config/same-setting';
import { singleton } from '@/lib/config/singleton';
import { isOnStandby, standbyState } from '@/lib/config/standby';
import { lastArchiveMs } from '@/lib/config/stop-hooks';
import { waitAtMost } from '@/lib/config/wait-at-most';
import { accounts } from '@/lib/services/core/access/accounts';
import { asActor, backgroundActor, currentActor } from '@/lib/services/core/access/actor';
import { needsLogin } from '@/lib/services/core/access/person';
import { recordAuditEvent } from '@/lib/services/core/audit/note';
import { consoleFolder } from '@/lib/services/core/disk/disk-state';
import { every, type Loop } from '@/lib/services/core/periodic/every';
import { Task } from '@/lib/services/core/periodic/tasks';
import { volumeOf } from '@/lib/store/files/reserve';
import { tryWrite } from '@/lib/store/sqlite/disk-failure';
import { archiveDueAt, type AccountsChange, type ArchiveFailure } from './due';
import { dropSurplusArchives, saveArchive, type ArchiveCause } from './save';
import { shortageOf } from './space';
import { storeOf, succession } from './succession';
import { administrators, requireSuccessorsAdministrator } from './takeover-access';
import { answerTakeoverCommand } from './takeover-command';

/** Saves the console's own archive when it is due or requested, one at a time. */

/** The command line removes users and tokens without informing this process. */
const dueEveryMs = 2_000;
const generationEveryMs = 30_000;
const overdueAfterMs = 60 * minuteMs;

const configured = (): ArchiveSettings | undefined => consoleHost().settings.archive;

class Archiver {
  private readonly holder = succession();
  private failure: ArchiveFailure | null = null;
  private failedWith: ArchiveSettings | null = null;
  private shortage: ArchiveShortage | null = null;
  private saving: Promise<void> | null = null;
  private isRequested = false;
  /** How often a schedule's `keep` was raised, and how many of those changes are archived. */
  private readonly raises = { made: 0, archived: 0 };
  /** The users and tokens that the newest archive may have. Null if they are unknown, as after a restart. */
  private archivedAccounts: Set<string> | null = null;
  private tasks: { readonly save: Task; readonly retention: Task; readonly loops: readonly Loop[] } | null =
    null;
  private stopper = new AbortController();
  private readonly unfollow = onSettingsChange(() => this.follow());

  constructor() {
    this.follow();
    standbyState().listeners.subscribe(() => isOnStandby() && this.stopper.abort());
  }

  /** A console without `archive` has no such tasks, unless it waits for a takeover. */
  private follow(): void {
    if (configured() === undefined && this.holder.state.replacedBy === null) return this.endTasks();
    if (this.tasks !== null) return;
    const scheduling = every('archiveScheduling', dueEveryMs, () => {
      this.startDue();
      return isOnStandby() ? answerTakeoverCommand() : undefined;
    });
    scheduling.runIn(0);
    const generation = every('archiveGeneration', generationEveryMs, () => this.holder.check(), {
      hasOwnProblem: true,
    });
    const presence = every('archivePresence', answerEveryMs, () => this.holder.answer(), {
      hasOwnProblem: true,
    });
    this.tasks = {
      save: new Task('archive', { hasOwnProblem: true, hangsAfterMs: overdueAfterMs }),
      retention: new Task('archiveRetention'),
      loops: [scheduling, generation, presence],
    };
  }

  private endTasks(): void {
    const { tasks } = this;
    if (tasks !== null) for (const one of [tasks.save, tasks.retention, ...tasks.loops]) one.stop();
    this.tasks = this.failure = this.shortage = null;
  }

  /**
   * Compares the users, tokens and administrators with those in the last archive. A changed password or group, and
   * raised retention, count as a removal.
   */
  private accountsChange(): AccountsChange {
    if (this.raises.made > this.raises.archived) return 'removed';
    const { checksum, entries } = accounts().marks();
    const isSame = checksum === this.holder.state.last?.accounts;
    if (isSame) this.archivedAccounts ??= entries;
    if (this.archivedAccounts === null || [...this.archivedAccounts].some((one) => !entries.has(one)))
      return 'removed';
    const now = administrators();
    const before = this.holder.state.last?.administrators ?? now;
    if (before.some((one) => !now.includes(one))) return 'removed';
    return isSame && before.length === now.length ? 'none' : 'added';
  }

  private dueAt(settings: ArchiveSettings, change = this.accountsChange()): number | null {
    if (isOnStandby()) return null;
    const now = clock.now();
    const isCorrected = this.failure !== null && !isSameSetting(this.failedWith, settings);
    if (this.isRequested || isCorrected) return now;
    const calendar = BackupCalendar.of(settings.when, settings.timeZone);
    if (typeof calendar === 'string') throw new Error(calendar);
    return archiveDueAt(calendar, this.holder.state.last, {
      now,
      location: storeOf(settings).location,
      keyId: keyIdOf(settings.keys[0]!),
      accounts: change,
      failure: this.failure,
    });
  }

  private startDue(): void {
    const settings = configured();
    const { tasks } = this;
    if (settings === undefined || tasks === null || this.saving !== null) return;
    this.measureSpace();
    if ((this.dueAt(settings) ?? Infinity) > clock.now()) return;
    const isExtra = (this.dueAt(settings, 'none') ?? Infinity) > clock.now();
    const cause = this.isRequested ? 'request' : isExtra ? 'accounts' : 'schedule';
    this.isRequested = false;
    this.saving = tasks.save
      .run(async () => {
        if (await this.save(settings, cause)) await tasks.retention.run(() => dropSurplusArchives(settings));
      })
      .finally(() => {
        this.saving = null;
        this.measureSpace();
        if (this.isRequested) this.startDue();
      });
  }

  /** Returns false if the console was replaced. */
  private async save(settings: ArchiveSettings, cause: ArchiveCause): Promise<boolean> {
    this.stopper = new AbortController();
    let archived = this.archivedAccounts;
    const before = accounts().marks().entries;
    const raises = this.raises.made;
    try {
      await saveArchive(settings, { signal: this.stopper.signal, cause });
      archived = new Set();
      this.raises.archived = raises;
      this.failure = null;
      return true;
    } catch (error) {
      const at = clock.now();
      const { since = at, count = 0 } = this.failure ?? {};
      this.failure = null;
      if (isOnStandby()) return false;
      this.failure = { since: Math.min(since, at), at, count: count + 1, message: (error as Error).message };
      this.failedWith = settings;
      throw error;
    } finally {
      // The archive has the accounts of some moment in between, and may have arrived in spite of an error.
      if (!this.holder.isStopped)
        this.archivedAccounts = archived && new Set([...archived, ...before, ...accounts().marks().entries]);
    }
  }

  /** Not during an archive, whose copies take up space. */
  private measureSpace(): void {
    const { last } = this.holder.state;
    const volume = volumeOf(consoleFolder());
    const found = last?.content && volume && shortageOf(last.bytes, last.content, volume);
    this.shortage = found ? { ...found, since: this.shortage?.since ?? clock.now() } : null;
  }

  /** An archive that is being saved may lack the caller's last changes, so another one follows it. */
  request(): void {
    if (configured() === undefined)
      throw new ApiError('BAD_REQUEST', 'The console saves no archives. Set "archive" in zoodeck.yaml.');
    this.isRequested = true;
    asActor(backgroundActor, () => this.startDue());
  }

  /** An earlier snapshot of the disk would delete the additional backups, unless a newer archive shows that it is outdated. */
  noteRaisedRetention(): void {
    this.raises.made += 1;
  }

  async takeOver(): Promise<void> {
    const { person } = currentActor();
    const hasAccount = person !== null && person !== 'console' && needsLogin();
    await this.holder.takeOver(
      hasAccount ? (listing) => requireSuccessorsAdministrator(person, listing) : undefined,
    );
    asActor(backgroundActor, () => this.startDue());
  }

  /** Reads nothing, because problems and metrics ask often. */
  summary(): Omit<ArchiveStatus, 'nextAt' | 'keys'> {
    const settings = configured();
    const { last, generation, replacedBy, pinned, restored } = this.holder.state;
    const location = settings === undefined ? null : storeOf(settings).location;
    const isInUse = location !== null && !isOnStandby();
    const failure = isInUse ? this.failure : null;
    return {
      location,
      last: last?.location === location ? { name: last.name, at: last.at, bytes: last.bytes } : null,
      isSaving: this.saving !== null,
      failure: failure && { since: failure.since, message: failure.message },
      checkFailure: isInUse ? this.holder.failure : null,
      shortage: isInUse ? this.shortage : null,
      generation,
      replacedBy,
      isRehearsal: consoleHost().settings.isRehearsal === true,
      sharedSince: replacedBy?.generation === null ? replacedBy.since : null,
      pinned,
      restored,
    };
  }

  status(): ArchiveStatus {
    const settings = configured();
    const summary = this.summary();
    const { listing } = this.holder;
    const isListed = settings !== undefined && listing?.location === summary.location;
    return archiveStatus.parse({
      ...summary,
      // A pin outlives its file, because a location can be incomplete for a while.
      pinned: summary.pinned.filter((name) => !isListed || listing.archives.some((one) => one.name === name)),
      nextAt: settings === undefined ? null : this.dueAt(settings),
      keys: isListed ? keyUsesOf(listing.archives, settings.keys) : null,
    });
  }

  async stop(): Promise<void> {
    this.unfollow();
    this.endTasks();
    this.stopper.abort();
    await this.saving;
  }

  /** The machine may never return, and a restore would then revive what was removed. */
  async saveBeforeExit(): Promise<void> {
    const settings = configured();
    if (settings === undefined || isOnStandby()) return;
    const { attempts, restored } = this.holder.state;
    if ((attempts.length === 0 && restored === null) || this.accountsChange() === 'none') return;
    let outcome: unknown = new Error('It did not end in time.');
    const saving = Promise.resolve(this.saving).then(() => this.save(settings, 'accounts'));
    await waitAtMost(
      lastArchiveMs - 1_000,
      saving.then(
        () => (outcome = null),
        (error: unknown) => (outcome = error),
      ),
    );
    this.stopper.abort();
    if (outcome !== null)
      consoleHost().log.error(
        { event: 'lastArchiveFailed', err: outcome },
        'no archive was saved before the stop, so a restore may lack the last changes to users and tokens',
      );
  }
}

/** Returns the archiver of this process. The first call starts it. */
export const archiver = singleton<Archiver>('archiver', () => {
  const started = new Archiver();
  onStop('work', () => started.stop());
  onStop('archive', () => started.saveBeforeExit());
  onStop('caches', archiver.drop);
  return started;
});

/** The launcher cannot write this line, because it restores before the settings and the databases are open. */
function auditRestore(): void {
  const { restored } = succession().state;
  if (restored === null || restored.isAudited) return;
  const { name, at, archiveAt, isAtStart, skipped } = restored;
  const age = {
    archiveAt: new Date(archiveAt).toISOString(),
    ageSeconds: Math.round((at - archiveAt) / 1_000),
  };
  const details = { archive: name, ...age, isAtStart, skipped };
  recordAuditEvent({ act: 'archiveRestore', details }, backgroundActor);
  try {
    succession().update({ restored: { ...restored, isAudited: true } });
  } catch (error) {
    consoleHost().log.warn({ event: 'archiveStateNotStored', err: error }, 'archive.json was not written');
  }
}

export function startArchives(): void {
  // A command that was interrupted long ago must not displace today's successor.
  tryWrite(() => removeTakeoverRequest(consoleHost().settings.dataDir));
  succession().checkAtStart();
  archiver();
  auditRestore();
}
