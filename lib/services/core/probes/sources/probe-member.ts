import 'server-only';
import type { FaultCode } from '@/lib/api/fault-code';
import type { BlindSpot } from '@/lib/api/overview';
import { memberName } from '@/lib/base/connection-string';
import { isAtLeast, kindOfVersion } from '@/lib/client/capabilities';
import { clock } from '@/lib/config/clock';
import { waitAtMost } from '@/lib/config/wait-at-most';
import { WordError } from '@/lib/services/core/four-letter/send';
import type { CountedTraffic, OwnTraffic } from '@/lib/services/core/clusters/own-traffic';
import { reportedKeys, withoutAliases } from '@/lib/services/core/command-output/monitor-keys';
import { mntrReader, parseSrvr, type SrvrAnswer } from '@/lib/services/core/command-output/state';
import { keeperRefusal, whitelistLine } from '@/lib/services/core/command-output/refusals';
import { faultFields, faultMessage } from '@/lib/services/core/four-letter/fault-codes';
import type { AddressMonitor } from '../shared-address/address-monitor';
import { type AdminTarget, proofOf, unprovenMonitor } from './admin-server';
import { inTurn, seriesReader, seriesTimeoutMs, srvrReader } from './ask-srvr';
import { askWord, isAnswer, isNotServing, isRefusal, type ProbeWord, type WordResult } from './ask-word';
import type { Rejection } from './endpoint-proof';
import type { Monitor } from './monitors';
import { unprovenMetrics } from './prometheus';
import {
  fromMonitor,
  fromSrvr,
  isShared,
  monitorKeys,
  type nothingMeasured,
  productNameOf,
  type ProbeReading,
  readingOf,
  roleOf,
  type ReadingParts,
} from '../readings/reading';
import type { SharedProbe, SharedRound } from '../shared-address/shared-probe';
import { silenceOf } from './silence';

/**
 * Probes one member through the best source that it allows: mntr, then AdminServer's monitor, then its Prometheus endpoint
 * with srvr, then srvr alone, then the state of the console's session. mntr has no zxid, so srvr, which every server
 * allows, is always sent too. Words whose cost grows with sessions or watches are never used. mntr comes first because it
 * uses the client port, so its failure is evidence about the member.
 */

export const probeTimeoutMs = 2_000;
/** How long `mntr` waits for `srvr` to finish, so that the member does not count both connections at once. */
const staggerMs = (lastMs = 0): number => Math.min(probeTimeoutMs, 250 + 2 * lastMs);
const probedValues = mntrReader(monitorKeys);

export interface ProbeTarget extends AdminTarget {
  /** The URL of its Prometheus endpoint, or null if that is disabled. */
  readonly metricsProvider: string | null;
  /** Whether the console's session is on this member now. */
  readonly holdsSession: boolean;
  /** Receives all metrics, if the member reports them. */
  readonly onMonitor?: (monitor: Monitor) => void;
  /** The duration of the previous probe, if the member answered it. */
  readonly lastMs?: number | undefined;
  readonly address?: AddressMonitor;
  readonly shared?: SharedProbe;
  readonly own?: {
    readonly traffic: OwnTraffic;
    /** Returns the fields that change when the console's share is left out. */
    readonly correct: (reading: ProbeReading, counted: CountedTraffic) => Partial<ProbeReading>;
  };
}

/** Retries a transient failure immediately, so that one lost packet does not mark a member as down. */
async function ask(target: ProbeTarget, word: ProbeWord): Promise<WordResult> {
  const once = () => askWord(target.member, target.dialer, word, probeTimeoutMs);
  const first = await once();
  return first instanceof WordError && first.isTransient ? once() : first;
}

/** A member's reply, with its timing and the console's own traffic at that time. */
interface TimedReply<Result> {
  readonly result: Result;
  readonly startedAt: number;
  readonly ms: number;
  readonly own: CountedTraffic | undefined;
}

