import 'server-only';
import { heldAuditLines } from '@/lib/services/core/audit/held-lines';
import { fullDisk } from '@/lib/services/core/disk/disk-state';
import { diskReading } from '@/lib/services/health/storage/disk-watch';
import { family } from './text-format';

/** The metrics of the console's own disk, ending with a line feed. */
export function diskMetricsText(): string {
  const { volume } = diskReading();
  const gauge = (name: string, help: string, value: number | null): string[] =>
    family(name, 'gauge', help, [[{}, value]]);
  const lines = [
    ...gauge(
      'zoodeck_disk_full',
      '1 if the disk of the data folder accepts no writes.',
      Number(fullDisk() !== null),
    ),
    ...gauge('zoodeck_disk_size_bytes', 'Size of the volume of the data folder.', volume?.totalBytes ?? null),
    ...gauge(
      'zoodeck_disk_free_bytes',
      'Free space on the volume of the data folder.',
      volume?.freeBytes ?? null,
    ),
    ...gauge(
      'zoodeck_audit_unstored_lines',
      'Audit log lines that the disk has not accepted yet.',
      heldAuditLines(),
    ),
  ];
  return `${lines.join('\n')}\n`;
}
