import 'server-only';
import { clock } from '@/lib/config/clock';
import { consoleHost, onStop } from '@/lib/config/host';
import { singleton } from '@/lib/config/singleton';
import { volumeOf, type Volume } from '@/lib/store/files/reserve';
import { consoleAuditLine } from '@/lib/services/core/audit/held-lines';
import { writeAuditLine } from '@/lib/services/core/audit/note';
import { journalAccess } from '@/lib/services/core/databases/journal-database';
import { journal } from '@/lib/services/core/journal/journal';
import { every } from '@/lib/services/core/periodic/every';
import {
  checkDisk,
  checkDiskIfInDoubt,
  consoleFolder,
  onDiskChange,
  requireCaughtUp,
  type FullDisk,
} from '@/lib/services/core/disk/disk-state';
import { resumeRecorders } from '@/lib/services/history/recorder/recorder-health';
import { fillingOf, mayBecomeTrend, type Filling } from './filling';

/** Checks the console's disk in the background. */

const everyMs = 10_000;
/** The trend has one reading for this many checks, and covers an hour. Counting ignores sleep and a wrong clock. */
const checksPerReading = 6;
const readingsMax = 61;

interface DiskReading {
  volume: Volume | null;
  filling: (Filling & { readonly since: number }) | null;
  isTrendPending: boolean;
}

const lastReading = singleton<DiskReading>('diskMonitor', () => ({
  volume: null,
  filling: null,
  isTrendPending: true,
}));

/** The result of the last check. */
export const diskReading = (): Readonly<DiskReading> => lastReading();

/** The two lines enclose the time in which a restart may have lost lines of the audit log. */
function report(full: FullDisk | null): void {
  const { log, settings } = consoleHost();
  const folder = settings.dataDir;
  if (full === null) log.info({ event: 'diskWritable', folder }, 'the disk accepts writes again');
  else
    log.error(
      { event: 'diskFull', folder, cause: full.cause },
      'the disk accepts no writes, so changes are refused',
    );
  writeAuditLine(
    consoleAuditLine('diskFull', full === null ? 'done' : 'failed', full && { cause: full.cause }),
  );
}

export function startDiskMonitor(): void {
  const own = lastReading();
  const wasPartial = journalAccess() === 'partial';
  onDiskChange((full) => {
    // The journal has counted its entries without the large tables.
    if (full === null && wasPartial) journal.drop();
    report(full);
    if (full === null) resumeRecorders();
  });
  const trend: number[] = [];
  let checks = 0;
  const check = (): void => {
    checkDisk();
    own.volume = volumeOf(consoleFolder());
    if (own.volume !== null && checks++ % checksPerReading === 0) trend.push(own.volume.freeBytes);
    if (trend.length > readingsMax) trend.shift();
    own.isTrendPending = mayBecomeTrend(trend);
    const filling = own.volume && fillingOf(own.volume, trend, own.filling !== null);
    own.filling = filling && { ...filling, since: own.filling?.since ?? clock.now() };
  };
  check();
  const loop = every('disk', everyMs, () => {
    check();
    requireCaughtUp();
  });
  onStop('work', () => {
    loop.stop();
    // There may be room by now for what waits in memory.
    checkDiskIfInDoubt();
    lastReading.drop();
  });
}
