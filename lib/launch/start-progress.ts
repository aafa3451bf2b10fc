import type { IncomingMessage, ServerResponse } from 'node:http';
import { refuse } from './refuse';
import { elapsedText, startPage, type StartState, type StartStep } from './start-page';

/** Handles all requests until the console is ready: pages show the progress, and the API returns 503. */

const eventsPath = '/api/start-progress';
const retryAfterSeconds = 2;

/** A request that passed the host check. `url` does not include the base path. */
export interface Admitted {
  readonly url: string;
  readonly prefix: string;
  readonly nonce: string;
}

export class StartProgress {
  private current = 0;
  private readonly beganAt = performance.now();
  private readonly streams = new Set<ServerResponse>();
  private readonly timer = setInterval(() => this.report(), 1_000).unref();

  constructor(private readonly steps: readonly StartStep[]) {}

  /** The steps before this one are done. */
  begin(step: StartStep): void {
    this.current = this.steps.indexOf(step);
    this.report();
  }

  /** After `ready`, open pages load the console. */
  end(outcome: 'ready' | 'failed' | 'stopped'): void {
    clearInterval(this.timer);
    for (const stream of this.streams) stream.end(`event: ${outcome}\ndata: {}\n\n`);
    this.streams.clear();
  }

  answer(request: IncomingMessage, response: ServerResponse, { url, prefix, nonce }: Admitted): void {
    const isRead = request.method === 'GET' || request.method === 'HEAD';
    if (request.method === 'GET' && url === eventsPath) return this.stream(response);
    response.setHeader('retry-after', retryAfterSeconds);
    if (!isRead || /^\/api(\/|\?|$)/.test(url))
      return refuse(response, 'STARTING', 'The console is starting. Try again in a few seconds.');
    // Not 200, so that scripts and load balancers do not mistake this page for the console.
    response.writeHead(503, { 'content-type': 'text/html; charset=utf-8', 'cache-control': 'no-store' });
    response.end(
      startPage(this.state(), { headers: request.headers, nonce, eventsUrl: prefix + eventsPath }),
    );
  }

  private state(): StartState {
    return { steps: this.steps, current: this.current, elapsedMs: performance.now() - this.beganAt };
  }

  private stream(response: ServerResponse): void {
    response.writeHead(200, {
      'content-type': 'text/event-stream',
      'cache-control': 'no-store, no-transform',
      'x-accel-buffering': 'no',
    });
    response.write('retry: 1000\n\n');
    this.streams.add(response);
    response.once('close', () => this.streams.delete(response));
    this.report([response]);
  }

  private report(streams: Iterable<ServerResponse> = this.streams): void {
    const { current, elapsedMs } = this.state();
    const data = JSON.stringify({ current, elapsed: elapsedText(elapsedMs) });
    for (const stream of streams) stream.write(`event: progress\ndata: ${data}\n\n`);
  }
}
