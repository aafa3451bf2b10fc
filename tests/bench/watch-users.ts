import type { SavedWatchesResponse, WatchedChangesResponse } from '@/lib/api/saved-watches';
import type { DifferencesResponse } from '@/lib/api/watch-differences';
import { until } from '../support/wait';

export const userHeader = 'x-forwarded-user';

/** A logged-in user who sends the requests of an open Watches page, without the cost of a browser. */
export class WatchingUser {
  /** The new values that its rows have shown. */
  readonly values = new Set<string>();
  private readonly closing = new AbortController();
  private position = 0;
  private isBehind = false;
  private isReading = false;
  private failure: Error | null = null;

  /** `api` is the address of the cluster's routes. */
  constructor(
    private readonly api: string,
    private readonly name: string,
  ) {}

  private async request(method: string, route: string, body?: unknown): Promise<Response> {
    const headers = {
      [userHeader]: this.name,
      origin: new URL(this.api).origin,
      'content-type': 'application/json',
    };
    const { signal } = this.closing;
    const reply = await fetch(`${this.api}/${route}`, {
      method,
      headers,
      signal,
      body: JSON.stringify(body),
    });
    if (!reply.ok) throw new Error(`${method} ${route}: ${reply.status} ${await reply.text()}`);
    return reply;
  }

  private async json<Body = SavedWatchesResponse>(
    method: string,
    route: string,
    body?: unknown,
  ): Promise<Body> {
    return (await (await this.request(method, route, body)).json()) as Body;
  }

  async watch(path: string): Promise<void> {
    await until(`${this.name} watches ${path}`, async () => {
      const { watches, position } = await this.json('PUT', 'saved-watches', { watches: [{ path }] });
      this.position = position;
      return watches.every(({ state }) => state === 'active') || undefined;
    });
  }

  list(): Promise<SavedWatchesResponse> {
    return this.json('GET', 'saved-watches');
  }

  differences(path: string, after: number): Promise<DifferencesResponse> {
    const route = `saved-watches/differences?after=${after}&watch=${encodeURIComponent(path)}`;
    return until('the comparison is complete', async () => {
      const body = await this.json<DifferencesResponse>('GET', route);
      return body.isComplete ? body : undefined;
    });
  }

  async openPage(): Promise<void> {
    const { body } = await this.request('GET', 'events');
    const write = (text: string): void => {
      if (!text.includes('event: watched')) return;
      this.isBehind = true;
      if (!this.isReading) this.read().catch((error: unknown) => this.fail(error));
    };
    body!
      .pipeThrough(new TextDecoderStream())
      .pipeTo(new WritableStream({ write }))
      .catch((error: unknown) => this.fail(error));
  }

  private fail(error: unknown): void {
    if (!this.closing.signal.aborted) this.failure ??= error as Error;
  }

  private async read(): Promise<void> {
    this.isReading = true;
    while (this.isBehind) {
      this.isBehind = false;
      const [, { changes, position }] = await Promise.all([
        this.json('GET', 'saved-watches'),
        this.json<WatchedChangesResponse>('GET', `saved-watches/changes?limit=100&after=${this.position}`),
      ]);
      this.position = position;
      for (const { preview } of changes) this.values.add(preview?.after ?? '');
      if (changes.length > 0) await this.json('PUT', 'saved-watches/seen', { upTo: position });
    }
    this.isReading = false;
  }

  /** Throws if one of its requests has failed, because the figures would then be too good. */
  close(): void {
    this.closing.abort();
    if (this.failure !== null) throw this.failure;
  }
}
