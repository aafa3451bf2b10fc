import { z } from 'zod';
import { StorageError } from '@/server/storage/errors';
import { historyFacts, zxidText as zxid } from './history-facts';

/** The facts about one data folder. Saved reports have the same shape, so new fields need defaults. */

export const servers = ['Apache 3.8', 'Apache 3.9', 'Zoodeck'] as const;
export type Server = (typeof servers)[number];

export type FaultKind =
  | 'noData'
  | 'noLogs'
  | 'noSnapshot'
  | 'snapshotDamaged'
  | 'logHeader'
  | 'logCutOff'
  | 'logDamaged'
  | 'gap'
  | 'digestMismatch'
  | 'digestBreak'
  | 'epoch'
  | 'myid'
  | 'maxBuffer'
  | 'diskFull'
  | 'access'
  | 'misplaced'
  | 'renamed'
  | 'spareFile'
  | 'otherData'
  | 'unread';

export interface Fault {
  readonly kind: FaultKind;
  readonly message: string;
  /** The servers that start in spite of this fault. */
  readonly startsOn: readonly Server[];
  /** Part of the data is missing or wrong, even on a server that starts. */
  readonly losesData?: boolean;
  /** What removes the fault without losing anything. The report describes the data as it is after that. */
  readonly repair?: z.infer<typeof repair>;
}

const optional = <Type extends z.ZodType>(type: Type) => type.nullable().default(null);
const absolutePath = z.string().regex(/^(\/|[a-z]:\\|\\\\)/i, 'must be an absolute path');
const serverId = z.string().regex(/^-?\d{1,19}$/, 'must be a server id');

const repair = z.object({ text: z.string(), commands: z.array(z.string()) });

const memberReport = z.object({
  folder: z.string(),
  /** Every server starts, and has the folder's data. A healthy folder of 3.4 counts too. */
  loads: z.boolean(),
  lastZxid: zxid,
  faults: z.array(z.string()),
  /** One entry for each of `faults`. */
  faultDetails: z
    .array(
      z.object({
        kind: z.string(),
        startsOn: z.array(z.string()),
        losesData: z.boolean(),
        repair: optional(repair),
      }),
    )
    .default([]),
  notes: z.array(z.string()).default([]),
  host: optional(z.string()),
  inspectedAt: optional(z.iso.datetime({ offset: true })),
  /** The saved report that this entry was read from. */
  report: optional(z.string()),
  isRecorder: z.boolean().default(false),
  isRunning: z.boolean().default(false),
  /** Its zoo.cfg has no server.N line. */
  hasNoPeers: z.boolean().default(false),
  myid: optional(serverId),
  currentEpoch: optional(z.int()),
  acceptedEpoch: optional(z.int()),
  /** The epoch of the leader whose history the recoverable data is. Null means the epoch of `lastZxid`. */
  dataEpoch: optional(z.int()),
  lastWriteAt: optional(z.iso.datetime({ offset: true })),
  znodes: optional(z.int()),
  /** Only a part of the tree can be recovered. */
  isPartial: z.boolean().default(false),
  /** Files could not be read, so the folder may have any data. Nothing may be decided until it is inspected again. */
  isUnread: z.boolean().default(false),
  /** The highest zxid that any file shows, recoverable or not. */
  seenZxid: zxid.default('0x0'),
  /** The last transaction that a quorum is known to have committed. */
  committedZxid: zxid.default('0x0'),
  /** The value of jute.maxbuffer that the data needs, if that is above the limit. */
  neededMaxBuffer: optional(z.int()),
  snapDir: optional(absolutePath),
  logDir: optional(absolutePath),
  /** Those of the two folders that exist. */
  folders: z.array(absolutePath).default([]),
  logs: optional(z.int()),
  /** There are snapshots but no logs, and no zoo.cfg rules out a separate dataLogDir. */
  mayHaveLogDir: z.boolean().default(false),
  /** The `version-2.*` folders with data beside the member's own. */
  asideFolders: z.array(absolutePath).default([]),
  clientPort: optional(z.int()),
  /** From zoo.cfg, or else as stored in the tree. */
  voters: z.array(z.object({ id: serverId, peer: z.string(), client: z.string().nullable() })).default([]),
  /** Null if no tree can be read, and in reports of earlier releases. */
  history: optional(historyFacts),
  /** The times of some transactions, by zxid. Folders with one history agree on them. */
  marks: z.record(zxid, z.number()).default({}),
  /** Trees that were replaced, or largely lost, and that `build --at ZXID` still finds in the files. */
  earlierTrees: z
    .array(z.object({ zxid, at: optional(z.iso.datetime({ offset: true })), znodes: z.int() }))
    .default([]),
  /** From zoo.cfg, or else as stored in the tree. They need new folders too. */
  observerIds: z.array(serverId).default([]),
  /** How many top-level znodes were ever created, and the czxids of those that exist. Null if there are too many. */
  topLevel: optional(z.object({ creates: z.int(), czxids: z.array(zxid) })),
});
export type MemberReport = z.infer<typeof memberReport>;

