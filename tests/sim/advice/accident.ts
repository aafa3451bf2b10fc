import fs from 'node:fs';
import path from 'node:path';
import { gzipSync } from 'node:zlib';
import { quorumOf } from '@/lib/data/recovery/election';
import type { Random } from '../random';
import { filesOf, foldersOf, type Place, type Stage } from './stage';
import { Writes, writesIn, type Write } from './writes';

/** Stages one seeded accident: a history with elections, damage to some folders, and perhaps an automatic restart. */

export interface Accident {
  readonly acknowledged: readonly Write[];
  /** By member: the writes in folders whose damage can be undone. */
  readonly hidden: ReadonlyMap<number, Write[]>;
  /** What happened, for the report of a failure. */
  readonly events: readonly string[];
}

const logs = /^log\.[0-9a-f]+$/;
const snapshots = /^snapshot\.[0-9a-f]+(\.\w+)?$/;
const remove = (files: readonly string[]): void =>
  files.forEach((file) => fs.rmSync(file, { recursive: true, force: true }));
const savedFolder = (stage: Stage, { id }: Place, at: number): string =>
  path.join(stage.home, `saved-${id}-${at}`);

function changeLastLog(place: Place, change: (file: string, bytes: Buffer) => void): void {
  for (const file of filesOf(place, logs).slice(-1)) change(file, fs.readFileSync(file));
}

/** After these, a server starts without complaint. */
const silentDamage: Readonly<Record<string, (place: Place, stage: Stage) => void>> = {
  'loses its volume': (place) => remove(foldersOf(place)),
  'loses its logs': (place) => remove(filesOf(place, logs)),
  'loses its last log': (place) => remove(filesOf(place, logs).slice(-1)),
  'is restored from an old copy': (place, stage) => {
    remove(foldersOf(place));
    for (const [at, folder] of foldersOf(place).entries())
      fs.cpSync(savedFolder(stage, place, at), folder, { recursive: true });
  },
};

const loudDamage: typeof silentDamage = {
  'loses its snapshots': (place) => remove(filesOf(place, snapshots)),
  'gets a wrong byte in its last log': (place) =>
    changeLastLog(place, (file, bytes) =>
      fs.writeFileSync(file, bytes.fill(0xaa, 60, Math.min(61, bytes.length))),
    ),
};

/** After these, every write is still in the files. */
const harmlessDamage: typeof silentDamage = {
  'gets an empty epoch file': ({ dataDir }) =>
    fs.writeFileSync(path.join(dataDir, 'version-2/currentEpoch'), ''),
  'has its last log compressed': (place) =>
    changeLastLog(place, (file, bytes) => {
      fs.writeFileSync(`${file}.gz`, gzipSync(bytes));
      fs.rmSync(file);
    }),
  'has its files one level too high': (place) => {
    for (const file of [...filesOf(place, logs), ...filesOf(place, snapshots)])
      fs.renameSync(file, path.join(path.dirname(file), '..', path.basename(file)));
  },
  'has its logs in dataDir': (place) => {
    for (const file of filesOf(place, logs))
      fs.renameSync(file, path.join(place.dataDir, 'version-2', path.basename(file)));
  },
};

class Staging {
  readonly acknowledged: Write[] = [];
  readonly hidden = new Map<number, Write[]>();
  readonly events: string[] = [];
  private readonly writes: Writes;
  private readonly ids: number[];
  private readonly quorum: number;

  constructor(
    private readonly stage: Stage,
    private readonly random: Random,
  ) {
    this.writes = new Writes(random);
    this.ids = stage.places.map(({ id }) => id);
    this.quorum = quorumOf(this.ids.length);
  }

  private async serve(ids: readonly number[], writes: number): Promise<void> {
    const { stage } = this;
    await stage.start(ids.filter((id) => !stage.isRunning(id)));
    await stage.waitUntilServing();
    if (writes > 0) this.acknowledged.push(...(await stage.write(this.writes.some(writes))));
    this.events.push(`${ids.join()} serve ${writes} writes`);
  }

  private async stop(ids: readonly number[]): Promise<void> {
    await this.stage.stop(ids.filter((id) => this.stage.isRunning(id)));
    this.events.push(`${ids.join()} stop`);
  }

  async history(): Promise<void> {
    const { stage, random, ids } = this;
    await this.serve(ids, random.int(3, 15));
    await this.stop(ids);
    for (const place of stage.places)
      for (const [at, folder] of foldersOf(place).entries())
        fs.cpSync(folder, savedFolder(stage, place, at), { recursive: true });
    await this.serve(ids, random.int(1, 25));
    const ending = random.pick(['plain', 'plain', 'lagging', 'unacknowledged']);
    const leader = await stage.leader();
    if (ending === 'lagging') {
      const gone = random.shuffled(ids).slice(0, random.int(1, ids.length - this.quorum));
      await this.stop(gone);
      await this.serve(
        ids.filter((id) => !gone.includes(id)),
        random.int(1, 12),
      );
    } else if (ending === 'unacknowledged') {
      await stage.crashDuring(this.writes.next());
      this.events.push(`only ${leader} logs a write, and all stop`);
      if (random.chance(0.7))
        await this.serve(
          ids.filter((id) => id !== leader),
          random.pick([0, 5]),
        );
    }
    await this.stop(ids);
  }

  /** Returns the members that still start. */
  async damage(): Promise<number[]> {
    const { stage, random } = this;
    const count = random.pick([0, 1, 1, this.quorum, this.quorum, this.quorum, this.ids.length]);
    const kinds = { ...silentDamage, ...loudDamage, ...harmlessDamage };
    // One cause often hits all of them alike.
    const common = random.chance(0.6) ? random.pick(Object.keys(silentDamage)) : null;
    const startable: number[] = [];
    for (const [at, place] of random.shuffled(stage.places).entries()) {
      const { id, dataDir, logDir } = place;
      const kind = at < count ? (common ?? random.pick(Object.keys(kinds))) : null;
      if (kind === null || kind in silentDamage) startable.push(id);
      if (kind === null) continue;
      if (kind in harmlessDamage) this.hidden.set(id, await writesIn(dataDir, logDir, this.acknowledged));
      kinds[kind]!(place, stage);
      this.events.push(`${id} ${kind}`);
    }
    return startable;
  }

  /** The damaged members come first, as when a new pod replaces each of them. */
  async restart(startable: readonly number[]): Promise<void> {
    const { random, quorum } = this;
    if (startable.length < quorum || random.chance(0.4)) return;
    const ids = startable.slice(0, quorum);
    if (random.chance(0.5)) this.writes.newParent();
    await this.serve(ids, random.pick([0, 0, 4, 40]));
    if (random.chance(0.5)) await this.stop(ids);
  }
}

export async function stageAccident(stage: Stage, random: Random): Promise<Accident> {
  const staging = new Staging(stage, random);
  await staging.history();
  await staging.restart(await staging.damage());
  return staging;
}
