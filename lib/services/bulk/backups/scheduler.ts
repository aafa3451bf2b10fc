import 'server-only';
import { clock } from '@/lib/config/clock';
import { consoleHost, onStop } from '@/lib/config/host';
import type { ClusterSettings } from '@/lib/config/settings';
import { singleton } from '@/lib/config/singleton';
import { isActive, standbyState } from '@/lib/config/standby';
import { waitAtMost } from '@/lib/config/wait-at-most';
import type { SubtreeBackupProgress } from '@/lib/data/backup/make';
import { asActor, backgroundActor } from '@/lib/services/core/access/actor';
import { checkDiskIfInDoubt, fullDisk } from '@/lib/services/core/disk/disk-state';
import { ClusterTasks } from '@/lib/services/core/periodic/cluster-tasks';
import { every } from '@/lib/services/core/periodic/every';
import { isClusterOut } from '@/lib/services/core/probes/quorum/quorum-now';
import { dueAt, type BackupRunHistory, type StoredBackupRun } from './due';
import { outdateListing, readFolder } from './listings';
import { OutageRetries } from './outage-retries';
import { runBackup } from './run';
import { backupStore, defaultBackupFolder, schedulesOf, type Schedule } from './schedules';
import type { UploadProgress } from './upload';
import { reportedWrite } from '@/lib/services/core/periodic/write-tasks';
import { TimeSlice } from '@/lib/data/subtree/time-slice';

/** Runs backups when they are due or requested, one at a time per cluster. An upload does not hold up the next one. */

const checkEveryMs = 15_000;
/** Folders may be large, and on a network disk. */
const filesEveryMs = 60_000;
const stopWaitMs = 1_500;

export interface RunningBackup {
  readonly cluster: string;
  readonly at: number;
  readonly progress: SubtreeBackupProgress;
  readonly stopper: AbortController;
  /** Set when the cluster has been read. */
  upload: UploadProgress | null;
}

const runCount = singleton('backupRunCount', () => ({ ended: null as number | null }));

/** Returns how many backups have ended, or null before the scheduler starts. It does not start the scheduler. */
export const endedBackups = (): number | null => runCount().ended;

/** Looks the cluster up each time, because a reload may replace it during the outage. */
function isOut(id: string): boolean {
  const cluster = consoleHost().settings.clusters.find((one) => one.id === id);
  return cluster !== undefined && isClusterOut(cluster);
}

/** Returns the test for the outage in which a run failed, or null. */
function outageBehind({ cluster, localFolder }: Schedule, run: StoredBackupRun): (() => boolean) | null {
  if (run.wasUnreachable === true) return () => isOut(cluster.id);
  const isOnOwnDisk = localFolder.startsWith(defaultBackupFolder());
  return run.fault !== null && isOnOwnDisk && checkDiskIfInDoubt() !== null
    ? () => fullDisk() !== null
    : null;
}

class Scheduler {
  readonly startedAt = clock.now();
  private readonly runningBySchedule = new Map<string, RunningBackup>();
  private readonly requested = new Set<string>();
  /** The last run of each schedule, if it could not be stored because the console's disk was full. */
  private readonly unsavedRuns = new Map<string, StoredBackupRun>();
  private readonly lastGaps = new Map<string, StoredBackupRun['gaps']>();
  private readonly working = new Set<Promise<void>>();
  private isStopped = false;
  private readonly filesSeenAt = new Map<string, number>();
  private readonly retries = new OutageRetries();
  private readonly scheduling = new ClusterTasks('backupScheduling');
  private readonly backups = new ClusterTasks('backups', { hasOwnProblem: true });
  private readonly loop = every('backupScheduling', checkEveryMs, () => this.startDue());

  constructor() {
    runCount().ended = 0;
    this.loop.runIn(0);
    standbyState().listeners.subscribe(() => {
      if (isActive()) return this.loop.runIn(0);
      this.requested.clear();
      for (const { stopper } of this.runningBySchedule.values()) stopper.abort();
    });
  }

  private async startDue(): Promise<void> {
    const stored = backupStore().clustersWithSchedules();
    const scheduled = consoleHost().settings.clusters.filter(
      ({ id, backups }) => backups.length > 0 || stored.has(id),
    );
    this.scheduling.keep(scheduled);
    this.backups.keep(scheduled);
    const slice = new TimeSlice();
    for (const cluster of scheduled) {
      // A reload may have replaced it meanwhile.
      if (consoleHost().settings.clusters.includes(cluster)) this.startDueOn(cluster);
      await slice.yieldIfDue();
    }
  }

  /** Checks that the files still exist, for the overview. Buckets charge for requests, so they are left alone. */
  private refreshListings(schedules: readonly Schedule[]): void {
    for (const schedule of schedules) {
      if (schedule.destination !== null) continue;
      if (Math.abs(clock.now() - (this.filesSeenAt.get(schedule.id) ?? 0)) < filesEveryMs) continue;
      this.filesSeenAt.set(schedule.id, clock.now());
      void readFolder(schedule);
    }
  }

  private startDueOn(cluster: ClusterSettings): void {
    const isBeingRead = this.runningBySchedule
      .values()
      .some((running) => running.cluster === cluster.id && running.upload === null);
    if (this.isStopped || isBeingRead) return;
    void this.scheduling.of(cluster).run(() => {
      const unusable: Error[] = [];
      const schedules = schedulesOf(cluster, unusable);
      this.refreshListings(schedules);
      const next = this.next(schedules);
      if (next !== undefined && isActive()) this.begin(next);
      if (unusable[0] !== undefined) throw unusable[0];
    });
  }

