import { dayMs, hourMs, minuteMs } from '@/lib/base/duration';
import type { Availability, JudgedMember } from '../quorum/quorum';
import { isShared, isSwitchBetween, type ProbeReading } from '../readings/reading';
import { type Episode, type EpisodeLog, openEpisode } from './episodes';
import { isAbsent, listedMembers, listsAllMembers } from './service-state';
import { serves } from './stall-signs';

/**
 * Records waves of reconnects and expiries, and falls in the number of connections. No count shows whether clients have
 * left or are locked out, so it does not say which. Pure.
 */

/** ZooKeeper's default for maxClientCnxns. */
const usualHostLimit = 60;
export const hostLimitOf = ({ report }: JudgedMember): number => report?.maxClientCnxns ?? usualHostLimit;

const sampleMinMs = 8_000;
/** A change within this many samples is sudden. */
const samplesKept = 10;
/** A number of clients counts as established once this many samples have reached it. */
const samplesMin = 3;
const wave = { least: 3, share: 1 / 3, samples: 2 };
/** Fewer clients than this are probably people with a shell, so it means nothing if they leave. */
const clientsMin = 5;
const share = { gone: 0.2, back: 0.4 };
/** Clients that have stayed for this long are not a batch job. */
const residentMs = 10 * minuteMs;
/** After this time, the lower number of clients is the new normal. */
const acceptedMs = { usual: 15 * minuteMs, allLost: dayMs };
/** Fewer unanswered requests mean nothing, because the member may not have counted its newest replies yet. */
const unansweredMin = 3;

const noCounts = () => ({ reconnects: 0, expiredSessions: 0, rejectedConnections: 0, unanswered: 0 });
type Counts = ReturnType<typeof noCounts>;

/** The counts are those since the sample before. */
interface Sample extends Counts {
  readonly from: number;
  readonly to: number;
  readonly clients: number;
}

const sumOf = (samples: readonly Sample[], name: keyof Counts): number =>
  samples.reduce((sum, one) => sum + one[name], 0);

/** The number of clients that several samples reached. */
const levelOf = (samples: readonly Sample[]): number =>
  samples.map(({ clients }) => clients).sort((left, right) => right - left)[samplesMin - 1] ?? 0;

export class ClientSigns {
  private samples: readonly Sample[] = [];
  private counts = noCounts();
  private countedFrom: number | null = null;
  /** The lowest number of clients in each hour of the last day. Samples without any client are ignored. */
  readonly lows: Map<number, number>;
  private residentSince: number | null = null;
  private fall: { episode: Episode; expired: number } | null;
  /** Until this time, the console's own sessions may be reconnecting, so they are subtracted from a wave. */
  ownReturnUntil = -Infinity;

  constructor(
    private readonly log: EpisodeLog,
    lows: readonly (readonly [hour: number, clients: number])[] = [],
  ) {
    this.lows = new Map(lows.filter(([, clients]) => clients > 0));
    const episode = openEpisode(log.all, 'vanished', null);
    this.fall = episode ? { episode, expired: 0 } : null;
  }

  /** Whether the clients may be locked out, although the console's own requests complete. */
  get areInDoubt(): boolean {
    const last = this.samples.slice(-samplesMin).filter(({ clients }) => clients === 0);
    const isRefusing = sumOf(last, 'rejectedConnections') > 0 || sumOf(last, 'unanswered') >= unansweredMin;
    return this.fall !== null || isRefusing;
  }

  /** Whether some clients are connected. The zxid alone does not show that: clients whose login fails advance it too. */
  get haveRemained(): boolean {
    return (this.samples.at(-1)?.clients ?? 0) > 0;
  }

  addReading(before: ProbeReading, after: ProbeReading): void {
    if (isSwitchBetween(before, after) || isShared(after)) return;
    const rise = (name: Exclude<keyof Counts, 'unanswered'> | 'packetsReceived' | 'packetsSent') =>
      Math.max(0, (after[name] ?? -Infinity) - (before[name] ?? Infinity));
    const { counts } = this;
    counts.reconnects += rise('reconnects');
    counts.expiredSessions += rise('expiredSessions');
    counts.rejectedConnections += rise('rejectedConnections');
    counts.unanswered += rise('packetsReceived') - rise('packetsSent');
  }