async function asked<Result>(
  { own }: ProbeTarget,
  connections: 0 | 1,
  question: () => Promise<Result>,
): Promise<TimedReply<Result>> {
  const startedAt = clock.now();
  const counted = own?.traffic.watch(connections);
  const result = await question();
  return {
    result,
    startedAt,
    ms: clock.now() - startedAt,
    own: counted?.(),
  };
}

async function askBoth(
  target: ProbeTarget,
): Promise<[mntr: TimedReply<WordResult>, srvr: TimedReply<WordResult>]> {
  const srvr = asked(target, 1, () => ask(target, 'srvr'));
  await waitAtMost(staggerMs(target.lastMs), srvr);
  return Promise.all([asked(target, 1, () => ask(target, 'mntr')), srvr]);
}

/** The content of a reading. `from` is set if its metrics come from an HTTP endpoint instead of a four-letter word. */
type Interpreted = readonly [
  parts: ReadingParts,
  measured?: typeof nothingMeasured,
  from?: TimedReply<unknown>,
];

/**
 * Takes at most three times `probeTimeoutMs`, twice more for the HTTP endpoints, and sometimes a few seconds to establish
 * who answered. Never throws: failures are in the reading.
 */
export async function probeMember(target: ProbeTarget): Promise<ProbeReading> {
  const at = clock.now();
  const openBefore = target.own?.traffic.openNumbers() ?? [];
  const [mntr, srvr] = await askBoth(target);
  const open = target.own?.traffic.openNumbers().filter((one) => openBefore.includes(one)) ?? [];
  const wasShared = target.address?.isShared === true;
  const round = await roundOf(target, at, { mntr: mntr.result, srvr: srvr.result });
  const lines = round.states[0] ?? (isAnswer(round.srvr) ? parseSrvr(round.srvr.text) : null);
  const [parts, measured, from] = await interpret(target, round.mntr, round.srvr, lines, at);
  const reading = readingOf({ at, probeMs: Math.max(mntr.ms, srvr.ms) + (from?.ms ?? 0) }, parts, measured);
  const wordMs = srvr.result instanceof WordError ? null : (srvr.result.firstByteMs ?? null);
  const { own, startedAt, ms } = from ?? (reading.source === 'mntr' ? mntr : srvr);
  // Assign in place, so that all readings keep the same V8 object shape.
  Object.assign(reading, { wordMs, countedAt: Math.round(startedAt + ms / 2) });
  if (target.address !== undefined && reading.inconclusive === undefined) {
    const addressReply = lines && { reading, srvr: lines, open };
    const askAgain = seriesReader(target.member, target.dialer);
    Object.assign(reading, await target.address.attribute(at, addressReply, askAgain));
  }
  // The address has just turned out to be shared. Probe it again, because the other members behind it may be serving.
  if (isShared(reading) && !wasShared && (reading.role === 'looking' || reading.role === 'readOnly'))
    return probeMember(target);
  // The console's sessions may be on any of the members, so its share is not subtracted.
  if (isShared(reading))
    return target.shared?.complete(reading, round.states, target.address!.isSpread) ?? reading;
  return own === undefined ? reading : Object.assign(reading, target.own!.correct(reading, own));
}

async function roundOf(
  { address, shared, member, dialer }: ProbeTarget,
  at: number,
  { mntr, srvr }: Omit<SharedRound, 'states'>,
): Promise<SharedRound> {
  if (address?.isShared !== true || shared === undefined)
    return { mntr, srvr, states: isAnswer(srvr) ? [parseSrvr(srvr.text)] : [] };
  const askNext = (word: ProbeWord) => askWord(member, inTurn(dialer), word, seriesTimeoutMs);
  return shared.askOthers(at, { mntr, srvr }, askNext, address.isSpread);
}

