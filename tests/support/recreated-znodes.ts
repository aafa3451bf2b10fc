import * as fc from 'fast-check';
import { afterAll, beforeAll, expect } from 'vitest';
import { isApiError } from '@/lib/api/errors';
import type { JobView } from '@/lib/api/jobs';
import type { NodeResponse } from '@/lib/api/znodes';
import type { ZooKeeperClient } from '@/lib/client/client';
import { aclView } from '@/lib/protocol/acl';
import { openAcl, type Acl } from '@/lib/protocol/data';
import { ops } from '@/lib/protocol/ops';
import { formatZxid } from '@/lib/protocol/zxid';
import { connectTo } from './connect';
import { cluster, startServices, type ServicesHost } from './console-host';
import { startGate } from './gate';
import { asUser, rulesWith } from './people';
import { sendTo } from './terminal';
import { until } from './wait';

/** A console behind a gate that can hold its writes, and another client that recreates znodes meanwhile. */

interface Server {
  readonly port: number;
  stop(): Promise<unknown>;
}

export const ann = sendTo('c', asUser('ann'));
export const base64 = (text: string): string => Buffer.from(text).toString('base64');
export const put = (resource: string, body: object) =>
  ann<{ change: number | null }>(resource, { method: 'PUT', body });
export const undo = (id: number | null) => ann(`changes/${id}/undo`, { method: 'POST' });
export const read = (path: string, more = {}) => ann<NodeResponse>('node', { query: { path, ...more } });

/** An open ACL that is identified by its number. */
export const aclNumber = (number: number): Acl[] => [
  ...openAcl,
  { scheme: 'digest', id: `user${number}:hash`, perms: 1 },
];

export const codeOf = (answer: Promise<unknown>): Promise<string> =>
  answer.then(
    () => 'OK',
    (error: unknown) => (isApiError(error) ? error.code : String(error)),
  );

export const settled = (id: string): Promise<JobView> =>
  until('the job rests', async () => {
    const view = await ann<JobView>(`jobs/${id}`);
    return ['planning', 'running'].includes(view.state) ? undefined : view;
  });

export const plan = async (body: object) =>
  settled((await ann<JobView>('jobs', { method: 'POST', body })).id);

export async function run({ id }: JobView, body: object): Promise<JobView> {
  await ann(`jobs/${id}`, { method: 'POST', body, reason: 'because' });
  return settled(id);
}

/** The wire form of an int below 128. */
const int = (value: number): string => `\0\0\0${String.fromCharCode(value)}`;

export function recreationScene(start: () => Promise<Server>) {
  let server: Server;
  let gate: Awaited<ReturnType<typeof startGate>>;
  let host: ServicesHost;
  let client: ZooKeeperClient;
  beforeAll(async () => {
    server = await start();
    gate = await startGate(server.port);
    const access = rulesWith(
      [
        { name: 'team', who: ['user:ann', 'user:bob'], can: ['all'] },
        { name: 'editors', who: ['user:eve'], can: ['edit'] },
      ],
      { approval: [{ paths: ['/live/**'] }], masked: [{ paths: ['/secret/**'] }] },
    );
    host = startServices([{ ...cluster('c', [gate.port]), production: true }], undefined, access);
    client = connectTo(server.port);
    for (const path of ['/live', '/secret']) await client.create(path, null, openAcl, 'persistent');
  });
  afterAll(async () => {
    client?.close();
    await host?.stop();
    gate?.stop();
    await server?.stop();
  });
  return {
    client: () => client,
    /** Creates the znode, after deleting the existing one. Returns its czxid. */
    async recreate(path: string, value: string, acl: readonly Acl[] = openAcl): Promise<string> {
      await client.tryMulti([{ op: 'delete', path, version: -1 }]);
      return formatZxid((await client.create(path, Buffer.from(value), acl, 'persistent')).value.stat!.czxid);
    },
    async stateOf(path: string) {
      const [data, acl] = await Promise.all([client.getData(path), client.getACL(path)]);
      return { value: data.value.data?.toString(), acl: acl.value.acl };
    },
    /** Runs `meanwhile` while the gate holds the operation that `request` causes. A multi must begin with setData. */
    async holding<T>(
      op: 'sync' | 'getData' | 'setData' | 'setACL' | 'delete' | 'multi',
      path: string,
      request: () => Promise<T>,
      meanwhile: () => Promise<unknown>,
    ): Promise<T> {
      const body = op === 'multi' ? int(ops.setData.code) : int(path.length) + path;
      const { reached, release } = gate.holdAt(int(ops[op].code) + body);
      const [answer] = await Promise.all([request(), reached.then(meanwhile).finally(release)]);
      return answer;
    },
  };
}

