import 'server-only';
import { clock } from '@/lib/config/clock';
import { consoleHost, dropSingleton, processSingleton } from '@/lib/config/host';
import type { ClusterSettings } from '@/lib/config/settings';
import type { ToldOfSubtrees } from '@/lib/data/backup/make';
import { asActor, nobody } from '@/lib/services/core/access/actor';
import { every } from '@/lib/services/core/periodic/every';
import { dueAt, type History, type NotedRun } from './due';
import { readFolder } from './files';
import { runBackup } from './run';
import { backupStore, schedulesOf, type Schedule } from './schedules';

/** Makes backups when they are due or asked for, one at a time on a cluster. */

const lookEveryMs = 15_000;
/** Folders may be large, and on a network disk. */
const filesEveryMs = 60_000;
const stopWaitMs = 1_500;

export interface UnderWay {
  readonly schedule: string;
  readonly at: number;
  readonly told: ToldOfSubtrees;
}

class Scheduler {
  readonly startedAt = clock.now();
  private readonly underWay = new Map<string, UnderWay>();
  private readonly asked = new Set<string>();
  /** By schedule, the last one where the console's own disk was too full to note it. */
  private readonly unnoted = new Map<string, NotedRun>();
  private readonly working = new Set<Promise<void>>();
  private isStopped = false;
  private readonly filesSeenAt = new Map<string, number>();
  private readonly loop = every('backupScheduling', lookEveryMs, () => this.look());

  constructor() {
    this.loop.runIn(0);
  }

  /** Begins what is due. */
  private look(): void {
    for (const cluster of consoleHost().settings.clusters) this.lookAt(cluster);
  }

  /** Whether the files are still there, for the overview. */
  private lookForFiles(schedules: readonly Schedule[]): void {
    for (const schedule of schedules) {
      if (clock.now() - (this.filesSeenAt.get(schedule.id) ?? 0) < filesEveryMs) continue;
      this.filesSeenAt.set(schedule.id, clock.now());
      void readFolder(schedule);
    }
  }

  private lookAt(cluster: ClusterSettings): void {
    if (this.isStopped || this.underWay.has(cluster.id)) return;
    try {
      const schedules = schedulesOf(cluster);
      this.lookForFiles(schedules);
      const next = this.next(schedules);
      if (next !== undefined) this.begin(next);
    } catch (error) {
      const fields = { event: 'backupsNotScheduled', cluster: cluster.id, err: error };
      consoleHost().log.error(fields, 'schedules could not be read');
    }
  }

  /** What was asked for, else what has been due for longest. */
  private next(schedules: readonly Schedule[]): Schedule | undefined {
    const due = schedules.flatMap((schedule) => {
      if (this.asked.has(schedule.id)) return [{ schedule, at: 0 }];
      const { calendar, changedAt, correctedAt } = schedule;
      const at = dueAt(calendar, this.historyOf(schedule), changedAt, correctedAt);
      return at !== null && at <= clock.now() ? [{ schedule, at }] : [];
    });
    return due.sort((a, b) => a.at - b.at)[0]?.schedule;
  }

  private begin(schedule: Schedule): void {
    const { cluster, settings, id } = schedule;
    this.asked.delete(id);
    const told = { nodes: 0, unread: 0, masked: 0, bytes: 0 };
    this.underWay.set(cluster.id, { schedule: id, at: clock.now(), told });
    const work = runBackup(schedule, { told, cancelled: () => this.isStopped })
      .then((run) => {
        // One that the console's end cut off is made again when it is back.
        if (this.isStopped && run.fault !== null) return;
        this.note(schedule, run);
        const fields = { cluster: cluster.id, schedule: settings.name, file: run.file, nodes: run.nodes };
        const { log } = consoleHost();
        if (run.fault === null) log.info({ event: 'backupMade', ...fields }, 'a backup was made');
        else log.warn({ event: 'backupNotMade', ...fields, fault: run.fault }, 'a backup failed');
      })
      .finally(() => {
        this.underWay.delete(cluster.id);
        void readFolder(schedule);
        this.working.delete(work);
        this.lookAt(cluster);
      });
    this.working.add(work);
  }

  private note({ id, cluster, settings }: Schedule, run: NotedRun): void {
    this.unnoted.delete(id);
    try {
      backupStore().addRun(cluster.id, settings.name, run);
    } catch (error) {
      this.unnoted.set(id, run);
      consoleHost().log.error({ event: 'backupNotNoted', err: error }, 'what came of a backup was not kept');
    }
  }

  historyOf({ id, cluster, settings }: Schedule): History {
    const noted = backupStore().history(cluster.id, settings.name);
    const run = this.unnoted.get(id);
    if (run === undefined) return noted;
    if (run.fault === null) return { last: run, lastGood: run, failures: 0 };
    return { last: run, lastGood: noted.lastGood, failures: noted.failures + 1 };
  }

  ask({ id, cluster }: Schedule): void {
    this.asked.add(id);
    // Others that are due may follow it, and none is made with the rights of whoever asked.
    asActor(nobody, () => this.lookAt(cluster));
  }

  /** The backup of this schedule that is being made. */
  runningOf({ id, cluster }: Schedule): UnderWay | null {
    const running = this.underWay.get(cluster.id);
    return running?.schedule === id ? running : null;
  }

  isAsked({ id }: Schedule): boolean {
    return this.asked.has(id);
  }

  async stop(): Promise<void> {
    this.isStopped = true;
    this.loop.stop();
    // A file that is being read back is given up, and removed by a later backup.
    const patience = new Promise((resolve) => setTimeout(resolve, stopWaitMs).unref());
    await Promise.race([Promise.all(this.working), patience]);
  }
}

/** The one of this process; the first call begins its work. */
export function backupScheduler(): Scheduler {
  return processSingleton('backupScheduler', () => {
    const scheduler = new Scheduler();
    consoleHost().onStop.push(async () => {
      dropSingleton('backupScheduler');
      await scheduler.stop();
    });
    return scheduler;
  });
}
