import fs from 'node:fs';
import type { ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import { TLSSocket } from 'node:tls';
import { pipeline } from 'node:stream/promises';
import type { Readable } from 'node:stream';
import type { AdminServerConfig } from '@/server/config/ensemble-config';
import { notServing } from './four-letter-words';
import { sendText, type AdminRequest } from './http-listener';
import { JsonObject, jsonText, type JsonField } from './json';
import { SnapshotRejectedError, type AdminCaller, type ServerActions } from './server-actions';
import type { ServerView } from './server-view';

/**
 * The commands that need permission: snapshot and restore from ZooKeeper 3.9, and shed_connections from 3.10. The
 * caller authenticates in the Authorization header (`digest user:password`, `ip` or `x509`), and needs every permission
 * on the root.
 */

interface Answer {
  readonly status: number;
  readonly fields: readonly JsonField[];
}

const failed = (status: number, error: string): Answer => ({ status, fields: [['error', error]] });

class RateLimiter {
  private nextMs = -Infinity;

  constructor(private readonly intervalMs: number) {}

  /** Returns 0 if the event is allowed, or else the milliseconds until the next one is. */
  reserve(): number {
    const nowMs = performance.now();
    if (nowMs < this.nextMs) return this.nextMs - nowMs;
    this.nextMs = nowMs + this.intervalMs;
    return 0;
  }
}

/** Pass `forwardedFor` only for a trusted proxy. Strips the ::ffff: that a dual-stack listener adds to IPv4 addresses. */
const callerOf = (socket: Socket, forwardedFor: string | null): AdminCaller => {
  const certificate = socket instanceof TLSSocket ? socket.getPeerX509Certificate() : undefined;
  const address = forwardedFor?.split(',').at(-1)?.trim() ?? socket.remoteAddress ?? '';
  return {
    remoteAddress: address.replace(/^::ffff:(?=\d+\.)/, ''),
    certificate: certificate?.raw ?? null,
  };
};

export class GuardedCommands {
  private readonly snapshots: RateLimiter;
  private readonly restores: RateLimiter;

  constructor(
    private readonly config: AdminServerConfig,
    private readonly view: ServerView,
    private readonly actions: ServerActions,
  ) {
    this.snapshots = new RateLimiter(config.rateLimitMs);
    this.restores = new RateLimiter(config.rateLimitMs);
  }

  /** Handles a GET. Returns false if the name is not a guarded command. */
  async get(name: string, target: AdminRequest, response: ServerResponse): Promise<boolean> {
    if (name === 'snapshot' || name === 'snap') await this.snapshot(target, response);
    else if (postNames.has(name))
      await answer(postNames.get(name)!, failed(405, 'This command requires POST.'), response);
    else return false;
    return true;
  }

  /** Handles a POST of a command for which `takesPost` is true. */
  async post(name: string, target: AdminRequest, body: Readable, response: ServerResponse): Promise<void> {
    const primary = postNames.get(name)!;
    const refusal = this.refusalOf(target);
    const given = refusal ?? (await (primary === 'restore' ? this.restore(body) : this.shed(body)));
    // Close the connection rather than read the rest of the body.
    if (!body.readableEnded) response.setHeader('Connection', 'close');
    await answer(primary, given, response);
  }

  private refusalOf({ authorization, forwardedFor, socket }: AdminRequest): Answer | null {
    if (!this.view.isServing()) return failed(200, notServing);
    if (authorization === null) return failed(401, 'Auth info is missing for the command');
    const [scheme = '', auth = null, ...more] = authorization.split(' ');
    const caller = callerOf(socket, this.config.usesForwardedFor ? forwardedFor : null);
    const ids = more.length > 0 ? null : this.actions.authenticate(scheme, auth, caller);
    if (ids === null) return failed(401, 'Not authenticated');
    return this.actions.ownsRoot(ids) ? null : failed(403, 'Not authorized');
  }

  private limited(limiter: RateLimiter, response?: ServerResponse): Answer | null {
    const leftMs = limiter.reserve();
    if (leftMs === 0) return null;
    const seconds = Math.ceil(leftMs / 1000);
    response?.setHeader('Retry-After', seconds);
    return failed(429, `Try again in ${seconds} s (admin.rateLimiterIntervalInMS).`);
  }

  private async snapshot({ query, ...target }: AdminRequest, response: ServerResponse): Promise<void> {
    const { snapshot_error_count: errors, snapshot_rate_limited_count: limited } = this.view.metrics.counters;
    let refusal = this.refusalOf({ query, ...target });
    if (refusal === null && !this.config.snapshotEnabled)
      refusal = failed(503, 'admin.snapshot.enabled=false does not allow it.');
    if (refusal === null) {
      refusal = this.limited(this.snapshots, response);
      if (refusal !== null) limited.add();
    }
    if (refusal !== null) return answer('snapshot', refusal, response);
    try {
      const { path, zxid } = await this.actions.snapshot();
      await using file = await fs.promises.open(path);
      const { size } = await file.stat();
      response.setHeader('last_zxid', `0x${BigInt.asUintN(64, zxid).toString(16)}`);
      response.setHeader('snapshot_size', size);
      // As in Apache's server, `?streaming=false` only writes the file.
      if (query.get('streaming')?.toLowerCase() === 'false')
        return await answer('snapshot', { status: 200, fields: [] }, response);
      response.setHeader('Content-Type', 'application/octet-stream');
      response.setHeader('Content-Length', size);
      await pipeline(file.createReadStream({ end: size - 1 }), response);
    } catch (error) {
      errors.add();
      throw error;
    }
  }

  private async restore(body: Readable): Promise<Answer> {
    const { counters, summaries } = this.view.metrics;
    if (!this.config.restoreEnabled) return failed(503, 'admin.restore.enabled=false does not allow it.');
    if (this.actions.restore === null)
      return failed(
        501,
        'A member of an ensemble gets its data from its leader. Restore all members together, as docs/operate/recovery.md describes.',
      );
    const refusal = this.limited(this.restores);
    if (refusal !== null) {
      counters.restore_rate_limited_count.add();
      return refusal;
    }
    const startedMs = performance.now();
    try {
      const zxid = await this.actions.restore(body);
      summaries.restore_time.add(Math.round(performance.now() - startedMs));
      return { status: 200, fields: [['last_zxid', zxid]] };
    } catch (error) {
      counters.restore_error_count.add();
      if (error instanceof SnapshotRejectedError) return failed(400, error.message);
      throw error;
    }
  }

  private async shed(body: Readable): Promise<Answer> {
    const text = await textOf(body);
    if (text === null) return failed(400, `The body is longer than ${shedBytesMax} bytes.`);
    let asked: unknown;
    try {
      asked = JSON.parse(text);
    } catch (error) {
      return failed(400, `Invalid JSON or failed to read request body: ${(error as Error).message}`);
    }
    const percentage = (asked as { percentage?: unknown } | null)?.percentage;
    if (percentage === undefined) return failed(400, 'Missing required field: percentage');
    if (!Number.isInteger(percentage) || Number(percentage) < 0 || Number(percentage) > 100)
      return failed(400, `Percentage must be between 0 and 100, not ${JSON.stringify(percentage)}`);
    const count = this.actions.shedConnections(Number(percentage) / 100);
    return {
      status: 200,
      fields: [
        ['connections_shed', count],
        ['percentage_requested', Number(percentage)],
      ],
    };
  }
}

const postNames: ReadonlyMap<string, string> = new Map([
  ['restore', 'restore'],
  ['rest', 'restore'],
  ['shed_connections', 'shed_connections'],
  ['shed', 'shed_connections'],
]);

export const takesPost = (name: string): boolean => postNames.has(name);

export const guardedNames: readonly string[] = ['restore', 'shed_connections', 'snapshot'];

const shedBytesMax = 8 << 10;

/** Returns null if the body is too large. */
async function textOf(body: Readable): Promise<string | null> {
  const chunks: Buffer[] = [];
  let length = 0;
  for await (const chunk of body as AsyncIterable<Buffer>) {
    length += chunk.length;
    if (length > shedBytesMax) return null;
    chunks.push(chunk);
  }
  return Buffer.concat(chunks).toString('utf8');
}

async function answer(name: string, { status, fields }: Answer, response: ServerResponse): Promise<void> {
  response.statusCode = status;
  if (status === 401) response.setHeader('WWW-Authenticate', 'digest');
  if (status === 405) response.setHeader('Allow', 'POST');
  const hasError = fields.some(([field]) => field === 'error');
  const all: JsonField[] = [...fields, ['command', name], ...(hasError ? [] : [['error', null] as const])];
  await sendText(response, 'application/json', jsonText(new JsonObject(all)));
}
