import { minuteMs } from '@/lib/base/duration';
import { isAtLeast, kindOfVersion } from '@/lib/client/capabilities';
import { type EnsembleConfig, isDynamic, parseEnsembleConfig } from './ensemble-config';
import type { ProbeReading } from '../readings/reading';
import { hasDropped } from '../shared-address/turns';

/** A member's own server list, and when it must be read again. Pure. */

export interface OwnList {
  readonly at: number;
  readonly source: 'conf' | 'config' | 'adminServer';
  /** Null if it could not be read. */
  readonly config: EnsembleConfig | null;
  /** The member's id. */
  readonly id: string | null;
  /** False if it may be the list of an earlier process. */
  readonly isCertain: boolean;
  /** The member may have a new list, which the console is still reading. */
  readonly isPending: boolean;
}

export const unreadList = (at: number): OwnList => ({
  at,
  source: 'conf',
  config: null,
  id: null,
  isCertain: true,
  isPending: false,
});

export const listFromConf = (text: string, at: number): OwnList => ({
  ...unreadList(at),
  config: parseEnsembleConfig(text),
  id: /^serverId=(-?\d+)/m.exec(text)?.[1] ?? null,
});

/** ZooKeeper 3.4 reports its servers nowhere. */
export function reportsList({ version }: ProbeReading): boolean {
  const kind = kindOfVersion(version);
  return kind?.product === 'zookeeper' && isAtLeast(kind.release, [3, 5, 0]);
}

const epochOfReading = ({ zxid }: ProbeReading): bigint => BigInt(zxid ?? 0) >> 32n;

/** Whether it may have restarted with another list. With only `srvr`, a quick restart shows only in its counters. */
export const mayHaveRejoined = (before: ProbeReading | null, reading: ProbeReading): boolean =>
  before === null ||
  before.role !== reading.role ||
  before.quorumSize !== reading.quorumSize ||
  epochOfReading(before) !== epochOfReading(reading) ||
  hasDropped(before.uptimeMs, reading.uptimeMs) ||
  hasDropped(before.packetsReceived, reading.packetsReceived);

/** With only `srvr` and no open page, it can take this long to notice a reconfig. */
const everyMs = 10 * minuteMs;
/** Shorter than the delay of an alert, so that a removal by reconfig is noticed before an alert fires for that member. */
const whileMissingMs = 15_000;

/**
 * Whether a member that has not rejoined must be asked again. Only reconfig changes the list of a running member.
 * `missingSince` is when another member stopped serving, if one did.
 */
export function isListDue(
  { at, config, source }: OwnList,
  now: number,
  missingSince: number | null,
): boolean {
  const ageMs = Math.abs(now - at);
  if (config === null) return ageMs >= everyMs;
  // Reading the znode may need a session, which costs two writes.
  if (!isDynamic(config)) return source === 'conf' && ageMs >= everyMs;
  return ageMs >= everyMs || (missingSince !== null && (at < missingSince || ageMs >= whileMissingMs));
}
