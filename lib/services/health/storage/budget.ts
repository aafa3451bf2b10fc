import 'server-only';
import { historyDefaults, restoreDefaults } from '@/lib/api/recorder';
import { minuteMs } from '@/lib/base/duration';
import { consoleHost, onStop } from '@/lib/config/host';
import { onSettingsChange } from '@/lib/config/live-settings';
import { futureFrom } from '@/lib/config/retention-clock';
import { singleton } from '@/lib/config/singleton';
import { metricsAreDurable, metricsDatabase } from '@/lib/services/core/databases/database';
import { journalDatabase, journalIsDurable } from '@/lib/services/core/databases/journal-database';
import { allowances, recorderAllowance, type Allowance } from '@/lib/services/core/disk/allowances';
import { consoleFolder, fullDisk } from '@/lib/services/core/disk/disk-state';
import { recordedHistoryOf } from '@/lib/services/core/journal/recorded-history';
import { every } from '@/lib/services/core/periodic/every';
import { clusterRecorder } from '@/lib/services/history/recorder/recorder';
import { retentionOf } from '@/lib/services/history/recorder/retention';
import { volumeOf } from '@/lib/store/files/reserve';
import { tryWrite } from '@/lib/store/sqlite/disk-failure';
import type { Db } from '@/lib/store/sqlite/driver';
import { canShrink, emptyLog, pagesOf } from '@/lib/store/sqlite/pages';
import { allocate, budgetOf, toleratedBytes, type Consumer } from './allocation';
import { logDeletion, logExcess, logRecorderLimit } from './deletion-log';
import { diskReading } from './disk-monitor';
import { deviceOf } from './folder-usage';
import { databaseFile, takeInventory, type Inventory } from './inventory';
import {
  ageOut,
  folderBytesOf,
  expireWatched,
  noteOwner,
  noteRetention,
  trimChanges,
  watchedPart,
  type RecorderFolder,
} from './recorder-folders';
import { removalTest } from './removed-clusters';
import { rebuildIfSmall, shrink, trimHistory, trimMetrics } from './trimming';

/**
 * Keeps metrics, history and recorders within the disk budget if one is set, and otherwise within the disk. Metrics lose
 * raw samples first, and history the plans that did not run. The job that ran last always stays. So do a recorder's newest
 * file of changes and two snapshots, and all snapshots of a recorder that is off.
 */

const mebibyte = 2 ** 20;
/** Rounds are frequent only while a few minutes of writes could use up the budget. */
const nearBytes = 4_096 * mebibyte;
const nearEveryMs = 15_000;
const farEveryMs = 5 * minuteMs;
/** A store keeps this much even if the budget is far too small. */
const floorBytes = 2 * mebibyte;
/** Stores are trimmed in whole files or batches, so one that is this close to its allowance has reached it. */
const reachedShare = 0.8;

const stores = {
  metrics: { db: metricsDatabase, isDurable: metricsAreDurable, trim: trimMetrics },
  history: { db: journalDatabase, isDurable: journalIsDurable, trim: trimHistory },
} as const;
type StoreName = keyof typeof stores;
const storeNames: readonly StoreName[] = ['metrics', 'history'];

export interface Budget {
  readonly bytes: number;
  /** Data is deleted only beyond this. It is at least `bytes`. */
  readonly enforcedBytes: number;
  readonly usedBytes: number;
  /** The databases on the console's volume. */
  readonly inside: readonly StoreName[];
  readonly inventory: Inventory;
}

const state = singleton('diskBudget', () => ({
  last: null as Budget | null,
  /** What the last round could not delete. The other stores make room for it. */
  floors: { metrics: 0, history: 0 },
  /** Allowances that have just cut a recorder's folder. A whole file may be gone, so it is now far below them. */
  limited: new Set<string>(),
  hasLoggedExcess: false,
}));

export const lastBudget = (): Budget | null => state().last;

