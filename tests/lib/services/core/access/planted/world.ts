import { inspect } from 'node:util';
import { expect, onTestFinished } from 'vitest';
import type { ZooKeeperClient } from '@/lib/client/client';
import { consoleHost, installHost } from '@/lib/config/host';
import { setConfiguredSettings } from '@/lib/config/live-settings';
import { accounts } from '@/lib/services/core/access/accounts';
import { loginCookie } from '@/lib/services/core/access/identify';
import type { Random } from '../../../../../sim/random';
import { connectTo } from '../../../../../support/connect';
import { cluster, startServices } from '../../../../../support/console-host';
import { startInProcess } from '../../../../../support/in-process';
import { kafkaOf } from '../../../../../support/lens-trees/kafka';
import { rulesWith } from '../../../../../support/people';
import { plant } from '../../../../../support/plant';
import { askRoute, routes, type Answered, type Asked } from '../../../../../support/routes';
import { removeDir, tempDir } from '../../../../../support/temp';
import { until } from '../../../../../support/wait';
import { fullId } from '../markers/caller';
import { wordsIn } from '../markers/decode';
import { startReceivers, type Receivers } from './receivers';

/**
 * A console with marked secrets, and a model of who may see them. A marker is hidden while a mask covers every znode that
 * has ever had it. Markers in values that only their names call secret may be read, but must not leave the console.
 */

export const clusters = ['main', 'other'] as const;
export type ClusterId = (typeof clusters)[number];
export const vaults = ['/app/v0', '/app/v1', '/app/v2', '/app/v3'];
export const leaves = ['a', 'b'];
export const credential = '/app/kafka/config/users/billing';
export const valueStart = 'value-';
export const password = 'a long password';

/** Each wraps a secret as an application would. */
export const namedSecrets: Readonly<Record<string, (secret: string) => string>> = {
  '/app/cfg/db.password': (secret) => secret,
  '/app/cfg/json': (secret) => `{"pool":20,"db":{"password":"${secret}"}}`,
  '/app/cfg/yaml': (secret) => `redis:\n  url: redis://:${secret}@cache:6379/0\n`,
  '/app/cfg/properties': (secret) => `url=jdbc:mysql://db/shop?user=shop&password=${secret}\n`,
  '/app/cfg/broken': (secret) => `{"pool": 20,\n"apiKey": "${secret}",\n`,
};

export type UserName = 'op' | 'ed' | 'vi';
export interface User {
  groups: string[];
  /** Counts the accounts that have had this name. */
  account: number;
}

const editing = ['edit', 'delete', 'acl', 'jobs'];
const reading = ['read', 'clients', 'backups', 'audit', 'approve'];

export class World {
  readonly users: Record<UserName, User> = {
    op: { groups: ['admins'], account: 0 },
    ed: { groups: ['editors'], account: 0 },
    vi: { groups: ['viewers'], account: 0 },
  };
  editorsMayEdit = true;
  /** Masked subtrees, as `cluster:path`. */
  readonly masks = new Set(['main:/app/v0', 'other:/app/v1']);
  /** The ids of stored things, by the segment of their route. */
  readonly ids: Record<string, { cluster: ClusterId; id: string; name?: string }[]> = {};
  /** What happened so far, for a failure's message. */
  readonly story: string[] = [];
  /** What the run has really exercised. */
  readonly covered = new Set<string>();
  readonly leaks: string[] = [];
  private readonly places = new Map<string, Set<string>>();
  private readonly named: string[] = [];
  private readonly logged: string[] = [];
  private readonly cookies = new Map<UserName, string>();

  private constructor(
    readonly random: Random,
    readonly clients: Readonly<Record<ClusterId, ZooKeeperClient>>,
    readonly receivers: Receivers,
  ) {}

