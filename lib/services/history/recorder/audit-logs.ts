import 'server-only';
import { open, readdir } from 'node:fs/promises';
import path from 'node:path';
import { consoleHost } from '@/lib/config/host';
import type { ClusterSettings } from '@/lib/config/settings';
import { type KnownClient, noteClients, sessionKey } from './session-clients';

/** Tails the members' audit logs, if the console can read them. They are the only source for the user of a session. */

const pollEveryMs = 3_000;
/** Only the end of a log is read when the console first sees it. */
const firstBytesMax = 4 * 1_048_576;
const bytesPerPoll = 4 * 1_048_576;
const userMax = 300;

/** The fields are separated by tabs, and follow the logger's prefix. */
const line = /\bsession=(0x[0-9a-f]+)\s+user=([^\t\n]*?)\s+ip=([^\s]*)/;

/** Parses the session and its client from a line. Returns null if it has no session. */
export function auditedClient(text: string): KnownClient | null {
  const [, id = '', user = '', ip = ''] = line.exec(text) ?? [];
  const session = sessionKey(id);
  if (session === null) return null;
  return { session, user: user.slice(0, userMax) || null, address: ip || null };
}

/** Expands a pattern that may have `*` in its file name. */
async function filesOf(pattern: string): Promise<string[]> {
  const name = path.basename(pattern);
  if (!name.includes('*')) return [pattern];
  const fits = new RegExp(`^${name.split('*').map(RegExp.escape).join('.*')}$`);
  const folder = path.dirname(pattern);
  return (await readdir(folder)).filter((one) => fits.test(one)).map((one) => path.join(folder, one));
}

export class AuditLogs {
  private readonly offsets = new Map<string, number>();
  private readonly knownUsers = new Map<string, string>();
  private readonly warned = new Set<string>();
  private timer: NodeJS.Timeout | undefined;
  private isStopped = false;

  constructor(
    private readonly cluster: ClusterSettings,
    private readonly everyMs = pollEveryMs,
  ) {
    if (cluster.history.auditLogs.length > 0) void this.poll();
  }

  private async poll(): Promise<void> {
    for (const pattern of this.cluster.history.auditLogs) {
      try {
        for (const file of await filesOf(pattern)) await this.read(file);
        this.warned.delete(pattern);
      } catch (error) {
        this.warnOnce(pattern, error);
      }
    }
    if (!this.isStopped) this.timer = setTimeout(() => void this.poll(), this.everyMs).unref();
  }

  /** Logs the error once, until the file is readable again. */
  private warnOnce(pattern: string, error: unknown): void {
    if (this.isStopped || this.warned.has(pattern)) return;
    this.warned.add(pattern);
    const fields = { event: 'auditLogNotRead', cluster: this.cluster.id, file: pattern, err: error };
    consoleHost().log.warn(fields, 'an audit log of the members cannot be read');
  }

  private async read(file: string): Promise<void> {
    await using handle = await open(file, 'r');
    const { size } = await handle.stat();
    const known = this.offsets.get(file) ?? Math.max(0, size - firstBytesMax);
    // A shorter file is a new one with the same name.
    const from = known > size ? 0 : known;
    const bytes = Buffer.alloc(Math.min(size - from, bytesPerPoll));
    const { bytesRead } = await handle.read(bytes, 0, bytes.length, from);
    const whole = bytes.subarray(0, bytesRead).lastIndexOf(10) + 1;
    // A line that is longer than one read is skipped.
    this.offsets.set(file, from + (whole === 0 && bytesRead === bytesPerPoll ? bytesRead : whole));
    this.note(bytes.toString('utf8', 0, whole));
  }

  private note(text: string): void {
    const found = new Map<string, KnownClient>();
    for (const one of text.split('\n')) {
      const client = auditedClient(one);
      if (client !== null && this.knownUsers.get(client.session) !== client.user)
        found.set(client.session, client);
    }
    if (found.size === 0 || this.isStopped) return;
    if (this.knownUsers.size > 100_000) this.knownUsers.clear();
    for (const { session, user } of found.values()) this.knownUsers.set(session, user ?? '');
    noteClients(this.cluster.id, [...found.values()]);
  }

  stop(): void {
    this.isStopped = true;
    clearTimeout(this.timer);
  }
}