  /** Call this only while the cluster serves. Returns whether a wave has begun. */
  add(at: number, found: Availability, readings: ReadonlyMap<string, ProbeReading>): boolean {
    const from = (this.countedFrom ??= at - sampleMinMs);
    if (Math.abs(at - from) < sampleMinMs) return false;
    const serving = listedMembers(found).filter((one) => !isAbsent(one));
    const counts = serving.flatMap(({ name }) => {
      const reading = readings.get(name);
      return reading !== undefined && serves(reading) && !isShared(reading)
        ? (reading.connections ?? [])
        : [];
    });
    if (serving.some(({ row }) => row.sharedAt !== null)) this.forgetClients();
    if (counts.length < serving.length) return false;
    const clients = counts.reduce((sum, count) => sum + count, 0);
    const sample = { from: Math.min(from, at), to: at, clients, ...this.counts };
    this.samples = [...this.samples.slice(1 - samplesKept), sample];
    this.counts = noCounts();
    this.countedFrom = at;
    this.addFall(sample, listsAllMembers(found));
    const own = at <= this.ownReturnUntil ? serving.length + 1 : 0;
    const waves = [
      this.addWave('reconnects', 'reconnects', own),
      this.addWave('expired', 'expiredSessions', own),
    ];
    return waves.includes(true);
  }

  /** Clients cannot be counted at a shared address, so an open episode of vanished clients would never end. */
  private forgetClients(): void {
    if (this.fall !== null) this.log.close('vanished', null);
    this.samples = [];
    this.fall = null;
    this.residentSince = null;
  }

  private addWave(kind: 'reconnects' | 'expired', name: keyof Counts, own: number): boolean {
    if (this.samples.at(-1)![name] === 0) return false;
    const recent = this.samples.slice(-wave.samples).filter((one) => one[name] > 0);
    const count = sumOf(recent, name) - own;
    const clients = Math.max(...this.samples.map((one) => one.clients));
    if (count < Math.max(wave.least, clients * wave.share)) return false;
    const { to } = recent.at(-1)!;
    // The first sample after an outage spans the whole outage, so limit how far back the wave begins.
    const from = Math.max(recent[0]!.from, to - 3 * sampleMinMs);
    return this.log.add({ kind, member: null, from, to, count }).from === from;
  }

  /** Unless `isWhole`, the clients may have moved to a member that the console does not read, so no episode is logged. */
  private addFall(sample: Sample, isWhole: boolean): void {
    const { from, to, clients } = sample;
    const level = levelOf(this.samples);
    for (const hour of this.lows.keys()) if (Math.abs(to - hour * hourMs) > dayMs) this.lows.delete(hour);
    // A fall to a level that was seen in the last day is normal, as when a batch job ends.
    const isUsual = clients >= Math.min(...this.lows.values());
    if (this.fall === null && level >= clientsMin && clients <= level * share.gone && !isUsual) {
      const wereResident = isWhole && from - (this.residentSince ?? Infinity) >= residentMs;
      this.fall = {
        episode: { kind: 'vanished', member: null, from, to, value: level, wereResident, isOpen: true },
        expired: sumOf(this.samples.slice(-samplesMin, -1), 'expiredSessions'),
      };
    }
    if (this.fall !== null) return this.followFall(sample, isWhole);
    this.residentSince = clients < clientsMin ? null : (this.residentSince ?? to);
    this.addLow(to, clients);
  }

  private addLow(at: number, clients: number): void {
    const hour = Math.floor(at / hourMs);
    if (clients > 0) this.lows.set(hour, Math.min(clients, this.lows.get(hour) ?? clients));
  }

  private followFall(sample: Sample, isWhole: boolean): void {
    const fall = this.fall!;
    const { from, value, wereResident } = fall.episode;
    const { to, clients } = sample;
    fall.expired += sample.expiredSessions;
    const sign = fall.episode.sign === 'expired' || fall.expired * 2 >= value! ? 'expired' : undefined;
    const hasLostAllClients = wereResident === true && (clients === 0 || sign === 'expired');
    const isAccepted = to - from > acceptedMs[hasLostAllClients ? 'allLost' : 'usual'];
    if (clients > value! * share.back || isAccepted) {
      this.log.close('vanished', null);
      // The clients that remained after a batch job are a normal low, so the next such fall is not reported.
      if (!wereResident && to - from > samplesMin * sampleMinMs) this.addLow(to, fall.episode.count ?? 0);
      this.fall = this.residentSince = null;
      if (isAccepted) this.samples = [sample];
      return;
    }
    fall.episode = { ...fall.episode, to, count: clients, sign };
    // Log it only from the second sample on, because clients also disconnect briefly during an election.
    if (isWhole && from < sample.from) this.log.add(fall.episode);
  }
}
