import { request } from 'node:http';
import path from 'node:path';
import { connectTo } from '../../support/connect';
import { startConsole, type RunningConsole } from '../../support/console';
import { startMember, type Member } from '../../support/member';
import { plant } from '../../support/plant';
import { hostileValues } from './payloads';

/** A member, and a console with a small heap that knows only this member. Every request is checked here. */

export const heapMiB = 384;
const refusalBytesMax = 16_384;
const keptBytesMax = 2_000_000;
/** Only meant to abort a request that hangs. */
const replyMs = 300_000;

export interface Reply {
  /** 0 if the console closed the connection before the whole request was sent. */
  readonly status: number;
  // oxlint-disable-next-line typescript/no-explicit-any -- each caller knows the shape it asked for
  readonly json: any;
}

export interface Sent {
  readonly label: string;
  readonly at: number;
}

export class Scene {
  readonly failures: string[] = [];
  readonly sent: Sent[] = [];
  readonly statuses = new Map<number, number>();

  private constructor(
    private readonly member: Member,
    readonly running: RunningConsole,
  ) {}

  static async start(): Promise<Scene> {
    const member = await startMember('zoodeck');
    try {
      const config = JSON.stringify({
        clusters: [{ id: 'main', connect: member.address }],
        mcp: true,
        trustedProxies: ['127.0.0.1'],
        login: { proxy: { userHeader: 'x-forwarded-user' } },
        roles: [{ name: 'all', who: ['*'], can: ['all'] }],
      });
      const env = { NODE_OPTIONS: `--max-old-space-size=${heapMiB}` };
      return new Scene(member, await startConsole({ config, env }));
    } catch (error) {
      await member.stop();
      throw error;
    }
  }

  /** Addresses, URLs, commands and folders are never generated. */
  readonly pinned = (name: string): string | undefined => {
    const { address, port } = this.member;
    if (/folder|director/i.test(name)) return path.join(this.running.dataDir, 'backups');
    if (/peers/i.test(name)) return `${address}:${port}`;
    if (/url|uri|next|redirect/i.test(name)) return this.running.url;
    return /member|client|host|address|server|connect|command/i.test(name) ? address : undefined;
  };

  /** Creates each hostile value, and a copy that differs by one byte. */
  async plant(root: string): Promise<void> {
    const client = connectTo(this.member.port);
    try {
      const values = Object.entries(hostileValues).flatMap(([name, bytes]) => [
        [`${root}/left/${name}`, bytes()],
        [`${root}/right/${name}`, Buffer.concat([bytes(), Buffer.from('\n')])],
      ]);
      await plant(client, Object.fromEntries(values));
    } finally {
      await client.close();
    }
  }

  /** A Buffer is sent as a file, and a string as JSON. Throws if the console is gone. */
  async send(label: string, method: string, target: string, body?: string | Buffer): Promise<Reply> {
    this.sent.push({ label, at: Date.now() });
    const { status, bytes, text } = await this.exchange(method, target, body);
    this.statuses.set(status, (this.statuses.get(status) ?? 0) + 1);
    let json: Reply['json'];
    try {
      json = JSON.parse(text);
    } catch {
      // It is a file, a stream or a page.
    }
    if (status === 0) {
      await this.requireUp(label);
      if (target.length + (body?.length ?? 0) < refusalBytesMax) this.failures.push(`${label}: no reply`);
    }
    if (status === 500 || /"(code\\?": ?\\?"INTERNAL)/.test(text))
      this.failures.push(`${label}: internal error`);
    const isRefusal = status >= 400 || json?.result?.isError === true || json?.error?.code < 0;
    // A conflict returns the stored value.
    const stored = String(json?.error?.details?.data ?? '').length;
    if (isRefusal && bytes - stored > refusalBytesMax)
      this.failures.push(`${label}: a refusal of ${bytes} bytes`);
    return { status, json };
  }

  async requireUp(label: string): Promise<void> {
    if ((await this.exchange('GET', '/api/health')).status === 200) return;
    throw new Error(`The console is down after ${label}:\n${this.running.child.output().slice(-3_000)}`);
  }

  /** Background work reports its failures only in the log. */
  loggedErrors(): string[] {
    const lines = this.running.child.output().split('\n');
    return lines.filter((line) => line.includes('"level":"error"')).map((line) => line.slice(0, 900));
  }

  async stop(): Promise<void> {
    await this.running.stop();
    await this.member.stop();
  }

  private exchange(method: string, target: string, body?: string | Buffer) {
    const headers = {
      'x-forwarded-user': 'fuzzer',
      accept: 'application/json, text/event-stream',
      ...(body !== undefined && {
        'content-type': typeof body === 'string' ? 'application/json' : 'application/octet-stream',
        'content-length': Buffer.byteLength(body),
      }),
    };
    const options = { host: '127.0.0.1', port: this.running.port, method, path: target, headers };
    return new Promise<{ status: number; bytes: number; text: string }>((resolve) => {
      const chunks: Buffer[] = [];
      let status = 0;
      let bytes = 0;
      const sent = request({ ...options, agent: false, timeout: replyMs }, (response) => {
        status = response.statusCode!;
        response.on('data', (chunk: Buffer) => (bytes += chunk.length) <= keptBytesMax && chunks.push(chunk));
        response.on('error', () => undefined).on('end', () => sent.destroy());
        if (response.headers['content-type']?.startsWith('text/event-stream') === true) sent.destroy();
      });
      sent.on('error', () => undefined).on('timeout', () => sent.destroy());
      sent.on('close', () => resolve({ status, bytes, text: Buffer.concat(chunks).toString() }));
      sent.end(body);
    });
  }
}
