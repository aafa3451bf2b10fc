import type { QuorumConfig } from '@/server/quorum/contract';
import { Checker } from '../checker';
import { SimClient } from '../client';
import { firstConfig } from '../configs';
import { Faults } from '../faults';
import { SimMember } from '../member';
import { SimNetwork } from '../network';
import type { World } from '../world';
import { isReady, StatefulSet } from './stateful-set';

/**
 * One seed of `npm run sim -- --resize`: a StatefulSet changes its size while clients write. Seeds 1 to 196 have each pair
 * of sizes with each leader. Random resizes under faults follow, and the ensemble must then come back as its log advises.
 */

const sizeMax = 7;
const sizes = Array.from({ length: sizeMax }, (_, index) => index + 1);
const beginnings = sizes.flatMap((to) =>
  sizes.flatMap((from) => sizes.slice(0, from).map((leader) => ({ from, to, leader }))),
);
const rolloutMs = 60_000;
/** Longer than an election and a client's reconnection, even if the first attempt of each fails. */
const electionMs = 6_000;

/** Each leader commits with a quorum of its own list. */
class ResizeChecker extends Checker {
  protected override configOf({ peer }: SimMember): QuorumConfig {
    return peer?.leader?.config ?? this.config;
  }

  override said(member: SimMember, message: string): void {
    if (message.startsWith('Leading epoch')) this.config = member.peer!.config;
    super.said(member, message);
  }
}

export class ResizeScenario {
  readonly checker: Checker;
  private readonly members: SimMember[] = [];
  private readonly clients: SimClient[];
  private readonly faults: Faults;
  private readonly set: StatefulSet;

  constructor(
    private readonly world: World,
    private readonly safeResizeEnabled: boolean,
  ) {
    world.network = new SimNetwork(world, {});
    this.faults = new Faults(world.random, {});
    this.faults.isOn = false;
    this.checker = new ResizeChecker(world, this.members, firstConfig(world.random, 1, 0));
    const settings = {
      reconfigEnabled: false,
      standaloneEnabled: false,
      readOnlyModeEnabled: false,
      closeSessionTxnEnabled: true,
      safeResizeEnabled,
    };
    for (const serverId of sizes) {
      const member = new SimMember(serverId, world, world.network, settings, this.faults, this.checker, 0);
      member.platter.dbAutocreate = false;
      member.onDiskFault = () => this.set.restartContainer(member);
      this.members.push(member);
      world.network.members.set(serverId, member);
    }
    this.set = new StatefulSet(world, this.members);
    this.clients = [new SimClient('client', world, this.members, this.checker, () => false, false)];
  }

  get answers(): number {
    return this.clients[0]!.acknowledged;
  }

  async run(): Promise<void> {
    const { world, set } = this;
    const { from, to, leader } = beginnings[(world.seed * 37) % beginnings.length]!;
    await this.install(from, leader);
    // Without the setting, rollouts hang. That would end the run before the checker can find a lost write.
    if (!this.safeResizeEnabled) return void (await this.resizeUnderFaults());
    await this.resizeCalmly(from, to);
    await this.recover(await this.resizeUnderFaults());
    for (const size = world.random.int(1, set.size); set.size > size;) await this.rollOut(set.size - 1);
    await this.restartAll();
    for (const client of this.clients) client.stop();
    const last = (): bigint => this.checker.truth.at(-1)!.zxid;
    await this.until('the members do not catch up', () =>
      set.wanted.every(
        (one) => isReady(one) && one.platter.last === last() && one.database!.lastApplied === last(),
      ),
    );
    this.checker.finish(set.wanted);
  }

  private async until(failure: string, isDone: () => boolean, limitMs = rolloutMs): Promise<void> {
    const { world } = this;
    if (await world.play(world.nowMs + limitMs, isDone)) return;
    const states = this.members.flatMap(({ name, peer }) =>
      peer === null
        ? []
        : `${name} ${peer.state} of ${peer.config.voters.size} ${peer.electorate?.refusal ?? ''}`,
    );
    world.fail(`${failure}: ${states.join('; ')}`);
  }

  private async write(limitMs = rolloutMs): Promise<void> {
    const before = this.checker.acknowledgedZxid;
    await this.until('no write is acknowledged', () => this.checker.acknowledgedZxid > before, limitMs);
  }

  private async rollOut(size: number): Promise<void> {
    const before = this.set.size;
    this.set.apply(size);
    await this.until(`the rollout from ${before} to ${size} does not end`, () => this.set.isRolledOut);
    await this.write();
  }

