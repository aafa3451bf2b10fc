import { expect } from 'vitest';
import * as watches from '@/app/api/clusters/[cluster]/events/[stream]/route';
import * as events from '@/app/api/clusters/[cluster]/events/route';
import type { WatchTarget } from '@/lib/api/live';
import { callRoute } from './console-host';
import { until } from './wait';

interface Message {
  readonly name: string;
  readonly id: string | null;
  // oxlint-disable-next-line typescript/no-explicit-any -- each event has a shape of its own
  readonly data: any;
  readonly at: number;
}

/** The browser's end of the live stream: reads the response and stores every event. */
export class Browser {
  readonly messages: Message[] = [];
  private readonly abort = new AbortController();
  lastEventId: string | null = null;

  constructor(private readonly clusterId: string) {}

  async open(lastEventId: string | null = null): Promise<void> {
    const headers: Record<string, string> = lastEventId === null ? {} : { 'last-event-id': lastEventId };
    const request = new Request('http://127.0.0.1:3000/x', { headers, signal: this.abort.signal });
    const response = await events.GET(request, { params: Promise.resolve({ cluster: this.clusterId }) });
    expect(response.headers.get('content-type')).toContain('text/event-stream');
    void this.read(response);
    await this.first('hello');
  }

  private async read(response: Response): Promise<void> {
    let text = '';
    const decoder = new TextDecoder();
    for await (const chunk of response.body!) {
      text += decoder.decode(chunk as Uint8Array, { stream: true });
      const parts = text.split('\n\n');
      text = parts.pop()!;
      for (const part of parts) this.take(part);
    }
  }

  private take(part: string): void {
    const field = (name: string) => new RegExp(`^${name}: (.*)$`, 'm').exec(part)?.[1] ?? null;
    const name = field('event');
    const id = field('id');
    if (id !== null) this.lastEventId = id;
    if (name !== null) this.messages.push({ name, id, data: JSON.parse(field('data')!), at: Date.now() });
  }

  first(name: string, matches: (data: Message['data']) => boolean = () => true): Promise<Message> {
    return until(
      `an event ${name}`,
      () => this.messages.find((message) => message.name === name && matches(message.data)),
      undefined,
      5,
    );
  }

  znodes(): string[] {
    return this.messages
      .filter((message) => message.name === 'znode')
      .map((message) => `${message.data.kind} ${message.data.path}`);
  }

  async watch(targets: readonly WatchTarget[]) {
    const { data } = await this.first('hello');
    return callRoute(watches.PUT, 'PUT', this.clusterId, {
      params: { stream: data.stream },
      body: { watches: targets },
    });
  }

  close(): void {
    this.abort.abort();
  }
}