async function interpret(
  target: ProbeTarget,
  mntr: WordResult,
  srvr: WordResult,
  srvrLines: SrvrAnswer | null,
  at: number,
): Promise<Interpreted> {
  if (isAnswer(mntr)) {
    target.onMonitor?.({ at, read: () => reportedKeys(mntr.text) });
    const values = probedValues(mntr.text);
    const role = roleOf(values.get('server_state') ?? srvrLines?.mode);
    const zxid = srvrLines?.zxid ?? null;
    return [{ zxid, up: true, role, source: 'mntr', fault: null, blindSpots: [] }, fromMonitor(values)];
  }
  // The two words may have reached different members, and the one that failed says nothing about the other.
  if (target.address?.isShared === true && srvrLines !== null && !isRefusal(mntr))
    return [
      { up: true, role: roleOf(srvrLines.mode), source: 'srvr', fault: null, blindSpots: [] },
      fromSrvr(srvrLines),
    ];
  const doubt = [mntr, srvr].find((one): one is WordError => one instanceof WordError && one.isInconclusive);
  if (doubt !== undefined) return [inconclusive(target, doubt)];
  if (isNotServing(mntr) || isNotServing(srvr)) return [notServing(target)];
  const fault = srvr instanceof WordError ? srvr : null;
  if (fault !== null && fault.kind !== 'silent')
    return [target.holdsSession ? sessionOnly(fault) : down(fault)];
  return withoutMntr(target, srvrLines, fault, mntr, at);
}

function inconclusive({ member }: ProbeTarget, error: WordError): ReadingParts {
  return {
    up: false,
    role: 'unknown',
    source: 'none',
    ...faultFields({ code: 'consoleBusy', member: memberName(member) }),
    inconclusive: error.isExhaustion ? 'exhausted' : 'late',
    blindSpots: [],
  };
}

/** A blind spot that no configuration line fixes. */
const spotOf = (what: BlindSpot['what'], faultCode: FaultCode): BlindSpot => ({
  what,
  message: faultMessage(faultCode),
  faultCode,
  enableWith: null,
});

const failure = (what: BlindSpot['what'], faultCode: FaultCode) => ({
  ...faultFields(faultCode),
  blindSpots: [spotOf(what, faultCode)],
});

function notServing({ member }: ProbeTarget): ReadingParts {
  return {
    up: true,
    role: 'looking',
    source: 'srvr',
    ...failure('notServing', { code: 'notServing', member: memberName(member) }),
  };
}

function down(fault: WordError): ReadingParts {
  const silent = silenceOf(fault);
  return {
    up: false,
    role: silent.silence === 'hop' ? 'unknown' : 'down',
    source: 'none',
    ...silent,
    ...failure('unreachable', fault.faultCode),
  };
}

/** The member ignores four-letter words but still holds the console's session, which would notice if it were gone. */
function sessionOnly(fault: WordError): ReadingParts {
  return {
    up: true,
    role: 'unknown',
    source: 'client',
    ...silenceOf(fault),
    ...failure('unreachable', fault.faultCode),
  };
}

/** Explains why mntr failed: it was refused, which a configuration change fixes, or it was not answered. */
function mntrBlindSpot(name: string, mntr: WordResult, productName: string | null): BlindSpot {
  // ClickHouse Keeper refuses a word by closing the connection.
  if (mntr instanceof WordError && mntr.kind === 'silent' && productName === 'ClickHouse Keeper')
    return spotOf('mntr', keeperRefusal(name, ['mntr']).faultCode);
  if (mntr instanceof WordError) return spotOf('mntrUnanswered', mntr.faultCode);
  const message = `${name} refuses the word mntr: percentiles, watches, data size and open files come from it.`;
  return { what: 'mntr', message, enableWith: whitelistLine() };
}

type EndpointReply = TimedReply<Map<string, string> | null>;

