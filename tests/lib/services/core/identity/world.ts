import type { Evidence, Landmark } from '@/lib/services/core/assignment/evidence';
import type { Random } from '../../../../sim/random';

/** A model of ensembles that age, restart and are copied, and of what their members would report to the console. */

export class ModelEnsemble {
  isUp = true;
  private znodes: Landmark[] = [];
  private zxid = 0n;
  private nextSessions: bigint[] = [];

  constructor(
    private readonly world: World,
    readonly name: string,
    private readonly size: 1 | 3,
    private readonly isClosed: boolean,
    /** 3.4 has no configuration znode. */
    private readonly hasList: boolean,
  ) {}

  /** A quorum elects a leader. A standalone server goes on with its zxids. */
  restart(): this {
    if (this.size > 1) this.zxid = ((this.zxid >> 32n) + 1n) << 32n;
    this.nextSessions = Array.from(
      { length: this.size },
      (_, at) => (BigInt(at + 1) << 56n) | (this.world.tick() << 16n),
    );
    return this;
  }

  write(random: Random): void {
    const path = `/${random.pick([...'abcdefgh'])}`;
    this.zxid += BigInt(random.int(1, 20));
    // The oldest znode stays, like the root of an application.
    if (this.znodes.every((one) => one.path !== path))
      this.znodes.push({ path, czxid: this.zxid, ctime: this.world.tick() });
    else this.znodes = this.znodes.filter((one, at) => at === 0 || one.path !== path);
  }

  copyAs(name: string): ModelEnsemble {
    const copy = new ModelEnsemble(this.world, name, this.size, this.isClosed, this.hasList);
    copy.znodes = [...this.znodes];
    copy.zxid = this.zxid;
    return copy.restart();
  }

  /** `ip` and `name` resolve to all members. A `forward` leads to one of them. */
  evidenceAt(address: string, random: Random): Evidence {
    const members = this.nextSessions.map((_, at) => at);
    const isDirect = !address.startsWith('forward');
    const sessions = (isDirect ? members : [random.pick(members)]).map(
      (at) => (this.nextSessions[at]! += 1n),
    );
    this.zxid += BigInt(sessions.length);
    const landmarks = this.isClosed ? [] : this.znodes.slice(0, 5);
    const peers = this.size === 1 ? [] : members.map((at) => `${this.name}-${at}:2888`);
    return {
      zxid: this.zxid,
      sessions,
      peers: this.hasList ? peers : null,
      endpoints: [isDirect ? `ip.${this.name}:2181` : address],
      landmarks,
      completeTo: this.isClosed ? null : landmarks.length < 5 ? this.zxid : landmarks[4]!.czxid - 1n,
    };
  }
}

export class World {
  readonly ensembles: ModelEnsemble[] = [];
  private now = 1_700_000_000n;

  constructor(private readonly random: Random) {
    for (let count = 0; count < 3; count += 1) {
      const one = new ModelEnsemble(
        this,
        `e${count}`,
        random.pick([1, 3] as const),
        random.chance(0.2),
        random.chance(0.8),
      );
      this.ensembles.push(one.restart());
    }
  }

  tick(): bigint {
    return (this.now += BigInt(this.random.int(1, 50)));
  }

  at(address: string): ModelEnsemble {
    return this.ensembles.find(({ name }) => address.includes(`.${name}:`))!;
  }

  addressOf({ name }: ModelEnsemble): string {
    return `${this.random.pick(['ip', 'name', 'forward1', 'forward2'])}.${name}:2181`;
  }

  /** Something happens without the knowledge of the console. */
  age(): void {
    const { random, ensembles } = this;
    const one = random.pick(ensembles);
    const roll = random.next();
    if (roll < 0.6) one.write(random);
    else if (roll < 0.8) one.restart();
    else if (roll < 0.95) one.isUp = !one.isUp || random.chance(0.5);
    else ensembles.push(one.copyAs(`e${ensembles.length}`));
  }
}
