import fs from 'node:fs';
import path from 'node:path';
import { parseQuorumText } from '@/server/quorum/quorum-config';
import { reportsOn } from '@/server/tools/recover/inspect';
import type { MemberReport } from '@/server/tools/recover/inspect-report';
import { inclusionOf } from '@/server/tools/recover/verify-against';
import type { TreeReader } from '@/server/tools/recover/verify-trees';
import { Checker } from '../checker';
import { Faults } from '../faults';
import { Inode } from '../file-system';
import { SimMember } from '../member';
import { SimNetwork } from '../network';
import { World } from '../world';
import { SimWriter } from './sim-writer';
import { foldersOf, inspectPlaces, type Place, type Stage } from './stage';
import { readerOf, type Write, type ZnodeReader } from './writes';

/** Simulated members, whose disks are copied to real folders when they stop, and back when they start. */

const electionMsMax = 30_000;
const settings = {
  reconfigEnabled: false,
  standaloneEnabled: false,
  readOnlyModeEnabled: false,
  closeSessionTxnEnabled: true,
};

/** Accidents break the protocol's invariants on purpose. */
class NoChecks extends Checker {
  override watch(): void {}
  override said(): void {}
  override accepted(): void {}
  override logged(): void {}
  override configured(): void {}
}

export class SimStage implements Stage {
  readonly places: Place[] = [];
  private readonly world: World;
  private readonly members: SimMember[] = [];

  constructor(
    readonly home: string,
    seed: number,
  ) {
    const world = new World(seed, false);
    const network = new SimNetwork(world, {});
    const faults = new Faults(world.random, {});
    const ids = Array.from({ length: world.random.pick([3, 3, 3, 5]) }, (_, at) => at + 1);
    const lines = ids.map((id) => `server.${id}=m${id}:2888:3888:participant;m${id}:2181`).join('\n');
    const config = parseQuorumText(lines);
    const checker = new NoChecks(world, this.members, config);
    this.world = world;
    world.network = network;
    faults.isOn = false;
    for (const id of ids) {
      const member = new SimMember(id, world, network, settings, faults, checker, 0);
      member.platter.config = config.toText();
      this.members.push(member);
      network.members.set(id, member);
      const top = path.join(home, `zk${id}`);
      const { snapDir, logDir } = member.platter.folders;
      const place = {
        id,
        config: `${top}/zoo.cfg`,
        dataDir: top + path.dirname(snapDir),
        logDir: top + path.dirname(logDir),
      };
      for (const folder of foldersOf(place)) fs.mkdirSync(folder, { recursive: true });
      fs.writeFileSync(`${place.dataDir}/myid`, `${id}\n`);
      fs.writeFileSync(place.config, `dataDir=${place.dataDir}\ndataLogDir=${place.logDir}\n${lines}\n`);
      this.places.push(place);
    }
  }

  private get running(): SimMember[] {
    return this.members.filter(({ isUp }) => isUp);
  }

  private save(id: number): void {
    for (const folder of foldersOf(this.places[id - 1]!)) {
      fs.rmSync(folder, { recursive: true, force: true });
      fs.mkdirSync(folder);
    }
    for (const [name, file] of this.members[id - 1]!.platter.files.names)
      fs.writeFileSync(path.join(this.home, `zk${id}`, name), file.cached);
  }

  private load(id: number): void {
    const { platter } = this.members[id - 1]!;
    platter.wipe();
    platter.atMost = 1n << 63n;
    for (const folder of new Set(Object.values(platter.folders))) {
      const real = path.join(this.home, `zk${id}`, folder);
      const entries = fs.existsSync(real) ? fs.readdirSync(real, { withFileTypes: true }) : [];
      for (const { name } of entries.filter((entry) => entry.isFile())) {
        const file = new Inode();
        file.write(fs.readFileSync(path.join(real, name)), 0);
        file.sync();
        platter.files.change({ file, to: `${folder}/${name}` });
      }
      platter.files.syncFolder(folder);
    }
  }

  isRunning(id: number): boolean {
    return this.members[id - 1]!.isUp;
  }

  async start(ids: readonly number[]): Promise<void> {
    for (const id of ids) {
      this.load(id);
      const member = this.members[id - 1]!;
      member.start();
      // A real server only logs this. `verify` finds it.
      member.database!.onDigestMismatch = () => {};
    }
  }

  async stop(ids: readonly number[]): Promise<void> {
    for (const id of ids) {
      this.members[id - 1]!.crash('by kill');
      this.save(id);
    }
    // The others notice that their connections have closed.
    await this.world.play(this.world.nowMs + 50);
  }

  async waitUntilServing(): Promise<void> {
    const { world, running } = this;
    const isCaughtUp = (): boolean =>
      running.every(
        ({ pipeline, database }) =>
          pipeline!.isServing && database!.lastApplied === running[0]!.database!.lastApplied,
      );
    if (!(await world.play(world.nowMs + electionMsMax, isCaughtUp)))
      world.fail(`${running.map(({ name }) => name).join(', ')} do not all serve`);
  }

  async leader(): Promise<number> {
    return this.running.find(({ peer }) => peer!.state === 'LEADING')!.serverId;
  }

  private async connect(): Promise<SimWriter> {
    const writer = new SimWriter(this.world, this.members[(await this.leader()) - 1]!);
    await writer.connect();
    return writer;
  }

  async write(writes: readonly Write[]): Promise<Write[]> {
    const writer = await this.connect();
    const done: Write[] = [];
    for (const write of writes) if (await writer.write(write)) done.push(write);
    return done;
  }

  async crashDuring(write: Write): Promise<void> {
    const writer = await this.connect();
    const leader = await this.leader();
    for (const { serverId } of this.members) this.world.network.cut(leader, serverId);
    await writer.write(write);
    await this.stop(this.running.map(({ serverId }) => serverId));
    this.world.network.heal();
  }

  async inspect(ids: readonly number[], viaConfig: boolean): Promise<MemberReport[]> {
    for (const { serverId } of this.running) this.save(serverId);
    const reports = await inspectPlaces(
      ids.map((id) => this.places[id - 1]!),
      viaConfig,
    );
    return reports.map((one, at) => ({ ...one, isRunning: this.isRunning(ids[at]!) }));
  }

  async verify([, against, , logDir]: readonly string[]): Promise<boolean> {
    await this.waitUntilServing();
    if (new Set(this.running.map(({ database }) => database!.tree.digest.value)).size > 1) return false;
    if (against === undefined) return true;
    const [report] = await reportsOn([against], { logDir: logDir === undefined ? [] : [logDir] });
    const { database, name } = this.running[0]!;
    const read = async (_op: string, paths: readonly string[]) =>
      (await Promise.all(paths.map(readerOf(database!.tree)))).map((stat) =>
        stat === null ? 'NONODE' : { stat },
      );
    const reader = { name, sync: async () => database!.lastApplied, read: read as TreeReader['read'] };
    return (await inclusionOf(report!, reader)).verdict === 'included';
  }

  async read<Result>(id: number, use: (reader: ZnodeReader) => Promise<Result>): Promise<Result> {
    await this.waitUntilServing();
    return use(readerOf(this.members[id - 1]!.database!.tree));
  }
}
