import { dayMs, hourMs, minuteMs } from '@/lib/base/duration';
import type { Availability, JudgedMember } from '../quorum';
import { isShared, isSwitchBetween, type ProbeReading } from '../reading';
import { type Episode, type EpisodeLog, openEpisode } from './episodes';
import { isAbsent, listedMembers, listsAllMembers } from './service-state';
import { serves } from './stall-signs';

/** Records waves of reconnects and expiries, and clients that vanish, from the counts of all members. Pure. */

/** ZooKeeper's default for maxClientCnxns. */
const usualHostLimit = 60;
export const hostLimitOf = ({ report }: JudgedMember): number => report?.maxClientCnxns ?? usualHostLimit;

const sampleMinMs = 8_000;
/** A change within this many samples is sudden. */
const samplesKept = 10;
/** A level or a sign counts once this many samples have shown it. */
const samplesMin = 3;
const wave = { least: 3, share: 1 / 3, samples: 2 };
/** Fewer clients are people, who come and go. */
const clientsMin = 5;
const share = { gone: 0.2, back: 0.4 };
/** Per second: new sessions beyond twice the earlier rate, and without that counter, the packets of nobody who stays. */
const attemptsMin = { counted: 0.1, guessed: 0.5 };
/** Clients that stayed for this long, and then expire, are no batch job. */
const residentMs = 10 * minuteMs;
/** Without a sign of harm for this long, the lower number of clients is the new normal. */
const acceptedMs = { usual: minuteMs, quiet: 15 * minuteMs, expired: dayMs };
/** The connections that a host may have had before it began to leak them. */
const leakSlack = 3;

const counters = ['connects', 'reconnects', 'expiredSessions', 'packets', 'replies', 'transactions'] as const;
type Counts = Record<(typeof counters)[number], number>;
const noCounts = (): Counts => ({
  connects: 0,
  reconnects: 0,
  expiredSessions: 0,
  packets: 0,
  replies: 0,
  transactions: 0,
});

/** The counts are those since the sample before. */
interface Sample extends Counts {
  readonly from: number;
  readonly to: number;
  readonly clients: number;
  readonly byMember: ReadonlyMap<string, number>;
}

const sumOf = (samples: readonly Sample[], name: keyof Counts): number =>
  samples.reduce((sum, one) => sum + one[name], 0);

const perSecond = (samples: readonly Sample[], name: keyof Counts): number =>
  (sumOf(samples, name) * 1_000) /
  Math.max(
    1,
    samples.reduce((sum, { from, to }) => sum + to - from, 0),
  );

/** The number of clients that several samples reached. */
const levelOf = (samples: readonly Sample[]): number =>
  samples.map(({ clients }) => clients).sort((left, right) => right - left)[samplesMin - 1] ?? 0;

export class ClientSigns {
  private samples: readonly Sample[] = [];
  private counts = noCounts();
  private countedFrom: number | null = null;
  private countsConnects = false;
  /** The fewest clients in each hour of the last day, without the time before they arrived or while they were harmed. */
  readonly lows: Map<number, number>;
  private residentSince: number | null = null;
  private fall: {
    episode: Episode;
    connectsBefore: number;
    expired: number;
    isUsual: boolean;
    signAt: number;
  } | null;

  constructor(
    private readonly log: EpisodeLog,
    lows: Iterable<readonly [hour: number, clients: number]> = [],
  ) {
    this.lows = new Map(lows);
    const episode = openEpisode(log.all, 'vanished', null);
    this.fall = episode
      ? { episode, connectsBefore: 0, expired: 0, isUsual: false, signAt: episode.to }
      : null;
  }