export async function measureBudget(): Promise<Budget> {
  const inventory = await takeInventory();
  const { metrics, history } = inventory.bytes;
  const recorders = budgeted(inventory).reduce((sum, one) => sum + folderBytesOf(one), 0);
  const volume = volumeOf(consoleFolder());
  const configured = consoleHost().settings.diskBudgetBytes ?? null;
  const bytes = budgetOf(volume?.totalBytes ?? Infinity, inventory.keptBytes, configured);
  const inside: StoreName[] = [];
  for (const name of storeNames)
    if (stores[name].isDurable() && (await deviceOf(databaseFile(name))) === inventory.device)
      inside.push(name);
  // Temporary files, such as those of an archive, return their space by themselves.
  const held = inside.reduce(
    (sum, name) => sum + inventory.bytes[name],
    recorders + inventory.bytes.temporary,
  );
  const cause = fullDisk()?.cause;
  const isBinding = configured !== null || volume === null || cause === 'space' || cause === 'quota';
  const enforcedBytes = isBinding ? bytes : toleratedBytes(bytes, volume.totalBytes, held + volume.freeBytes);
  return { bytes, enforcedBytes, usedBytes: metrics + history + recorders, inside, inventory };
}

const budgeted = ({ recorders, device }: Inventory): RecorderFolder[] =>
  recorders.filter((one) => one.device === device);

const isRecording = ({ cluster }: RecorderFolder): boolean =>
  cluster !== null && (clusterRecorder.made(cluster.id)?.state ?? 'off') !== 'off';

const isWatched = ({ cluster }: RecorderFolder): boolean =>
  cluster !== null && (clusterRecorder.made(cluster.id)?.users.recorder ?? null) !== null;

const parts = ['changes', 'restore', 'watched'] as const;

/** Only a running recorder can shorten its snapshots and logs, and it needs two snapshots. */
function consumersOf(one: RecorderFolder): [changes: Consumer, restore: Consumer, watched: Consumer] {
  const { cluster, changes, restore, watched } = one;
  const limits =
    cluster === null
      ? [Math.max(historyDefaults.bytes, changes.bytes), restoreDefaults.bytes]
      : [cluster.history.bytes, retentionOf(cluster).bytes];
  const needed = isRecording(one) ? Math.min(restore.bytes, 2 * restore.largestBytes) : restore.bytes;
  return [
    { used: changes.bytes, limit: limits[0]!, floor: floorBytes },
    { used: restore.bytes, limit: limits[1]!, floor: Math.max(needed, floorBytes) },
    // Most clusters have no watches, and need no share for them.
    watched.bytes === 0
      ? { used: 0, limit: 0, floor: 0 }
      : { used: watched.bytes, limit: limits[0]!, floor: floorBytes },
  ];
}

function allowanceOf(name: string, bytes: number, isReached: boolean, budget: Budget): Allowance {
  const { limited } = state();
  if (isReached) limited.add(name);
  else if (budget.usedBytes <= budget.enforcedBytes / 2) limited.delete(name);
  return { bytes, isLimiting: limited.has(name) };
}

const reaches = ({ used, limit }: Consumer, bytes: number, share: number): boolean =>
  bytes < limit && used > share * bytes;

/** Free pages that a file cannot return are lost to the recorders, though not to its own new rows. */
const stuckBytes = (db: Db): number => (canShrink(db) ? 0 : pagesOf(db).freeBytes);

function allow(budget: Budget): void {
  const { enforcedBytes: bytes, inside, inventory } = budget;
  const folders = budgeted(inventory);
  const recorders = folders.flatMap(consumersOf);
  const [metrics, history] = storeNames.map((name): Consumer => {
    const used = inside.includes(name) ? pagesOf(stores[name].db()).usedBytes : 0;
    return { used, limit: Infinity, floor: Math.max(floorBytes, Math.min(state().floors[name], used)) };
  }) as [Consumer, Consumer];
  const consumers = { metrics, history, recorders };
  const shares = allocate(bytes, consumers);
  const stuck = storeNames.reduce((sum, name) => sum + stuckBytes(stores[name].db()), 0);
  const forRecorders =
    stuck === 0
      ? shares.recorders
      : allocate(Math.max(bytes - stuck, Math.floor(bytes / 2)), consumers).recorders;
  // Data that is merely tolerated has not been shortened.
  const share = bytes > budget.bytes ? 1 : reachedShare;
  const own = allowances();
  for (const name of storeNames) {
    const allowed = inside.includes(name) ? shares[name] : Infinity;
    own[name] = allowanceOf(name, allowed, reaches(consumers[name], allowed, share), budget);
  }
  const at = (index: number): Allowance => {
    const one = folders[Math.floor(index / parts.length)]!;
    const part = parts[index % parts.length]!;
    const consumer = recorders[index]!;
    const allowedBytes = forRecorders[index]!;
    if (part === 'watched' && consumer.used === 0) return { bytes: Infinity, isLimiting: false };
    const name = `${one.folder} ${part}`;
    const isWritten = part === 'watched' ? isWatched(one) : isRecording(one);
    const isReached = reaches(consumer, allowedBytes, isWritten ? reachedShare : share);
    if (isReached && isWritten && !state().limited.has(name))
      logRecorderLimit({ cluster: one.key, part, usedBytes: consumer.used, allowedBytes });
    return allowanceOf(name, allowedBytes, isReached, budget);
  };
  own.recorders = new Map(
    folders.map(({ key }, index) => [
      key,
      { changes: at(3 * index), restore: at(3 * index + 1), watched: at(3 * index + 2) },
    ]),
  );
}

