import 'server-only';
import { archiveStatus, type ArchiveStatus } from '@/lib/api/archive';
import { ApiError } from '@/lib/api/errors';
import { keyIdOf } from '@/lib/archive/series';
import { newArchiveState, readArchiveState, writeArchiveState, type ArchiveState } from '@/lib/archive/state';
import { minuteMs } from '@/lib/base/duration';
import type { ArchiveSettings } from '@/lib/config/archive-settings';
import { BackupCalendar } from '@/lib/config/backup-calendar';
import { clock } from '@/lib/config/clock';
import { consoleHost, onStop } from '@/lib/config/host';
import { onSettingsChange } from '@/lib/config/live-settings';
import { isSameSetting } from '@/lib/config/same-setting';
import { singleton } from '@/lib/config/singleton';
import { accounts } from '@/lib/services/core/access/accounts';
import { asActor, backgroundActor } from '@/lib/services/core/access/actor';
import { recordAuditEvent } from '@/lib/services/core/audit/note';
import { every } from '@/lib/services/core/periodic/every';
import { Task } from '@/lib/services/core/periodic/tasks';
import { archiveDueAt, type ArchiveFailure } from './due';
import { dropSurplusArchives, saveArchive, storeOf, type StateHolder } from './save';

/** Saves the console's own archive when it is due or requested, one at a time. */

const checkEveryMs = 15_000;
const overdueAfterMs = 60 * minuteMs;

const configured = (): ArchiveSettings | undefined => consoleHost().settings.archive;

class Archiver implements StateHolder {
  private readonly dataDir = consoleHost().settings.dataDir;
  state = this.load();
  failure: ArchiveFailure | null = null;
  private failedWith: ArchiveSettings | null = null;
  private saving: Promise<void> | null = null;
  private isRequested = false;
  private tasks: { readonly save: Task; readonly retention: Task } | null = null;
  private readonly stopper = new AbortController();
  private cancelChecks = (): void => undefined;
  private readonly unfollow = onSettingsChange(() => this.follow());

  constructor() {
    this.follow();
  }

  private load(): ArchiveState {
    try {
      return readArchiveState(this.dataDir);
    } catch (error) {
      // The console then counts as another installation, so it reports the earlier archives and leaves them alone.
      consoleHost().log.error({ event: 'archiveStateLost', err: error }, 'archive.json could not be read');
      return newArchiveState();
    }
  }

  update(change: Partial<ArchiveState>): void {
    this.state = { ...this.state, ...change };
    writeArchiveState(this.dataDir, this.state);
  }

  /** A console without `archive` has no such tasks. */
  private follow(): void {
    if (configured() === undefined) return this.endTasks();
    if (this.tasks !== null) return;
    this.tasks = {
      save: new Task('archive', { hasOwnProblem: true, hangsAfterMs: overdueAfterMs }),
      retention: new Task('archiveRetention'),
    };
    const loop = every('archiveScheduling', checkEveryMs, () => this.startDue());
    loop.runIn(0);
    this.cancelChecks = loop.stop;
  }

  private endTasks(): void {
    this.cancelChecks();
    this.tasks?.save.stop();
    this.tasks?.retention.stop();
    this.tasks = null;
    this.failure = null;
  }

  private dueAt(settings: ArchiveSettings): number | null {
    const now = clock.now();
    const isCorrected = this.failure !== null && !isSameSetting(this.failedWith, settings);
    if (this.isRequested || isCorrected) return now;
    const calendar = BackupCalendar.of(settings.when, settings.timeZone);
    if (typeof calendar === 'string') throw new Error(calendar);
    return archiveDueAt(calendar, this.state.last, {
      now,
      location: storeOf(settings).location,
      keyId: keyIdOf(settings.keys[0]!),
      accounts: accounts().checksum(),
      failure: this.failure,
    });
  }

  private startDue(): void {
    const [settings, { tasks }] = [configured(), this];
    if (settings === undefined || tasks === null || this.saving !== null) return;
    if ((this.dueAt(settings) ?? Infinity) > clock.now()) return;
    this.isRequested = false;
    this.saving = tasks.save
      .run(() => this.save(settings, tasks.retention))
      .finally(() => {
        this.saving = null;
        if (this.isRequested) this.startDue();
      });
  }

  private async save(settings: ArchiveSettings, retention: Task): Promise<void> {
    try {
      const archives = await saveArchive(settings, this, this.stopper.signal);
      this.failure = null;
      await retention.run(() => dropSurplusArchives(settings, this.state, archives));
    } catch (error) {
      const at = clock.now();
      const { since = at, count = 0 } = this.failure ?? {};
      this.failure = { since: Math.min(since, at), at, count: count + 1, message: (error as Error).message };
      this.failedWith = settings;
      throw error;
    }
  }

  /** An archive that is being saved may lack the caller's last changes, so another one follows it. */
  request(): void {
    if (configured() === undefined)
      throw new ApiError('BAD_REQUEST', 'The console saves no archives. Set "archive" in zoodeck.yaml.');
    this.isRequested = true;
    asActor(backgroundActor, () => this.startDue());
  }

  /** The launcher cannot write this line, because it restores before the settings and the databases are open. */
  auditRestore(): void {
    const { restored } = this.state;
    if (restored === null || restored.isAudited) return;
    const { name, at, archiveAt, isAtStart, skipped } = restored;
    const age = {
      archiveAt: new Date(archiveAt).toISOString(),
      ageSeconds: Math.round((at - archiveAt) / 1_000),
    };
    const details = { archive: name, ...age, isAtStart, skipped };
    recordAuditEvent({ act: 'archiveRestore', details }, backgroundActor);
    try {
      this.update({ restored: { ...restored, isAudited: true } });
    } catch (error) {
      consoleHost().log.warn({ event: 'archiveStateNotStored', err: error }, 'archive.json was not written');
    }
  }

  /** Reads nothing, because problems and metrics ask often. */
  summary(): Omit<ArchiveStatus, 'nextAt'> {
    const settings = configured();
    const { last, shared, pinned, restored } = this.state;
    const location = settings === undefined ? null : storeOf(settings).location;
    const failure = location === null ? null : this.failure;
    return {
      location,
      last: last?.location === location ? { name: last.name, at: last.at, bytes: last.bytes } : null,
      isSaving: this.saving !== null,
      failure: failure && { since: failure.since, message: failure.message },
      sharedSince: last?.location === location ? (shared?.since ?? null) : null,
      pinned,
      restored,
    };
  }

  status(): ArchiveStatus {
    const settings = configured();
    const nextAt = settings === undefined ? null : this.dueAt(settings);
    return archiveStatus.parse({ ...this.summary(), nextAt });
  }

  async stop(): Promise<void> {
    this.unfollow();
    this.endTasks();
    this.stopper.abort();
    await this.saving;
  }
}

/** Returns the archiver of this process. The first call starts it. */
export const archiver = singleton<Archiver>('archiver', () => {
  const started = new Archiver();
  onStop('work', () => started.stop());
  onStop('caches', archiver.drop);
  return started;
});

export function startArchives(): void {
  archiver().auditRestore();
}