  static async start(random: Random): Promise<World> {
    const dirs = await Promise.all(clusters.map((id) => tempDir(`planted-${id}`)));
    const servers = await Promise.all(dirs.map((dir) => startInProcess(dir, { forceSync: 'no' })));
    const [main, other] = servers.map(({ port }) => connectTo(port)) as [ZooKeeperClient, ZooKeeperClient];
    const world = new World(random, { main, other }, await startReceivers());
    const host = startServices(
      clusters.map((id, at) => cluster(id, [servers[at]!.port], { sessionTimeoutMs: 40_000 })),
      undefined,
      rulesWith([], {}),
    );
    onTestFinished(async () => {
      for (const client of [main, other]) client.close();
      await host.stop();
      for (const server of servers) await server.close();
      for (const dir of dirs) await removeDir(dir);
    });
    const note = (...line: unknown[]): void => void world.logged.push(inspect(line, { depth: 9 }));
    installHost({ ...consoleHost(), log: { info: note, warn: note, error: note } });
    await world.reload();
    for (const [name, { groups }] of Object.entries(world.users))
      await accounts().users.add(name, password, groups);
    for (const id of clusters) await world.plantTree(id);
    return world;
  }

  private plantTree(id: ClusterId): Promise<void> {
    const marked = [credential, ...vaults.flatMap((vault) => leaves.map((leaf) => `${vault}/${leaf}`))];
    return plant(this.clients[id], {
      ...Object.fromEntries(
        Object.entries(kafkaOf([1], [])).map(([path, node]) => [`/app/kafka${path}`, node]),
      ),
      ...Object.fromEntries(marked.map((path) => [path, this.markedValue(id, path)])),
      ...Object.fromEntries(Object.keys(namedSecrets).map((path) => [path, this.namedValue(path)])),
      '/app/beat': '',
    });
  }

  markedValue(id: ClusterId, path: string): string {
    const marker = `xmarked${this.places.size}q`;
    this.places.set(marker, new Set([`${id}:${path}`]));
    return `${valueStart}${marker}`;
  }

  namedValue(path: string): string {
    this.named.push(`xnamed${this.named.length}q`);
    return namedSecrets[path]!(this.named.at(-1)!);
  }

  async reload(): Promise<void> {
    const roles = [
      { name: 'admins', who: ['group:admins'], can: ['all'] },
      {
        name: 'editors',
        who: ['group:editors'],
        can: this.editorsMayEdit ? [...reading, ...editing] : reading,
      },
      { name: 'viewers', who: ['group:viewers'], can: reading },
      { name: 'revealers', who: ['group:revealers'], can: ['reveal'] },
    ];
    const masked = [...this.masks]
      .map((mask) => mask.split(':'))
      .map(([id, path]) => ({ clusters: [id], paths: [`${path}/**`] }));
    const access = rulesWith(roles, { masked, approval: [{ clusters: ['main'], paths: ['/app/v3/**'] }] });
    await setConfiguredSettings({
      ...consoleHost().settings,
      access,
      alerts: this.receivers.targets,
      mcp: true,
    });
  }

  mayReveal = (name: UserName): boolean => name === 'op' || this.users[name].groups.includes('revealers');
  mayEdit = (name: UserName): boolean =>
    name === 'op' || (this.editorsMayEdit && this.users[name].groups.includes('editors'));

  private isMasked(place: string): boolean {
    // A copy of a whole Kafka tree has Kafka's mask too.
    const isCredential = place.endsWith('/config/users/billing') && /:\/app\/kafka\w*\/config/.test(place);
    return isCredential || this.masks.values().some((mask) => `${place}/`.startsWith(`${mask}/`));
  }

  hiddenMarkers(): string[] {
    return [...this.places].flatMap(([marker, places]) =>
      places.values().every((one) => this.isMasked(one)) ? marker : [],
    );
  }