  addReading(before: ProbeReading, after: ProbeReading): void {
    if (isSwitchBetween(before, after) || isShared(after)) return;
    const rise = (was: number | null, is: number | null) =>
      was === null || is === null ? 0 : Math.max(0, is - was);
    const { counts } = this;
    const reconnects = rise(before.reconnects, after.reconnects);
    // A client that resumes its session has not been shut out.
    counts.connects += Math.max(0, rise(before.connects, after.connects) - reconnects);
    counts.reconnects += reconnects;
    counts.expiredSessions += rise(before.expiredSessions, after.expiredSessions);
    const own = rise(before.ownRequests, after.ownRequests);
    counts.packets += Math.max(0, rise(before.packetsReceived, after.packetsReceived) - own);
    counts.replies += Math.max(0, rise(before.packetsSent, after.packetsSent) - own);
    if (after.up && after.zxid !== null) this.countsConnects = after.connects !== null;
    const leads = before.role === after.role && (after.role === 'leader' || after.role === 'standalone');
    if (!leads || before.zxid === null || after.zxid === null || before.zxid === after.zxid) return;
    const committed = BigInt(after.zxid) - BigInt(before.zxid);
    if (committed > 0n && committed < 1n << 31n) counts.transactions += Number(committed);
  }

  /** Call this only while the cluster serves. Returns whether a wave has begun. */
  add(at: number, found: Availability, readings: ReadonlyMap<string, ProbeReading>): boolean {
    const from = (this.countedFrom ??= at - sampleMinMs);
    if (Math.abs(at - from) < sampleMinMs) return false;
    const serving = listedMembers(found).filter((one) => !isAbsent(one));
    const counts = serving.flatMap(({ name }) => {
      const reading = readings.get(name);
      const isCounted = reading !== undefined && serves(reading) && !isShared(reading);
      return isCounted && reading.connections !== null ? [[name, reading.connections] as const] : [];
    });
    if (counts.length < serving.length) return false;
    const byMember = new Map(counts);
    const clients = [...byMember.values()].reduce((sum, count) => sum + count, 0);
    const sample = { from: Math.min(from, at), to: at, clients, byMember, ...this.counts };
    this.samples = [...this.samples.slice(1 - samplesKept), sample];
    [this.counts, this.countedFrom] = [noCounts(), at];
    this.addHostLimit(sample, serving);
    // Otherwise the clients may have moved to a member that the console does not read.
    if (listsAllMembers(found)) this.addFall(sample);
    const waves = [this.addWave('reconnects', 'reconnects'), this.addWave('expired', 'expiredSessions')];
    return waves.includes(true);
  }

  private addWave(kind: 'reconnects' | 'expired', name: keyof Counts): boolean {
    if (this.samples.at(-1)![name] === 0) return false;
    const recent = this.samples.slice(-wave.samples).filter((one) => one[name] > 0);
    const count = sumOf(recent, name);
    const clients = Math.max(...this.samples.map((one) => one.clients));
    if (count < Math.max(wave.least, clients * wave.share)) return false;
    const { to } = recent.at(-1)!;
    // The sample after an outage covers all of it.
    const from = Math.max(recent[0]!.from, to - 3 * sampleMinMs);
    return this.log.add({ kind, member: null, from, to, count }).from === from;
  }

  /** A host that leaks connections gets the limit on each member, and then no more. */
  private addHostLimit({ to, byMember }: Sample, serving: readonly JudgedMember[]): void {
    const limit = serving.length === 0 ? 0 : hostLimitOf(serving[0]!);
    const open = openEpisode(this.log.all, 'hostLimit', null);
    const isFull =
      limit > 2 * leakSlack && [...byMember.values()].every((count) => count >= limit - leakSlack);
    const clients = this.samples.at(-1)!.clients;
    if (open !== undefined && (!isFull || clients < open.count! - limit / 2))
      this.log.close('hostLimit', null);
    else if (open !== undefined) this.log.add({ ...open, to });
    if (open !== undefined || !isFull) return;
    const hasLeaked = ({ name }: JudgedMember) => {
      const counts = this.samples.flatMap((one) => one.byMember.get(name) ?? []);
      const isLimitAbove = (earlier: number) => (count: number) =>
        count - earlier >= limit - leakSlack && count - earlier <= limit;
      return counts
        .slice(0, -samplesMin)
        .some((earlier) => counts.slice(-samplesMin).every(isLimitAbove(earlier)));
    };
    if (!serving.every(hasLeaked)) return;
    const from = this.samples.at(-samplesMin)!.from;
    this.log.add({ kind: 'hostLimit', member: null, from, to, value: limit, count: clients, isOpen: true });
  }