export const reportWith = (fields: z.input<typeof memberReport>): MemberReport => memberReport.parse(fields);

function faultText({ kind, message, startsOn, losesData = false }: Fault): string {
  if (/^(noData|noLogs|noSnapshot|access|otherData|unread)$/.test(kind)) return message;
  const stopped = servers.filter((server) => !startsOn.includes(server));
  const verb = (list: readonly string[], one: string, many: string): string =>
    `${stopped.length === 0 ? 'All servers' : list.join(' and ')} ${list.length === 1 ? one : many}`;
  if (startsOn.length === 0) return `${message} No server starts with this data.`;
  const starting = `${verb(startsOn, 'starts', 'start')} anyway${losesData ? ', but without some of the data' : ''}.`;
  if (stopped.length === 0) return `${message} ${starting}`;
  return `${message} ${verb(stopped, 'does', 'do')} not load it. ${starting}`;
}

export const faultFields = (faults: readonly Fault[]) => ({
  faults: faults.map(faultText),
  faultDetails: faults.map((one) => ({ ...one, startsOn: [...one.startsOn], losesData: !!one.losesData })),
});

const savedReport = z.object({ members: z.array(memberReport).min(1) });

function objectsIn(text: string): unknown[] {
  try {
    return [JSON.parse(text)];
  } catch {
    // `cat` may have joined several reports.
    return text.split(/^\ufeff?(?=\{)/m).map((part) => JSON.parse(part) as unknown);
  }
}

export function parseReports(text: string, name: string): MemberReport[] {
  const invalid = (reason: string): StorageError =>
    new StorageError(`${name} is not a report of zkData recover inspect --json: ${reason}.`);
  if (text.trim() === '') throw invalid('it is empty');
  let objects: unknown[];
  try {
    objects = objectsIn(text.trim());
  } catch {
    throw invalid('it is not valid JSON, or is cut off');
  }
  return objects.flatMap((object) => {
    const { data, error } = savedReport.safeParse(object);
    if (data !== undefined) return data.members.map((one) => ({ ...one, report: one.report ?? name }));
    const [issue] = error.issues;
    throw invalid(`${issue!.path.join('.') || 'its content'}: ${issue!.message}`);
  });
}

export const hasFault = (member: MemberReport, kind: FaultKind): boolean =>
  member.faultDetails.some((fault) => fault.kind === kind);

export const hasData = (member: MemberReport): boolean => BigInt(member.lastZxid) > 0n;

/** Folders often have the same name on every host. */
export function labelOf({ folder, host, myid, report }: MemberReport): string {
  const origin = [myid && `myid ${myid}`, host && `on ${host}`, `from ${report}`].filter(Boolean);
  return report === null ? folder : `${folder} (${origin.join(', ')})`;
}

/** The folder of a new server has no data either, but it has a snapshot, and loads. */
export const hasNoFiles = (member: MemberReport): boolean => hasFault(member, 'noData') && !member.loads;
