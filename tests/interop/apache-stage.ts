import fs from 'node:fs';
import path from 'node:path';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl } from '@/lib/protocol/data';
import { KeeperError } from '@/lib/protocol/errors';
import type { MemberReport } from '@/server/tools/recover/inspect-report';
import { filesOf, inspectPlaces, type Place, type Stage } from '../sim/advice/stage';
import type { Write, ZnodeReader } from '../sim/advice/writes';
import { startChild, type Child } from '../support/child';
import { connectTo } from '../support/connect';
import { fourLetter } from '../support/four-letter';
import { apacheCommand, root, zooCfg } from '../support/member';
import { until } from '../support/wait';

/** Three of Apache's members, for the accidents of tests/sim/advice. */

/**
 * Not 3.8.0: its follower can acknowledge the writes that it lacked before it acknowledges the new leader (ZOOKEEPER-4685).
 * If the leader needs that follower for its quorum, as it often does here, the election fails, and so may the next ones.
 */
const release = 'apache 3.8';
const outputCharsMax = 6_000;

function send(client: ZooKeeperClient, { op, path: at }: Write): Promise<unknown> {
  const data = Buffer.from('value');
  if (op === 'setData') return client.setData(at, data, -1);
  if (op === 'setACL') return client.setACL(at, openAcl, -1);
  return op === 'deleteChild' ? client.delete(at, -1) : client.create(at, data, openAcl, 'persistent');
}

export class ApacheStage implements Stage {
  readonly places: readonly Place[];
  private readonly children = new Map<number, Child>();

  /** `ports` has three for each member. */
  constructor(
    readonly home: string,
    private readonly ports: readonly number[],
    snapCount = 30,
  ) {
    const ids = [1, 2, 3];
    const servers = ids.map((id) => [`server.${id}`, `127.0.0.1:${ports[id * 3 - 2]}:${ports[id * 3 - 1]}`]);
    this.places = ids.map((id) => {
      const top = path.join(home, `zk${id}`);
      const place = { id, config: `${top}/zoo.cfg`, dataDir: `${top}/data`, logDir: `${top}/logs` };
      fs.mkdirSync(place.dataDir, { recursive: true });
      fs.writeFileSync(`${place.dataDir}/myid`, `${id}\n`);
      const lines = {
        tickTime: 2_000,
        initLimit: 30,
        syncLimit: 15,
        snapCount,
        preAllocSize: 64,
        forceSync: 'no',
        dataDir: place.dataDir,
        dataLogDir: place.logDir,
        'admin.enableServer': false,
        clientPort: this.portOf(id),
        clientPortAddress: '127.0.0.1',
        ...Object.fromEntries(servers),
      };
      fs.writeFileSync(place.config, zooCfg(lines));
      return place;
    });
  }

  private portOf(id: number): number {
    return this.ports[id * 3 - 3]!;
  }

  get running(): number[] {
    return [...this.children.keys()];
  }

  private modes(): Promise<(string | undefined)[]> {
    const modeOf = async (id: number) =>
      /Mode: (\w+)/.exec(await fourLetter(this.portOf(id), 'srvr', 2_000))?.[1];
    return Promise.all(this.running.map(modeOf));
  }

  private async withClient<Result>(
    id: number,
    use: (client: ZooKeeperClient) => Promise<Result>,
  ): Promise<Result> {
    const client = connectTo(this.portOf(id));
    try {
      await client.sync('/');
      return await use(client);
    } finally {
      client.close();
    }
  }

  isRunning(id: number): boolean {
    return this.children.has(id);
  }

  async start(ids: readonly number[]): Promise<void> {
    for (const id of ids) {
      const [program, ...words] = apacheCommand(this.places[id - 1]!.config, { release, printsLog: true });
      this.children.set(id, startChild(program, words));
    }
  }

  async stop(ids: readonly number[]): Promise<void> {
    await Promise.all(ids.map((id) => this.children.get(id)!.kill()));
    for (const id of ids) this.children.delete(id);
  }

  async waitUntilServing(): Promise<void> {
    await this.leader();
  }

  /** A follower still reports its mode for a moment after its leader has gone. */
  async leader(): Promise<number> {
    const what = `members ${this.running.join()} serve`;
    const hasExited = (id: number): boolean => !this.children.get(id)!.running();
    const find = async (): Promise<number | null | undefined> => {
      if (this.running.some(hasExited)) return null;
      const modes = await this.modes();
      return modes.includes(undefined) ? undefined : this.running[modes.indexOf('leader')];
    };
    const leader = await until(what, find, 120_000).catch((error: Error) => {
      throw new Error(`${error.message}\n${this.lastOutput(this.running)}`, { cause: error });
    });
    if (leader !== null) return leader;
    throw new Error(`${what}: a member has exited\n${this.lastOutput(this.running.filter(hasExited))}`);
  }

  private lastOutput(ids: readonly number[]): string {
    return ids
      .map((id) => `member ${id}:\n${this.children.get(id)!.output().slice(-outputCharsMax)}`)
      .join('\n');
  }

  async write(writes: readonly Write[]): Promise<Write[]> {
    return this.withClient(await this.leader(), async (client) => {
      const done: Write[] = [];
      for (const write of writes)
        try {
          await send(client, write);
          done.push(write);
        } catch (error) {
          if (!(error instanceof KeeperError)) throw error;
        }
      return done;
    });
  }

  async crashDuring(write: Write): Promise<void> {
    const leader = await this.leader();
    const logs = (): Buffer =>
      Buffer.concat(filesOf(this.places[leader - 1]!, /^log\./).map((file) => fs.readFileSync(file)));
    await this.withClient(leader, async (client) => {
      const before = logs();
      for (const [id, { pid }] of this.children) if (id !== leader) process.kill(pid, 'SIGSTOP');
      send(client, write).catch(() => {});
      await until('the leader logs the write', async () => !logs().equals(before) || undefined);
      await this.stop(this.running);
    });
  }

  inspect(ids: readonly number[], viaConfig: boolean): Promise<MemberReport[]> {
    return inspectPlaces(
      ids.map((id) => this.places[id - 1]!),
      viaConfig,
    );
  }

  async verify(options: readonly string[]): Promise<boolean> {
    const members = this.running.map((id) => `127.0.0.1:${this.portOf(id)}`).join();
    const child = startChild(path.join(root, 'server/bin/zkData'), [
      'recover',
      'verify',
      members,
      ...options,
    ]);
    const code = await child.exited;
    if (code !== 0 && code !== 1) throw new Error(child.output());
    return code === 0;
  }

  read<Result>(id: number, use: (reader: ZnodeReader) => Promise<Result>): Promise<Result> {
    return this.withClient(id, (client) => use(async (at) => (await client.exists(at)).value));
  }
}
