import { spawnSync } from 'node:child_process';
import path from 'node:path';
import type { JobView } from '@/lib/api/jobs';
import type { NodeResponse } from '@/lib/api/znodes';
import { root } from './member';
import { until } from './wait';

/** The HTTP API of a console with its bundled cluster, as one user. A request that fails throws. */
export class ConsoleApi {
  constructor(
    readonly url: string,
    private readonly headers: Readonly<Record<string, string>> = {},
  ) {}

  withToken(token: string): ConsoleApi {
    return new ConsoleApi(this.url, { authorization: `Bearer ${token}` });
  }

  withCookie(cookie: string): ConsoleApi {
    return new ConsoleApi(this.url, { cookie });
  }

  /** Returns the cookie. */
  async logIn(name: string, password: string): Promise<string> {
    const response = await this.fetch('POST', '/login', { name, password });
    return response.headers.getSetCookie()[0]!.split(';')[0]!;
  }

  /** A resource that begins with a slash is below /api; all others belong to the cluster. */
  async fetch(method: string, resource: string, body?: object): Promise<Response> {
    const address = resource.startsWith('/') ? resource : `/clusters/local/${resource}`;
    const response = await fetch(`${this.url}/api${address}`, {
      method,
      headers: { origin: this.url, 'content-type': 'application/json', ...this.headers },
      body: body && JSON.stringify(body),
    });
    if (response.ok) return response;
    throw new Error(`${method} ${resource}: ${response.status} ${await response.text()}`);
  }

  async send<Reply>(method: string, resource: string, body: object = {}): Promise<Reply> {
    return (await (await this.fetch(method, resource, body)).json()) as Reply;
  }

  async get<Reply>(resource: string): Promise<Reply> {
    return (await (await this.fetch('GET', resource)).json()) as Reply;
  }

  /** Polls a resource until `isWanted` accepts it. */
  when<Reply>(resource: string, isWanted: (reply: Reply) => boolean, timeoutMs?: number): Promise<Reply> {
    const attempt = async (): Promise<Reply | undefined> => {
      const reply = await this.get<Reply>(resource);
      return isWanted(reply) ? reply : undefined;
    };
    return until(resource, attempt, timeoutMs);
  }

  async create(znode: string, text: string): Promise<void> {
    await this.send('POST', 'node', { path: znode, data: base64(text), mode: 'persistent', acl: null });
  }

  /** Null if the znode does not exist. */
  async value(znode: string, query = ''): Promise<string | null> {
    try {
      const { data } = await this.get<NodeResponse>(`node?path=${znode}&sync=1${query}`);
      return Buffer.from(data ?? '', 'base64').toString();
    } catch (error) {
      if ((error as Error).message.includes('NO_NODE')) return null;
      throw error;
    }
  }

  async plan(request: object): Promise<JobView> {
    const { id } = await this.send<JobView>('POST', 'jobs', request);
    return this.when<JobView>(`jobs/${id}`, ({ state }) => state !== 'planning');
  }

  /** Throws unless all items of the job succeed. */
  async run({ id, path: top }: JobView): Promise<JobView> {
    await this.send('POST', `jobs/${id}`, { confirm: path.posix.basename(top) });
    const job = await this.when<JobView>(`jobs/${id}`, ({ state }) => state !== 'running');
    if (job.state === 'done' && job.faultCount === 0) return job;
    throw new Error(`The job did not succeed: ${JSON.stringify(job)}`);
  }

  async planAndRun(request: object): Promise<JobView> {
    return this.run(await this.plan(request));
  }
}

export const base64 = (text: string): string => Buffer.from(text).toString('base64');

/** Runs a `zoodeck` command to completion. Returns its standard output, and throws if it fails. */
export function zoodeck(args: readonly string[], input = '', checkout = root): string {
  const program = path.join(checkout, 'lib/launch/start.mjs');
  const { status, stdout, stderr } = spawnSync(process.execPath, [program, ...args], {
    input,
    encoding: 'utf8',
  });
  if (status !== 0) throw new Error(`zoodeck ${args.join(' ')} ended with ${status}: ${stderr}`);
  return stdout;
}
