import 'server-only';
import { write } from 'node:fs';
import { promisify } from 'node:util';
import type { Audit } from '@/lib/access/accounts/audit';
import { pause } from '@/lib/client/run-after';
import type { AuditTarget } from '@/lib/config/audit-schema';
import { consoleHost, onStop } from '@/lib/config/host';
import type { Log } from '@/lib/config/log';
import { singleton } from '@/lib/config/singleton';
import { accounts } from '../access/accounts';
import { every } from '../periodic/every';
import { jsonLine } from './line-text';
import { syslogTo, type Send } from './syslog';

/**
 * Forwards audit log lines in the background. Each target's position is stored, so a target that was down receives what
 * it missed, even after the console restarts.
 */

/** Polling is needed because the command line adds lines without notifying the console. */
const pollEveryMs = 5_000;
const batchLines = 200;

const writeSome = promisify(write);
const pipeFullMs = 100;

/** Avoids `process.stdout`, which blocks the whole process if nothing reads the pipe. */
const toStdout: Send = async (line) => {
  const bytes = Buffer.from(jsonLine(line));
  for (let at = 0; at < bytes.length;) {
    try {
      at += (await writeSome(process.stdout.fd, bytes, at, bytes.length - at, null)).bytesWritten;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EAGAIN') throw error;
      await pause(pipeFullMs);
    }
  }
};

export class Forwarder {
  private running: Promise<void> | null = null;
  private isDown = false;
  /** Why the last attempt failed, or null. */
  failure: Error | null = null;

  constructor(
    private readonly audit: Audit,
    private readonly name: string,
    private readonly send: Send,
    private readonly log: Log,
  ) {
    audit.sent(name);
  }

  /** Sends the lines that the target does not have yet. The next call retries after a failure. */
  run(): Promise<void> {
    return (this.running ??= this.sendAll());
  }

  private async sendAll(): Promise<void> {
    try {
      while (await this.next());
      this.failure = null;
    } catch (error) {
      this.failure = error as Error;
      if (!this.isDown)
        this.log.warn(
          { event: 'auditTargetDown', target: this.name, err: error },
          'audit log lines are queued until this target is available',
        );
      this.isDown = true;
    } finally {
      this.running = null;
    }
  }

  private async next(): Promise<boolean> {
    const [dropped, last] = this.audit.range();
    const after = Math.max(this.audit.sent(this.name), dropped);
    const upTo = Math.min(after + batchLines, last);
    if (upTo <= after) return false;
    let sent = after;
    try {
      for (const line of this.audit.between(after, upTo, {})) {
        await this.send(line);
        sent += 1;
      }
    } finally {
      if (sent > after) this.audit.markSent(this.name, sent);
    }
    if (this.isDown)
      this.log.info(
        { event: 'auditTargetBack', target: this.name },
        'the audit log target is available again',
      );
    this.isDown = false;
    return true;
  }
}

const sendTo = (target: AuditTarget): Send => (target.kind === 'stdout' ? toStdout : syslogTo(target.to));
const nameOf = (target: AuditTarget): string => (target.kind === 'stdout' ? 'stdout' : target.name);

const forwarders = singleton('auditForwarders', () => {
  const { settings, log } = consoleHost();
  return (settings.isRehearsal === true ? [] : settings.audit.targets).map(
    (target) => new Forwarder(accounts().audit, nameOf(target), sendTo(target), log),
  );
});

export function startForwarding(): void {
  const { settings } = consoleHost();
  if (settings.audit.targets.length === 0) return;
  // Each target has its own loop, so that one that hangs does not delay the others.
  for (const forwarder of forwarders()) {
    const loop = every('auditForwarding', pollEveryMs, async () => {
      await forwarder.run();
      if (forwarder.failure !== null) throw forwarder.failure;
    });
    onStop('work', loop.stop);
  }
  forwardLines();
}

/** Called after each new line. */
export function forwardLines(): void {
  if (consoleHost().settings.audit.targets.length === 0) return;
  for (const forwarder of forwarders()) void forwarder.run();
}