async function limitRecorder(one: RecorderFolder): Promise<void> {
  const { cluster, folder, key } = one;
  noteOwner(one);
  if (cluster !== null) {
    await noteRetention(folder, cluster);
    clusterRecorder.made(cluster.id)?.applyRetention();
  }
  const { changes, watched } = recorderAllowance(key);
  const histories = [
    [one, changes.bytes, isRecording] as const,
    [watchedPart(one), watched.bytes, isWatched] as const,
  ];
  for (const [part, bytes, isWritten] of histories) {
    if (part.changes.bytes <= bytes || bytes >= (cluster?.history.bytes ?? Infinity) || isWritten(one))
      continue;
    const deleted = await trimChanges(part, { bytes, keptFrom: 0 });
    if (deleted.files > 0) logDeletion('recorders', { cluster: key, ...deleted });
  }
  if (cluster === null) return removalTest()(key) ? ageOut(one) : undefined;
  if (!isWatched(one)) await expireWatched(one, cluster, () => isWatched(one));
  const history = recordedHistoryOf.made(cluster.id);
  history?.reload();
  tryWrite(() => history?.dropShiftsAfter(futureFrom()));
}

/** One failure must not keep the other stores from making room. */
async function runAll(steps: readonly (() => Promise<void>)[]): Promise<void> {
  const errors: unknown[] = [];
  for (const step of steps) await step().catch((error: unknown) => errors.push(error));
  if (errors.length > 0) throw errors[0];
}

export async function applyBudget(): Promise<void> {
  const own = state();
  const budget = (own.last = await measureBudget());
  const { bytes, enforcedBytes, usedBytes } = budget;
  if (usedBytes > bytes && enforcedBytes > bytes && !own.hasLoggedExcess) {
    own.hasLoggedExcess = true;
    logExcess({ usedBytes, budgetBytes: bytes, allowedBytes: enforcedBytes });
  }
  allow(budget);
  const isNeeded = usedBytes > bytes || diskReading().filling !== null || fullDisk() !== null;
  await runAll([
    ...budget.inventory.recorders.map((one) => () => limitRecorder(one)),
    ...storeNames.map((name) => async () => {
      const { db, trim } = stores[name];
      if (usedBytes > enforcedBytes) tryWrite(() => emptyLog(db()));
      own.floors[name] = (await trim(allowances()[name].bytes)) ? 0 : pagesOf(db()).usedBytes;
      await shrink(db(), isNeeded);
    }),
  ]);
}

export function startBudget(): void {
  const own = state();
  const pauseMs = (): number =>
    own.last === null || own.last.bytes - own.last.usedBytes < nearBytes ? nearEveryMs : farEveryMs;
  const loop = every('diskBudget', pauseMs, applyBudget);
  loop.runIn(0);
  onSettingsChange(() => loop.runIn(0));
  onStop('work', loop.stop);
  onStop('caches', () => {
    state.drop();
    allowances.drop();
  });
  // Nobody waits for the console yet.
  for (const name of storeNames) tryWrite(() => rebuildIfSmall(stores[name].db(), 128 * mebibyte));
}
