import fs from 'node:fs';
import path from 'node:path';
import { onTestFinished } from 'vitest';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl } from '@/lib/protocol/data';
import { runToEnd } from '../../support/child';
import { connectTo } from '../../support/connect';
import { consoleEnv } from '../../support/console-env';
import { root, startMember, zooCfg, type Member } from '../../support/member';
import { freePort } from '../../support/ports';
import { removeDir, tempDir } from '../../support/temp';

/** What a row of the table is made of. Each run gets a new scene. */

export interface Staged {
  /** A script in server/bin, and its arguments. */
  readonly words: readonly string[];
  readonly input?: string | Buffer;
  /** Whether the work is there, and whole. */
  readonly isDone?: (output: Buffer) => unknown;
  /** Files in the scene's folder that may exist only if the work is done. */
  readonly results?: readonly string[];
  /** For a service, which runs until it is stopped. */
  readonly serves?: () => Promise<boolean>;
}

export interface Row {
  /** The subcommand. Several rows for one have a remark after a colon. */
  readonly name: string;
  /** The output is the work, so a reader that leaves is a failure. */
  readonly delivers?: true;
  /** The true exit code, if it is not 0. */
  readonly code?: number;
  /** What it does beside a server that uses the data folder. `stops` applies only to ours, and refuses Apache's. */
  readonly beside?: 'works' | 'refuses' | 'stops';
  readonly stage: (scene: Scene) => Staged | Promise<Staged>;
}

/** A running server, and the folder of a stopped one. */
export interface World {
  readonly member: Member;
  readonly client: ZooKeeperClient;
  readonly stopped: Member;
}

export async function fill(client: ZooKeeperClient, parent: string, count: number): Promise<void> {
  const paths = [parent, ...Array.from({ length: count }, (_, index) => `${parent}/child-${index}`)];
  await Promise.all(paths.map((one) => client.create(one, Buffer.from('pool=20'), openAcl, 'persistent')));
}

export async function startWorld(): Promise<World> {
  const stopped = await startMember('zoodeck', { config: { snapCount: 100, preAllocSize: 64 } });
  const writer = connectTo(stopped.port);
  await fill(writer, '/saved', 1_000);
  // Enough snapshots for a purge.
  const snapshots = () =>
    fs.readdirSync(`${stopped.dataDir}/version-2`).filter((name) => /^snapshot\.\w+$/.test(name));
  while (snapshots().length < 6) await writer.setData('/saved', Buffer.from('pool=30'), -1);
  await writer.close();
  await stopped.halt();
  const member = await startMember('zoodeck');
  return { member, client: connectTo(member.port), stopped };
}

let scenes = 0;

export class Scene {
  /** A znode of the running server that no other scene uses. */
  readonly znode = `/scene-${(scenes += 1)}`;
  readonly folder: string;
  readonly env: Record<string, string>;

  private constructor(
    readonly world: World,
    readonly home: string,
    readonly port: number,
  ) {
    this.folder = path.join(home, 'work');
    this.env = { TMPDIR: this.at('tmp'), ZOO_LOG_DIR: home, XDG_DATA_HOME: home };
    fs.mkdirSync(this.at('tmp'), { recursive: true });
    fs.cpSync(world.stopped.dataDir, this.dataDir, { recursive: true });
    const settings = { dataDir: this.dataDir, clientPort: port, clientPortAddress: '127.0.0.1' };
    fs.writeFileSync(this.config, zooCfg({ tickTime: 2000, ...settings }));
  }

  static async create(world: World): Promise<Scene> {
    const home = await tempDir('commands');
    onTestFinished(() => removeDir(home));
    return new Scene(world, home, await freePort());
  }

  at(name: string): string {
    return path.join(this.folder, name);
  }

  get dataDir(): string {
    return this.at('data');
  }

  get config(): string {
    return this.at('zoo.cfg');
  }

  /** The logs or snapshots of the data folder, the oldest first. */
  dataFiles(kind: 'log' | 'snapshot'): string[] {
    const zxidOf = (name: string) => Number.parseInt(name.split('.')[1]!, 16);
    return fs
      .readdirSync(this.at('data/version-2'))
      .filter((name) => new RegExp(`^${kind}\\.[0-9a-f]+$`).test(name))
      .sort((a, b) => zxidOf(a) - zxidOf(b))
      .map((name) => this.at(`data/version-2/${name}`));
  }

  /** Runs a command that prepares or inspects the scene. Rejects if it fails. */
  run(name: string, ...args: string[]): Promise<string> {
    const options = { cwd: this.folder, env: { ...consoleEnv, ...this.env } };
    return runToEnd(path.join(root, 'server/bin', name), args, options);
  }

  succeeds(name: string, ...args: string[]): Promise<boolean> {
    return this.run(name, ...args).then(
      () => true,
      () => false,
    );
  }

  /** Returns -1 if the znode does not exist. */
  async childCount(znode: string): Promise<number> {
    return (await this.world.client.exists(znode)).value?.numChildren ?? -1;
  }

  files(): string[] {
    return fs.readdirSync(this.folder, { recursive: true, encoding: 'utf8' });
  }
}
