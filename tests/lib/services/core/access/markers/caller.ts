import { expect } from 'vitest';
import { askRoute, routes, type Answered, type Asked } from '../../../../../support/routes';
import { until } from '../../../../../support/wait';
import { wordsIn } from './decode';

/** Routes and tools that have succeeded for at least one user. */
export const answered = new Set<string>();

/** The last error response of each route. */
export const refusals = new Map<string, string>();

export const fullId = (id: string): string => id.replace(' ./', ' clusters/[cluster]/');

/** Sends requests as one user and searches every response for the markers. */
export class Caller {
  /** Maps each marker to the requests whose responses contained it. */
  readonly seen = new Map<string, Set<string>>();
  /** The IDs of the work that this user started, by the first segment of its route. */
  readonly ids: Record<string, string[]> = {};

  constructor(
    readonly headers: Readonly<Record<string, string>>,
    private readonly markers: readonly string[],
  ) {}

  /** `./` is short for a cluster's route prefix. `echo` is text from the request that an error response may repeat. */
  async ask(id: string, asked: Asked = {}, label = id, echo = ''): Promise<Answered> {
    const route = routes.find((one) => one.id === fullId(id))!;
    const answer = await askRoute(route, {
      ...asked,
      headers: { ...this.headers, ...asked.headers },
      params: { cluster: 'main', ...asked.params },
    });
    if (answer.status === 200) answered.add(route.id);
    else refusals.set(route.id, `${answer.status} ${answer.text.slice(0, 150)}`);
    const isEchoed = echo !== '' && answer.status !== 200;
    this.search(isEchoed ? Buffer.from(answer.text.replaceAll(echo, '')) : answer.bytes, label);
    return answer;
  }

  search(bytes: Buffer, label: string): void {
    for (const word of wordsIn(bytes, this.markers))
      this.seen.set(word, (this.seen.get(word) ?? new Set<string>()).add(label));
  }

  /** Sends a request that must succeed, and returns its parsed body. */
  async json(id: string, body: unknown = null, params: Asked['params'] = {}, query = '') {
    const answer = await this.ask(id, { body, params, query });
    expect(answer.status, `${id}: ${answer.text.slice(0, 300)}`).toBe(200);
    return JSON.parse(answer.text);
  }

  /** Starts background work, records its ID, and returns its final state. */
  async start(kind: string, body: unknown) {
    const { id } = await this.json(`POST ./${kind}`, body);
    (this.ids[kind] ??= []).push(id);
    return this.ended(kind, id);
  }

  ended(kind: string, id: string) {
    const look = async () => {
      const view = JSON.parse((await this.ask(`GET ./${kind}/[id]`, { params: { id } })).text);
      return view.state === 'running' || view.state === 'planning' ? undefined : view;
    };
    return until(`${kind} ${id} ends`, look, undefined, 5);
  }

  async mcp(method: string, params: object, label = method) {
    const headers = { accept: 'application/json, text/event-stream' };
    const answer = await this.ask(
      'POST mcp',
      { headers, body: { jsonrpc: '2.0', id: 1, method, params } },
      label,
    );
    return JSON.parse(answer.text).result;
  }
}