  private addLow({ to, clients }: Sample): void {
    const hour = Math.floor(to / hourMs);
    this.lows.set(hour, Math.min(clients, this.lows.get(hour) ?? clients));
  }

  private addFall(sample: Sample): void {
    const { from, to, clients } = sample;
    const level = levelOf(this.samples);
    for (const hour of this.lows.keys()) if (Math.abs(to - hour * hourMs) > dayMs) this.lows.delete(hour);
    const low = Math.min(...this.lows.values());
    // The clients that were there before a batch job are still there.
    const isBack = low > 0 && clients >= low;
    if (this.fall === null && level >= clientsMin && clients <= level * share.gone && !isBack) {
      const connectsBefore = perSecond(
        this.samples.filter((one) => one.clients >= level),
        'connects',
      );
      const episode: Episode = { kind: 'vanished', member: null, from, to, value: level, isOpen: true };
      const expired = sumOf(this.samples.slice(-samplesMin, -1), 'expiredSessions');
      this.fall = { episode, connectsBefore, expired, isUsual: clients >= low, signAt: to };
    }
    if (this.fall !== null) return this.followFall(sample);
    this.residentSince = clients < clientsMin ? null : (this.residentSince ?? to);
    if (clients > 0) this.addLow(sample);
  }

  private followFall(sample: Sample): void {
    const fall = this.fall!;
    const { from, value, sign: earlier, count: left = sample.clients } = fall.episode;
    const { to, clients } = sample;
    fall.expired += sample.expiredSessions;
    const sign = this.signOfHarm();
    if (sign === 'refused' || sign === 'retrying') fall.signAt = to;
    const harm = sign ?? earlier;
    const waitMs =
      acceptedMs[harm === 'expired' ? harm : harm === undefined && fall.isUsual ? 'usual' : 'quiet'];
    const isAccepted = to - fall.signAt > waitMs;
    if (clients > value! * share.back || isAccepted) {
      this.log.close('vanished', null);
      // Clients are also away for a moment during an election.
      const hasLasted = fall.episode.to - from > samplesMin * sampleMinMs;
      if (isAccepted || (earlier === undefined && hasLasted)) this.addLow({ ...sample, clients: left });
      this.fall = this.residentSince = null;
      if (isAccepted) this.samples = [sample];
      return;
    }
    const kept = earlier === 'refused' ? earlier : harm;
    fall.episode = { ...fall.episode, to, count: clients, sign: kept };
    if (kept !== undefined || (!fall.isUsual && from < sample.from)) this.log.add(fall.episode);
    if (sign !== 'refused' && sign !== 'retrying') return;
    const since = earlier === sign ? this.samples.at(-samplesMin)!.from : from;
    this.log.add({ kind: 'lockedOut', member: null, from: Math.max(since, to - 2 * minuteMs), to });
  }

  private signOfHarm(): Episode['sign'] {
    const { episode, connectsBefore, expired, isUsual } = this.fall!;
    const last = this.samples.filter(({ from }) => from >= episode.from).slice(-samplesMin);
    const keepsRising = (name: keyof Counts, least: number) =>
      last.length === samplesMin && last.every((one) => one[name] > 0) && perSecond(last, name) >= least;
    if (
      keepsRising('connects', 2 * connectsBefore + attemptsMin.counted) &&
      sumOf(last.slice(1), 'connects') >= clientsMin
    )
      return 'refused';
    if (isUsual) return undefined;
    const isSilent = last.every(({ clients }) => clients === 0) && !this.countsConnects;
    // Refused clients get a session and lose it, or get no reply. Other monitors do neither.
    const unanswered = perSecond(last, 'packets') - perSecond(last, 'replies');
    const isRefused = keepsRising('transactions', attemptsMin.guessed) || unanswered >= attemptsMin.guessed;
    if (isSilent && isRefused && keepsRising('packets', attemptsMin.guessed)) return 'retrying';
    const wereResident = episode.from - (this.residentSince ?? Infinity) >= residentMs;
    return wereResident && expired * 2 >= episode.value! ? 'expired' : undefined;
  }
}