  /** Returns a requested schedule, or else the one that has been due for longest. */
  private next(schedules: readonly Schedule[]): Schedule | undefined {
    const due = schedules.flatMap((schedule) => {
      if (this.runningBySchedule.has(schedule.id)) return [];
      if (this.requested.has(schedule.id)) return [{ schedule, at: 0 }];
      if (this.retries.isDue(schedule, clock.now())) return [{ schedule, at: 1 }];
      const { calendar, changedAt, correctedAt } = schedule;
      const at = dueAt(calendar, this.historyOf(schedule), changedAt, correctedAt);
      return at !== null && at <= clock.now() ? [{ schedule, at }] : [];
    });
    return due.sort((a, b) => a.at - b.at)[0]?.schedule;
  }

  private begin(schedule: Schedule): void {
    const { cluster, settings, id } = schedule;
    this.requested.delete(id);
    const progress = { nodes: 0, unread: 0, masked: 0, bytes: 0 };
    const stopper = new AbortController();
    const running: RunningBackup = { cluster: cluster.id, at: clock.now(), progress, stopper, upload: null };
    this.runningBySchedule.set(id, running);
    const onUpload = (upload: UploadProgress): void => {
      const isFirst = running.upload === null;
      running.upload = upload;
      if (isFirst) this.startDueOn(cluster);
    };
    const work = runBackup(schedule, { progress, signal: stopper.signal, onUpload })
      .then((run) => {
        // A backup that was interrupted by a shutdown or a takeover runs again later.
        if ((this.isStopped || !isActive()) && run.fault !== null) return;
        if (run.file !== null) outdateListing(id);
        this.saveRun(schedule, run);
        this.report(schedule, run);
        const fields = {
          cluster: cluster.id,
          schedule: settings.name,
          file: run.file,
          nodes: run.nodes,
          unread: run.unread,
        };
        const { log } = consoleHost();
        if (run.fault === null) log.info({ event: 'backupMade', ...fields }, 'a backup was made');
        else log.warn({ event: 'backupNotMade', ...fields, fault: run.fault }, 'a backup failed');
      })
      .finally(() => {
        this.runningBySchedule.delete(id);
        void readFolder(schedule);
        this.working.delete(work);
        this.startDueOn(cluster);
      });
    this.working.add(work);
  }

  private report(schedule: Schedule, run: StoredBackupRun): void {
    const { cluster } = schedule;
    const { fault } = run;
    if (this.isStopped) return;
    runCount().ended! += 1;
    this.retries.noteRun(schedule, clock.now(), outageBehind(schedule, run));
    if (fault === null) this.backups.of(cluster).succeeded();
    else this.backups.of(cluster).countFailure(fault);
  }

  /** Whether its last backup failed in an outage, and is about to run again. */
  isCatchingUp(schedule: Schedule): boolean {
    return this.retries.isPending(schedule, clock.now());
  }

  private saveRun({ id, cluster, settings }: Schedule, run: StoredBackupRun): void {
    this.unsavedRuns.delete(id);
    this.lastGaps.set(id, run.gaps);
    try {
      reportedWrite('backupResults', () => backupStore().addRun(cluster.id, settings.name, run));
    } catch (error) {
      this.unsavedRuns.set(id, run);
      consoleHost().log.error(
        { event: 'backupResultsFailed', err: error },
        'the result of a backup could not be stored',
      );
    }
  }

  historyOf({ id, cluster, settings }: Schedule): BackupRunHistory {
    const stored = backupStore().history(cluster.id, settings.name);
    const run = this.unsavedRuns.get(id);
    if (run === undefined)
      return { ...stored, last: stored.last && { ...stored.last, gaps: this.lastGaps.get(id) } };
    if (run.fault !== null) return { ...stored, last: run, failures: stored.failures + 1 };
    const lastComplete = run.unread === 0 ? run : stored.lastComplete;
    return { last: run, lastGood: run, lastComplete, failures: 0 };
  }

  request({ id, cluster }: Schedule): void {
    this.requested.add(id);
    // Other due backups may follow, and none may run with the requester's permissions.
    asActor(backgroundActor, () => this.startDueOn(cluster));
  }

  /** A stopped backup counts as failed, because its schedule lacks the file. */
  cancel(schedule: Schedule): void {
    this.requested.delete(schedule.id);
    this.runningOf(schedule)?.stopper.abort();
  }

  runningOf({ id }: Schedule): RunningBackup | null {
    return this.runningBySchedule.get(id) ?? null;
  }

  isRequested({ id }: Schedule): boolean {
    return this.requested.has(id);
  }

  async stop(): Promise<void> {
    this.isStopped = true;
    runCount.drop();
    this.loop.stop();
    this.scheduling.keep([]);
    this.backups.keep([]);
    for (const { stopper } of this.runningBySchedule.values()) stopper.abort();
    // A file that is still being verified is abandoned. A later backup removes it.
    await waitAtMost(stopWaitMs, Promise.all(this.working));
  }
}

/** Returns the scheduler of this process. The first call starts it. */
export const backupScheduler = singleton<Scheduler>('backupScheduler', () => {
  const scheduler = new Scheduler();
  onStop('work', async () => {
    backupScheduler.drop();
    await scheduler.stop();
  });
  return scheduler;
});