  /** The member with the highest epoch wins the first election. */
  private async install(size: number, leader: number): Promise<void> {
    for (const member of this.members.slice(0, size)) member.platter.dbAutocreate = true;
    const chosen = this.members[leader - 1]!;
    chosen.onRecovered = ({ epochs }) => {
      epochs.setAcceptedEpoch(1);
      epochs.setCurrentEpoch(1);
      chosen.onRecovered = () => {};
    };
    const { startMs } = this.set;
    this.set.startMs = () => 0;
    for (const client of this.clients) client.start();
    await this.rollOut(size);
    this.set.startMs = startMs;
    for (const member of this.members) member.platter.dbAutocreate = false;
    if (chosen.peer!.state !== 'LEADING') this.world.fail(`${chosen.name} does not lead at first`);
  }

  private refusals(): string[] {
    return this.set.wanted.flatMap(({ peer }) => peer?.electorate?.refusal ?? []);
  }

  /** The manual's table: a resize ends if at least half of the members stay, and is refused otherwise. */
  private async resizeCalmly(from: number, to: number): Promise<void> {
    const { set } = this;
    if (Math.abs(from - to) === 1 && from >= 3 && to >= 4) return this.resizeWithoutOutage(to);
    if (to * 2 > from || from === 2) return this.rollOut(to);
    set.apply(to);
    if (to * 2 === from) return this.followAdvice();
    const advice = `Go back to ${from} members`;
    await this.until(
      'no refusal',
      () => this.refusals().filter((one) => one.includes(advice)).length === to,
      electionMs,
    );
    await this.rollOut(from);
  }

  /** Each pod stays away for so long that writes must go on without it. */
  private async resizeWithoutOutage(to: number): Promise<void> {
    const { set } = this;
    const { startMs } = set;
    set.startMs = () => electionMs + 1_000;
    set.apply(to);
    const endMs = this.world.nowMs + 2 * rolloutMs;
    while (!set.isRolledOut && this.world.nowMs < endMs) await this.write(electionMs);
    set.startMs = startMs;
    await this.rollOut(to);
  }

  /** Waits for the rollout, and deletes each pod that a member has named for a while. */
  private async followAdvice(): Promise<void> {
    const { set, world } = this;
    for (let round = 0; round < 2 * sizeMax; round += 1) {
      if (await world.play(world.nowMs + electionMs, () => set.isRolledOut)) break;
      for (const refusal of this.refusals()) {
        const named = this.members[Number(/restart server (\d)/.exec(refusal)?.[1]) - 1];
        if (named !== undefined && named.peer?.config.voters.size !== set.size) set.delete(named);
      }
    }
    await this.rollOut(set.size);
  }

  /** Returns the largest size since the last rollout that ended. */
  private async resizeUnderFaults(): Promise<number> {
    const { world, set, faults } = this;
    const { random } = world;
    let largest = set.size;
    faults.isOn = true;
    for (let step = 0; step < 16; step += 1) {
      if (
        set.isRolledOut &&
        set.size === set.replicas &&
        set.wanted.some(({ peer }) => peer!.leader !== null)
      ) {
        largest = set.size;
        // As the manual advises.
        if (random.chance(0.3)) for (const member of this.members.slice(set.size)) member.platter.wipe();
      }
      this.fault();
      largest = Math.max(largest, set.size);
      await world.play(world.nowMs + random.pick([30, 300, 1_000, 3_000]));
    }
    faults.isOn = false;
    world.network.heal();
    for (const member of this.members) if (member.storage?.disk.isFaulty) set.restartContainer(member);
    return largest;
  }

  private fault(): void {
    const { set, members } = this;
    const { random, network } = this.world;
    const roll = random.next();
    if (roll < 0.25) set.apply(random.pick(sizes));
    else if (roll < 0.45) set.apply(Math.max(1, Math.min(sizeMax, set.size + random.pick([-1, -1, 1]))));
    else if (roll < 0.5) set.apply(set.size, random.int(0, sizeMax));
    else if (roll < 0.6) set.delete(random.pick(members));
    else if (roll < 0.7)
      set.restartContainer(members.find(({ peer }) => peer?.leader) ?? random.pick(members));
    else if (roll < 0.76) for (const member of members) set.delete(member);
    else if (roll < 0.8) random.pick(members).pause(random.int(50, 2_500));
    else if (roll < 0.9) network.heal();
    else {
      const apart = new Set(sizes.filter(() => random.chance(0.5)));
      this.world.log(() => `partition: ${[...apart].join(' ')} apart`);
      for (const a of sizes) for (const b of sizes) if (apart.has(a) !== apart.has(b)) network.cut(a, b);
    }
  }

  /** Going back to the largest size always works. */
  private async recover(largest: number): Promise<void> {
    this.set.apply(largest);
    await this.followAdvice();
  }

  private async restartAll(): Promise<void> {
    const { set, world } = this;
    if (set.size >= 3) set.unschedulable.add(world.random.pick(set.wanted));
    for (const member of set.wanted) set.delete(member);
    await world.play(world.nowMs + 400);
    await this.write();
    set.unschedulable.clear();
    await this.rollOut(set.size);
  }
}
