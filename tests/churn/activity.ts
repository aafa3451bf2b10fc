import { setMaxListeners } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl } from '@/lib/protocol/data';
import { base64, ConsoleApi } from '../support/console-api';
import { createChildren, otherClient } from '../support/other-client';

/** Applications and users that never do the same twice: paths, sessions, streams, jobs and cluster ids are all new. */

const tabs = 4;
const tabMs = 40_000;
const pagesOfTab = [
  'overview',
  '/clusters',
  'changes?by=all',
  'children?path=/queue',
  'sessions',
  'timeline',
  'node?path=/config',
  'jobs',
  'alerts',
  '/console',
  '/audit',
  '/metrics',
  'recorder',
];

export class Activity {
  /** How often each kind of work succeeded and failed. */
  readonly counts: Record<string, number> = {};
  readonly failures = new Map<string, { count: number; last: string }>();
  private readonly ending = new AbortController();
  private readonly work: Promise<void>[] = [];
  private readonly clients: ZooKeeperClient[] = [];
  private readonly api: ConsoleApi;

  constructor(
    url: string,
    /** A client port for each cluster id. */
    private readonly ports: ReadonlyMap<string, number>,
    /** The address of a member that the console does not know at first. */
    private readonly spare: string,
  ) {
    this.api = new ConsoleApi(url);
    setMaxListeners(0, this.ending.signal);
  }

  async begin(): Promise<void> {
    for (const [cluster, port] of this.ports) {
      const client = otherClient(port, 40_000);
      this.clients.push(client);
      for (const path of ['/queue', '/config', '/services', '/edits'])
        await client.create(path, Buffer.from('{}'), openAcl, 'persistent');
      this.repeat('writes', 300, (round) => this.write(client, round));
      this.repeat('sessions', 5_000, (round) => this.visit(port, round));
      this.repeat('edits', 5_000, (round) => this.edit(client, cluster, round));
      this.repeat('jobs', 60_000, (round) => this.runJob(client, cluster, round));
    }
    const clusters = [...this.ports.keys()];
    for (let tab = 0; tab < tabs; tab += 1)
      this.repeat('tabs', 1_000, (round) => this.openTab(clusters[(tab + round) % clusters.length]!));
    this.repeat('clusters', 30_000, (round) => this.addAndRemove(`guest-${round}`));
  }

  private repeat(kind: string, pauseMs: number, step: (round: number) => Promise<void>): void {
    const { signal } = this.ending;
    const loop = async (): Promise<void> => {
      for (let round = 0; !signal.aborted; round += 1) {
        try {
          await step(round);
          this.counts[kind] = (this.counts[kind] ?? 0) + 1;
        } catch (error) {
          this.failures.set(kind, { count: (this.failures.get(kind)?.count ?? 0) + 1, last: String(error) });
        }
        await sleep(pauseMs, undefined, { signal }).catch(() => undefined);
      }
    };
    this.work.push(loop());
  }

  private async write(client: ZooKeeperClient, round: number): Promise<void> {
    await client.create(`/queue/item-${round}`, Buffer.alloc(200, String(round)), openAcl, 'persistent');
    await client.setData('/config', Buffer.from(JSON.stringify({ round })), -1);
    if (round >= 200) await client.delete(`/queue/item-${round - 200}`, -1);
  }

  private async visit(port: number, round: number): Promise<void> {
    const client = otherClient(port, 40_000);
    try {
      await client.create(`/services/node-${round}`, null, openAcl, 'ephemeral');
      await sleep(2_000);
    } finally {
      client.close();
    }
  }

  private async edit(client: ZooKeeperClient, cluster: string, round: number): Promise<void> {
    const path = `/edits/setting-${round}`;
    const base = `/clusters/${cluster}`;
    await this.api.send('POST', `${base}/node`, { path, data: base64('old'), mode: 'persistent', acl: null });
    await this.api.send('PUT', `${base}/data`, { path, data: base64(`new ${round}`), version: 0 });
    await client.delete(path, 1);
  }

  private async runJob(client: ZooKeeperClient, cluster: string, round: number): Promise<void> {
    const name = `batch-${round}`;
    const jobs = `/clusters/${cluster}/jobs`;
    await client.create(`/${name}`, null, openAcl, 'persistent');
    const children = Array.from({ length: 300 }, (_, index) => `n${index}`);
    await createChildren(client, `/${name}`, children, Buffer.alloc(100, 'x'));
    const request = { kind: 'deleteTree', paths: [`/${name}`] };
    const { id } = await this.api.send<{ id: string }>('POST', jobs, request);
    const leaves = async (state: string): Promise<void> => {
      do await sleep(1_000);
      while ((await this.api.get<{ state: string }>(`${jobs}/${id}`)).state === state);
    };
    await leaves('planning');
    await this.api.send('POST', `${jobs}/${id}`, { confirm: name });
    await leaves('running');
  }

  /** Watches a subtree and polls. The tab then disappears without ending its watches. */
  private async openTab(cluster: string): Promise<void> {
    const base = `/clusters/${cluster}`;
    const reader = (await this.api.fetch('GET', `${base}/events`)).body!.getReader();
    try {
      let stream: string | undefined;
      for (let text = ''; stream === undefined; stream = /"stream":"([^"]+)"/.exec(text)?.[1])
        text += Buffer.from((await reader.read()).value!).toString();
      const drain = async (): Promise<void> => {
        while (!(await reader.read()).done);
      };
      void drain().catch(() => undefined);
      await this.api.send('PUT', `${base}/events/${stream}`, {
        watches: [{ path: '/queue', mode: 'subtree' }],
      });
      for (const page of pagesOfTab) {
        await (await this.api.fetch('GET', page.startsWith('/') ? page : `${base}/${page}`)).arrayBuffer();
        await sleep(tabMs / pagesOfTab.length);
      }
    } finally {
      await reader.cancel();
    }
  }

  private async addAndRemove(id: string): Promise<void> {
    const entry = { id, connect: this.spare, adminServer: false, metricsProvider: false };
    await this.api.send('POST', '/settings/clusters', entry);
    try {
      await sleep(30_000);
      await this.api.get(`/clusters/${id}/overview`);
    } finally {
      await this.api.send('DELETE', `/settings/clusters/${id}`);
    }
  }

  async end(): Promise<void> {
    this.ending.abort();
    await Promise.all(this.work);
    for (const client of this.clients) client.close();
  }
}
