import 'server-only';
import { consoleHost } from '@/lib/config/host';
import { archiver } from '@/lib/services/bulk/archive/archiver';
import { family } from './text-format';

/** Ends with a line feed. It is empty if the console saves no archives. */
export function archiveMetricsText(): string {
  if (consoleHost().settings.archive === undefined) return '';
  const { last, failure, generation } = archiver().summary();
  const gauge = (name: string, help: string, value: number | null): string[] =>
    family(`zoodeck_archive_${name}`, 'gauge', help, [[{}, value]]);
  const lines = [
    ...gauge(
      'failing',
      "1 if the last attempt to save the console's archive failed.",
      Number(failure !== null),
    ),
    ...gauge(
      'last_success_timestamp_seconds',
      "Start time of the console's last archive, or 0 if there is none.",
      (last?.at ?? 0) / 1000,
    ),
    ...gauge('last_success_bytes', "Size of the console's last archive.", last?.bytes ?? null),
    ...gauge('generation', 'Generation of this console. Each takeover raises it.', generation),
  ];
  return `${lines.join('\n')}\n`;
}
