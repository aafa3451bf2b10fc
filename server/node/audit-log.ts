import os from 'node:os';
import type { AuditConfig } from '@/server/config/server-config';
import { serverEvent, type AuditResult, type AuditSink } from '@/server/processors/audit';
import type { Log } from '@/server/runtime/log';
import { RotatingFile } from '@/server/runtime/rotating-file';

/** Lines are written asynchronously, and no client waits for them, so a crash can lose the last ones. */

/** The limit on buffered lines that are not written yet. */
const waitingBytesMax = 16 * 1024 * 1024;
const retryMs = 1_000;

export class AuditLog implements AuditSink {
  private constructor(
    private readonly file: RotatingFile,
    /** The user that the server runs as. */
    readonly serverUser: string,
  ) {}

  /** Throws the system's error if the file cannot be opened. */
  static open({ file: path, fileBytesMax, backups }: AuditConfig, log: Log): AuditLog {
    const file = RotatingFile.open({
      path,
      fileBytesMax,
      backups,
      waitingBytesMax,
      retryMs,
      lostLine: (lines) => line(`lost=${lines}`, 'failure'),
      onFailure: (error) =>
        log.error(
          `The audit log cannot be written: ${error.message}. Up to ${waitingBytesMax >> 20} MiB of events are buffered. Further events are dropped, and counted in the audit log.`,
          { path },
        ),
      onRecovery: (lost) => log.warn('The audit log is writable again.', { path, lost }),
    });
    return new AuditLog(file, userName());
  }

  write(event: string, result: AuditResult): void {
    this.file.write(line(event, result));
  }

  started(result: AuditResult): void {
    this.write(serverEvent(this.serverUser, 'serverStart', result), result);
  }

  stopping(): void {
    this.write(serverEvent(this.serverUser, 'serverStop', 'invoked'), 'invoked');
  }

  /** Resolves once everything is in the file. */
  close(): Promise<void> {
    return this.file.close();
  }
}

const line = (event: string, result: AuditResult): string =>
  `${new Date().toISOString()} ${result === 'failure' ? 'ERROR' : 'INFO'} ${event}\n`;

/** Like Java's user.name. Falls back to the numeric id if the user has no name. */
function userName(): string {
  try {
    return os.userInfo().username;
  } catch {
    return String(process.getuid?.() ?? '');
  }
}