/** Reads an HTTP endpoint, if it is the member's own. Returns null if the console does not look for it. */
async function fromEndpoint(
  target: ProbeTarget,
  url: string | null,
  srvr: SrvrAnswer | null,
  fetch: (url: string) => Promise<Map<string, string> | null>,
): Promise<EndpointReply | Rejection | null> {
  if (url === null || target.address?.isShared === true) return null;
  const read = () => asked(target, 0, () => fetch(url));
  return proofOf(target, url).read({ url, read, askSrvr: srvrReader(target.member, target.dialer) }, srvr);
}

function adminBlindSpots(
  { member, adminServer }: ProbeTarget,
  rejection: Rejection | null,
  srvr: SrvrAnswer | null,
): BlindSpot[] {
  const kind = kindOfVersion(srvr?.version ?? null);
  const hasNone = kind !== null && (kind.product === 'keeper' || !isAtLeast(kind.release!, [3, 5, 0]));
  if (rejection === null || hasNone) return [];
  // The URL may have a password.
  const where = new URL(adminServer!).host;
  const spot = { enableWith: null, endpoint: where };
  if (rejection === 'silent')
    return [{ what: 'adminServer', message: `No AdminServer answers at ${where}.`, ...spot }];
  const message = `The AdminServer at ${where} could not be shown to belong to ${memberName(member)}.`;
  return [{ what: 'sharedAdminServer', message, ...spot }];
}

/** Falls back to AdminServer, the Prometheus endpoint, srvr, and finally the fact that connections are accepted. */
async function withoutMntr(
  target: ProbeTarget,
  srvr: SrvrAnswer | null,
  fault: WordError | null,
  mntr: WordResult,
  at: number,
): Promise<Interpreted> {
  const name = memberName(target.member);
  const noMntr = mntrBlindSpot(name, mntr, productNameOf(srvr?.version ?? null));
  const serving = { up: true, role: roleOf(srvr?.mode), zxid: srvr?.zxid ?? null, fault: null } as const;
  const admin = await fromEndpoint(target, target.adminServer, srvr, () => unprovenMonitor(target));
  if (admin !== null && typeof admin !== 'string') {
    const values = admin.result!;
    target.onMonitor?.({ at, read: () => withoutAliases(values) });
    const role = roleOf(values.get('server_state') ?? srvr?.mode);
    return [{ ...serving, role, source: 'adminServer', blindSpots: [] }, fromMonitor(values), admin];
  }
  const blindSpots = [noMntr, ...adminBlindSpots(target, admin, srvr)];
  const scraped = await fromEndpoint(target, target.metricsProvider, srvr, (url) =>
    unprovenMetrics(url, target.dialer),
  );
  // The endpoint reports neither role nor zxid, so these come from srvr if it answered.
  if (scraped !== null && typeof scraped !== 'string') {
    const values = scraped.result!;
    target.onMonitor?.({ at, read: () => withoutAliases(values) });
    const measured = mergeKnown(fromMonitor(values), srvr === null ? null : fromSrvr(srvr));
    return [{ ...serving, source: 'prometheus', blindSpots: [noMntr] }, measured, scraped];
  }
  if (srvr !== null) return [{ ...serving, source: 'srvr', blindSpots }, fromSrvr(srvr)];
  const known = { up: true, role: 'unknown', source: 'client' } as const;
  // The word was not refused but unanswered, so no configuration change is suggested.
  if (fault !== null) return [{ ...known, ...failure('closes', fault.faultCode) }];
  const noSrvr: BlindSpot = {
    what: 'srvr',
    message: `${name} refuses the word srvr.`,
    enableWith: whitelistLine(),
  };
  return [{ ...known, fault: null, blindSpots: [noSrvr, ...blindSpots] }];
}

/** Fills the nulls in `first` from `second`. */
function mergeKnown(
  first: typeof nothingMeasured,
  second: typeof nothingMeasured | null,
): typeof nothingMeasured {
  if (second === null) return first;
  const known = Object.entries(first).filter(([, value]) => value !== null);
  return { ...second, ...(Object.fromEntries(known) as Partial<typeof nothingMeasured>) };
}