  /** Notes where the markers are now, and returns all znodes with their versions. */
  async scan(): Promise<string[]> {
    const visit = async (id: ClusterId, path: string): Promise<string[]> => {
      const { data, stat } = (await this.clients[id].getData(path)).value;
      for (const marker of data?.toString().match(/xmarked\d+q/g) ?? [])
        this.places.get(marker)!.add(`${id}:${path}`);
      const { children } = (await this.clients[id].getChildren(path)).value;
      const below = await Promise.all(children.sort().map((name) => visit(id, `${path}/${name}`)));
      return [`${id}:${path} ${stat.mzxid} ${stat.aversion}`, ...below.flat()];
    };
    return (await Promise.all(clusters.map((id) => visit(id, '/app')))).flat();
  }

  search(bytes: Buffer | string, markers: readonly string[], where: string): void {
    for (const marker of wordsIn(Buffer.from(bytes), markers))
      this.leaks.push(
        `${where} has ${marker} of ${[...(this.places.get(marker) ?? ['a named secret'])].join(' ')}`,
      );
  }

  /** No message has a secret, and no line of the log has any marker. */
  searchMessagesAndLog(): void {
    for (const { type, text } of this.receivers.received.splice(0)) {
      this.covered.add(`message ${type}`);
      if (text.includes('db.password')) this.covered.add('a message names a changed password');
      this.search(text, [...this.hiddenMarkers(), ...this.named], `a message to ${type}`);
    }
    this.search(this.logged.splice(0).join('\n'), [...this.places.keys(), ...this.named], 'the log');
  }

  logOut(name: UserName): void {
    this.cookies.delete(name);
  }

  headersOf(name: UserName): Record<string, string> {
    const login = {
      name,
      groups: this.users[name].groups,
      way: 'password',
      facts: {},
      address: null,
    } as const;
    const id = this.cookies.get(name) ?? accounts().logins.begin(login);
    this.cookies.set(name, id);
    return { cookie: `${loginCookie()}=${id}` };
  }

  /** Sends a request, and searches its reply for what it must not have. */
  async ask(name: UserName, id: string, asked: Asked = {}): Promise<Answered> {
    const route = routes.find((one) => one.id === fullId(id))!;
    const params = { cluster: 'main', ...asked.params };
    const answer = await askRoute(route, {
      ...asked,
      params,
      headers: { ...this.headersOf(name), ...asked.headers },
    });
    const isMcp = id === 'POST mcp';
    const markers = [
      ...(isMcp || !this.mayReveal(name) ? this.hiddenMarkers() : []),
      ...(isMcp || id === 'GET audit' ? this.named : []),
    ];
    const request = `${id} ${Object.values(params).join(' ')} ${asked.query ?? ''} ${JSON.stringify(asked.body) ?? ''}`;
    this.search(answer.bytes, markers, `${name}'s ${request}`);
    if (!this.mayReveal(name)) this.covered.add(`asked ${route.id}`);
    if (!this.mayReveal(name) && wordsIn(answer.bytes, ['xmarked']).length > 0)
      this.covered.add(`shows ${route.id}`);
    expect(answer.code, `${request}: ${answer.text}`).not.toBe('INTERNAL');
    return answer;
  }

  /** Returns the parsed reply, or null if the request is refused. */
  async json(name: UserName, id: string, asked: Asked = {}) {
    const answer = await this.ask(name, id, asked);
    return answer.status === 200 ? JSON.parse(answer.text) : null;
  }

  /** Starts background work, and returns its last state. */
  async start(name: UserName, cluster: ClusterId, kind: string, body: unknown) {
    const started = await this.json(name, `POST ./${kind}`, { params: { cluster }, body });
    if (started === null) return null;
    (this.ids[kind] ??= []).push({ cluster, id: started.id });
    return this.ended(name, cluster, kind, started.id);
  }

  ended(name: UserName, cluster: ClusterId, kind: string, id: string) {
    const look = async () => {
      const view = await this.json(name, `GET ./${kind}/[id]`, { params: { cluster, id } });
      return view?.state === 'running' || view?.state === 'planning' ? undefined : view;
    };
    return until(`${kind} ${id} ends`, look, undefined, 2);
  }
}
