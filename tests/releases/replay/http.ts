import { until } from '../../support/wait';
import type { Fields, Transcript } from './answers';

/** A script's HTTP client. A request is a line such as `GET node?path=/a`, relative to the cluster, or `GET /audit`. */

export interface Reply<Body> {
  readonly status: number;
  readonly type: string | null;
  readonly body: Body;
}

export interface StreamEvent {
  readonly event: string;
  readonly data: Readonly<Record<string, unknown>>;
}

export const base64 = (text: string | Buffer): string => Buffer.from(text).toString('base64');

export const jsonLines = (text: string): unknown[] =>
  text.split('\n').flatMap((line) => (line === '' ? [] : [JSON.parse(line)]));

function parsed(type: string | null, text: string): unknown {
  if (type === 'application/json') return JSON.parse(text);
  return /ndjson|jsonl/.test(type ?? '') ? jsonLines(text) : text;
}

export class Api {
  constructor(
    private readonly url: string,
    private readonly transcript: Transcript,
    private readonly headers: Readonly<Record<string, string>> = {},
    private readonly cluster = 'main',
  ) {}

  with(headers: Readonly<Record<string, string>>): Api {
    return new Api(this.url, this.transcript, { ...this.headers, ...headers }, this.cluster);
  }

  on(cluster: string): Api {
    return new Api(this.url, this.transcript, this.headers, cluster);
  }

  fetch(request: string, body?: unknown): Promise<Response> {
    const [, method, route = ''] = /^(\w+) (.*)$/.exec(request) ?? [];
    const prefix = route.startsWith('/') ? '' : `/clusters/${this.cluster}/`;
    return fetch(`${this.url}/api${prefix}${route}`, {
      method,
      // The console may close an idle connection just when a slow test uses it again.
      headers: {
        connection: 'close',
        ...(body !== undefined && { 'content-type': 'application/json' }),
        ...this.headers,
      },
      body: body === undefined ? undefined : JSON.stringify(body),
    });
  }

  async send<Body>(request: string, body?: unknown): Promise<Reply<Body>> {
    const response = await this.fetch(request, body);
    const type = response.headers.get('content-type')?.split(';')[0] ?? null;
    return { status: response.status, type, body: parsed(type, await response.text()) as Body };
  }

  /** For a request that only prepares a step. It must succeed. */
  async must<Body>(request: string, body?: unknown): Promise<Body> {
    const reply = await this.send<Body>(request, body);
    if (reply.status >= 300) throw new Error(`${request}: ${reply.status} ${JSON.stringify(reply.body)}`);
    return reply.body;
  }

  /** Keeps the request too, so that a script cannot be adapted to a new release unnoticed. */
  keep(step: string, request: string, body: unknown, reply: Reply<unknown>, fields?: Fields): void {
    const line = body === undefined ? request : `${request} ${JSON.stringify(body)}`;
    this.transcript.keep(step, { request: line, ...reply }, fields);
  }

  /** Sends a request, and keeps its reply. */
  async step<Body>(step: string, request: string, body?: unknown, fields?: Fields): Promise<Body> {
    const reply = await this.send<Body>(request, body);
    this.keep(step, request, body, reply, fields);
    return reply.body;
  }

  /** Repeats a GET until its body is final, or until it is refused. */
  poll<Body>(request: string, isFinal: (body: Body) => boolean): Promise<Reply<Body>> {
    return until(request, async () => {
      const reply = await this.send<Body>(request);
      return reply.status !== 200 || isFinal(reply.body) ? reply : undefined;
    });
  }

  /** Starts background work, and returns its result. The first reply shows only how far it happened to get. */
  async finish<Body extends { id: string; state: string }>(
    request: string,
    body: unknown,
    busyState = 'running',
  ): Promise<Reply<Body>> {
    const first = await this.send<Body>(request, body);
    if (first.status >= 300) return first;
    const [, resource] = /^\w+ ([\w-]+)/.exec(request) ?? [];
    const last = await this.poll<Body>(
      `GET ${resource}/${first.body.id}`,
      ({ state }) => state !== busyState,
    );
    return last.status === 200 ? { ...last, status: first.status } : last;
  }

  /** The same as a step. */
  async finishStep(step: string, request: string, body: unknown): Promise<string> {
    const reply = await this.finish(request, body);
    this.keep(step, request, body, reply);
    return reply.body.id;
  }

  /** Opens a stream of server-sent events. It ends with the console. */
  async stream(route: string): Promise<EventStream> {
    const response = await this.with({ accept: 'text/event-stream' }).fetch(`GET ${route}`);
    if (!response.ok) throw new Error(`GET ${route}: ${response.status} ${await response.text()}`);
    return new EventStream(response.body!);
  }
}

class EventStream {
  readonly #events: (StreamEvent & { id: string | undefined })[] = [];
  /** The id of the last event that `next` returned. */
  lastId = '';

  constructor(body: ReadableStream<BufferSource>) {
    let rest = '';
    const write = (text: string): void => {
      const blocks = (rest + text).split('\n\n');
      rest = blocks.pop()!;
      for (const block of blocks) {
        const field = (name: string) => new RegExp(`^${name}: ?(.*)$`, 'm').exec(block)?.[1];
        const data = field('data');
        if (data !== undefined)
          this.#events.push({ event: field('event') ?? 'message', id: field('id'), data: JSON.parse(data) });
      }
    };
    body
      .pipeThrough(new TextDecoderStream())
      .pipeTo(new WritableStream({ write }))
      // If it breaks early, `next` reports the missing event.
      .catch(() => {});
  }

  /** Skips events until one matches. */
  async next(what: string, matches: (event: StreamEvent) => boolean): Promise<StreamEvent> {
    const index = await until(what, () => {
      const found = this.#events.findIndex(matches);
      return found === -1 ? undefined : found;
    });
    const { event, data, id } = this.#events.splice(0, index + 1).at(-1)!;
    this.lastId = id ?? this.lastId;
    return { event, data };
  }
}