type Scene = ReturnType<typeof recreationScene>;
type Part = 'data' | 'acl';

/** Each value and ACL is a unique number. `birth` is the number that the znode was created with. */
interface ModelZnode {
  readonly birth: number;
  readonly data: { readonly content: number; readonly version: number };
  readonly acl: ModelZnode['data'];
}

const modelPath = '/model';

class Model {
  private count = 0;
  private now!: ModelZnode;
  private opened!: { readonly znode: ModelZnode; readonly czxid: string };
  private saved: { id: number | null; part: Part; before: number; left: ModelZnode } | null = null;
  readonly outcomes = new Set<string>();

  constructor(private readonly scene: Scene) {}

  async recreate(): Promise<void> {
    const content = ++this.count;
    await this.scene.recreate(modelPath, String(content), aclNumber(content));
    this.now = { birth: content, data: { content, version: 0 }, acl: { content, version: 0 } };
  }

  async open(): Promise<void> {
    this.opened = { znode: this.now, czxid: (await read(modelPath)).stat.czxid };
  }

  async writeOutside(part: Part): Promise<void> {
    const client = this.scene.client();
    const content = ++this.count;
    if (part === 'acl') await client.setACL(modelPath, aclNumber(content), -1);
    else await client.setData(modelPath, Buffer.from(String(content)), -1);
    this.apply(part, content);
  }

  async save(part: Part): Promise<void> {
    const content = ++this.count;
    const answer = this.send(part, content);
    const isCurrent = this.isCurrent(this.opened.znode, part);
    await this.expectCode('save', answer, isCurrent ? 'OK' : 'VERSION_CONFLICT');
    if (!isCurrent) return;
    const before = this.now[part].content;
    this.apply(part, content);
    this.saved = { id: (await answer).change, part, before, left: this.now };
  }

  async race(part: Part): Promise<void> {
    await this.open();
    const content = ++this.count;
    const isApplied = this.now[part].version === 0;
    const op = part === 'acl' ? 'setACL' : 'setData';
    const answer = this.scene.holding(
      op,
      modelPath,
      () => this.send(part, content),
      () => this.recreate(),
    );
    await this.expectCode('race', answer, isApplied ? 'RECREATED_DURING_WRITE' : 'VERSION_CONFLICT');
    if (isApplied) this.apply(part, content);
  }

  async undo(): Promise<void> {
    if (this.saved === null) return;
    const { id, part, before, left } = this.saved;
    const isCurrent = this.isCurrent(left, part);
    await this.expectCode('undo', undo(id), isCurrent ? 'OK' : 'CANNOT_UNDO');
    if (isCurrent) this.apply(part, before);
  }

  async check(): Promise<void> {
    const { data, acl } = this.now;
    expect(await this.scene.stateOf(modelPath)).toEqual({
      value: String(data.content),
      acl: aclNumber(acl.content),
    });
  }

  private isCurrent(seen: ModelZnode, part: Part): boolean {
    return seen.birth === this.now.birth && seen[part].version === this.now[part].version;
  }

  private apply(part: Part, content: number): void {
    this.now = { ...this.now, [part]: { content, version: this.now[part].version + 1 } };
  }

  private send(part: Part, content: number) {
    const { znode, czxid } = this.opened;
    const { version } = znode[part];
    const fields =
      part === 'acl'
        ? { acl: aclView(aclNumber(content)), aversion: version }
        : { data: base64(String(content)), version };
    return put(part, { path: modelPath, czxid, ...fields });
  }

  private async expectCode(step: string, answer: Promise<unknown>, code: string): Promise<void> {
    expect(await codeOf(answer), step).toBe(code);
    this.outcomes.add(`${step} ${code}`);
  }
}

/**
 * Compares every response and the znode with a model, over seeded sequences of saves, undos, outside writes and
 * recreations.
 */
export async function checkAgainstModel(scene: Scene): Promise<void> {
  const model = new Model(scene);
  const action = fc.constantFrom(
    'open',
    'open',
    'save',
    'save',
    'race',
    'undo',
    'undo',
    'recreate',
    'writeOutside',
  );
  const steps = fc.array(fc.tuple(action, fc.constantFrom('data', 'acl')), { maxLength: 30, size: 'max' });
  const property = fc.property(steps, async (chosen) => {
    await model.recreate();
    await model.open();
    for (const [step, part] of chosen) {
      await model[step](part);
      await model.check();
    }
  });
  await fc.assert(property, { numRuns: 25 });
  expect(model.outcomes.size, 'saves, races and undos had both of their outcomes').toBe(6);
}
