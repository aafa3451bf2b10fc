import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';

import { earlierSpansFolder } from '@/lib/data/history/spans';
import { epochOf, formatZxid, parseZxid } from '@/lib/protocol/zxid';
import { imageAt } from '@/server/recorder/images';
import type { LoadedSource } from '@/server/source/source';
import { lockName } from '@/server/storage/files';
import { lockHolder } from '@/server/storage/lock';
import { specialPaths, type DataTree } from '@/server/tree/data-tree';
import { column, noSlot } from '@/server/tree/node-store';
import { checkLeftovers } from '../data/verify-names';
import { loadFolder } from './inspect-data';
import { defaultMaxBuffer, FileCheck } from './inspect-files';
import { historyOf } from './inspect-history';
import {
  existingFolders,
  findMemberFiles,
  namesIn,
  votersIn,
  type MemberFiles,
  type MemberSettings,
} from './inspect-location';
import { reportWith, servers, type Fault, type MemberReport } from './inspect-report';
import { checkEpochs, checkMyid, checkSpace, folderState, writerOf } from './inspect-volume';

/** Reports on one member's folder. It only reads. */

const treeMarksMax = 16;
const topLevelMax = 1_000;

function faultText({ kind, message, startsOn, losesData = false }: Fault): string {
  if (kind === 'noData' || kind === 'noLogs' || kind === 'noSnapshot') return message;
  const stopped = servers.filter((server) => !startsOn.includes(server));
  const verb = (list: readonly string[], one: string, many: string): string =>
    `${stopped.length === 0 ? 'All servers' : list.join(' and ')} ${list.length === 1 ? one : many}`;
  if (startsOn.length === 0) return `${message} No server starts with this data.`;
  const starting = `${verb(startsOn, 'starts', 'start')} anyway${losesData ? ', but without some of the data' : ''}.`;
  if (stopped.length === 0) return `${message} ${starting}`;
  return `${message} ${verb(stopped, 'does', 'do')} not load it. ${starting}`;
}

function missingFileFaults(files: MemberFiles, loaded: LoadedSource | null, isPartial: boolean): Fault[] {
  const { snapshots, logs, snapDir, logDir } = files;
  const danger = 'If the path is correct, the member lost its volume, and would start with an empty tree.';
  if (snapshots.length + logs.length === 0) {
    const state = fs.existsSync(snapDir) ? 'has no snapshot and no log' : 'does not exist';
    return [{ kind: 'noData', message: `${snapDir} ${state}. ${danger}`, startsOn: [] }];
  }
  if (snapshots.length === 0) {
    const advice =
      loaded === null || isPartial
        ? 'The logs lack the first transactions, so snapshot.trust.empty would lose data. If this is a dataLogDir, name the dataDir, and pass this folder with --log-dir.'
        : 'The logs begin with the first transaction, as after an upgrade from 3.4, so snapshot.trust.empty=true can load them.';
    return [
      {
        kind: 'noSnapshot',
        message: `${snapDir} has no snapshot, so no server starts with its default settings. ${advice}`,
        startsOn: [],
      },
    ];
  }
  if (logs.length === 0 && logDir !== snapDir && !fs.existsSync(logDir)) {
    const message = `${logDir} does not exist. If the path is correct, the writes after the last snapshot are lost.`;
    return [{ kind: 'noLogs', message, startsOn: servers, losesData: true }];
  }
  if (loaded?.facts.zxid !== '0x0' || snapshots.some(({ zxid }) => zxid > 0n)) return [];
  return [{ kind: 'noData', message: `${snapDir} has no transactions. ${danger}`, startsOn: servers }];
}

function topLevelSlots({ nodes }: DataTree): number[] | null {
  const root = nodes.find('/');
  if (nodes.get(root, column.numChildren) > topLevelMax) return null;
  const slots: number[] = [];
  for (let slot = nodes.get(root, column.firstChild); slot !== noSlot; slot = nodes.get(slot, column.next))
    if (nodes.getLong(slot, column.czxid) > 0n) slots.push(slot);
  return slots;
}

/** The creation of some znodes shows a shared history, even after the logs are purged. */
function treeFacts({
  database: { tree },
}: LoadedSource): Pick<MemberReport, 'marks' | 'voters' | 'topLevel'> {
  const { nodes } = tree;
  const czxidOf = (slot: number): string => formatZxid(nodes.getLong(slot, column.czxid));
  const top = topLevelSlots(tree);
  const marked = new Set(top);
  for (const slot of nodes.walk()) {
    if (marked.size >= (top?.length ?? 0) + treeMarksMax) break;
    if (nodes.getLong(slot, column.czxid) > 0n) marked.add(slot);
  }
  // not wide: a time in milliseconds.
  const times = [...marked].map(
    (slot) => [czxidOf(slot), Number(nodes.getLong(slot, column.ctime))] as const,
  );
  const topLevel = top && { creates: nodes.get(nodes.find('/'), column.cversion), czxids: top.map(czxidOf) };
  const config = imageAt(tree, specialPaths.config);
  return { marks: Object.fromEntries(times), topLevel, voters: votersIn(String(config?.data ?? '')) };
}

function folderNotes(files: MemberFiles, settings: MemberSettings, check: FileCheck): string[] {
  const notes: string[] = [];
  for (const folder of existingFolders(files))
    checkLeftovers(folder, (_level, message) => message.includes(lockName) || notes.push(message));
  if (files.snapshots.length > 0 && files.logs.length === 0 && settings.dataLogDir === undefined)
    notes.push(
      'The folder has no transaction logs. If the member has a dataLogDir, pass it with --log-dir: the last zxid is too low without it.',
    );
  if (settings.isMaxBufferInZooCfg === true && check.largestBytes > defaultMaxBuffer)
    notes.push(
      `The data needs the jute.maxbuffer of zoo.cfg, but Apache ignores that key there. It needs the JVM flag -Djute.maxbuffer=${settings.maxBuffer}.`,
    );
  return notes;
}

async function inspectFiles(folder: string, settings: MemberSettings, files: MemberFiles) {
  const check = new FileCheck(files, settings.maxBuffer ?? defaultMaxBuffer);
  await check.run();
  const { loaded, isPartial, endZxid, faults: dataFaults } = await loadFolder(files);
  const { faults, notes } = check;
  const lastZxid = parseZxid(loaded?.facts.zxid ?? '') ?? 0n;
  // A damaged log explains the gap.
  const hasDamagedLog = faults.some(({ losesData }) => losesData === true);
  faults.push(...dataFaults.filter(({ kind }) => kind !== 'gap' || !hasDamagedLog));
  faults.push(...missingFileFaults(files, loaded, isPartial));
  const { note, ...epochs } = checkEpochs(files, lastZxid, check);
  const myid = checkMyid(files, check);
  const home = path.dirname(files.snapDir);
  const isRecorder = path.basename(home) === 'tree' && fs.existsSync(path.join(home, '..', 'changes'));
  checkSpace(files, check.base === null ? 0 : fs.statSync(check.base.path).size, check);
  const others = folderNotes(files, settings, check);
  if (isRecorder && namesIn(earlierSpansFolder(home)).length > 0)
    notes.push(
      `This is the recorder's current tree. Earlier ones are in ${earlierSpansFolder(home)}, and zkData recover build --at TIME finds them.`,
    );
  notes.push(...(note === null ? others : [note, ...others.filter((one) => !/currentEpoch\.tmp/.test(one))]));
  const losesData = isPartial || faults.some((fault) => fault.losesData === true);
  const current = epochs.currentEpoch ?? 0;
  // The epoch file vouches for the data only if nothing before that epoch may be missing.
  const isEpochBacked =
    !losesData &&
    files.logs.length > 0 &&
    (check.emptyTail === null || epochOf(check.emptyTail.zxid) >= current);
  const tree = loaded === null ? { marks: {}, voters: [], topLevel: null } : treeFacts(loaded);
  const at = loaded?.facts.at ?? null;
  const committed = check.committedZxid < lastZxid ? check.committedZxid : lastZxid;
  return reportWith({
    folder,
    loads: !isPartial && faults.every(({ startsOn }) => startsOn.length === servers.length),
    lastZxid: formatZxid(lastZxid),
    faults: faults.map(faultText),
    faultDetails: faults.map((one) => ({ ...one, startsOn: [...one.startsOn], losesData: !!one.losesData })),
    notes,
    host: os.hostname(),
    inspectedAt: new Date().toISOString(),
    isRecorder,
    myid,
    ...epochs,
    dataEpoch: Math.max(epochOf(lastZxid), isEpochBacked ? current : 0),
    lastWriteAt: at === null ? null : new Date(at).toISOString(),
    znodes: loaded?.facts.znodes ?? 0,
    isPartial,
    seenZxid: formatZxid(endZxid),
    // An observer receives only committed transactions.
    committedZxid: formatZxid(isRecorder ? lastZxid : committed),
    neededMaxBuffer: check.neededMaxBuffer,
    snapDir: files.snapDir,
    logDir: files.logDir,
    folders: existingFolders(files),
    logs: files.logs.length,
    voters: settings.voters.length > 0 ? settings.voters : tree.voters,
    history: loaded && historyOf(files, loaded.database.tree, lastZxid),
    marks: { ...tree.marks, ...check.marks },
    topLevel: isPartial ? null : tree.topLevel,
  });
}

export async function inspectFolder(folder: string, settings: MemberSettings): Promise<MemberReport> {
  const files = await findMemberFiles(settings);
  const before = folderState(files);
  const report = await inspectFiles(folder, settings, files);
  const holder = lockHolder(files.snapDir);
  const writer = typeof holder === 'number' ? holder : writerOf(files);
  if (writer === null && folderState(files) === before) {
    const doubt =
      'A server in another container or on another host has locked the folder. Check that it is stopped.';
    return holder === 'unknown' ? { ...report, notes: [doubt, ...report.notes] } : report;
  }
  const sign =
    writer === null ? 'Files changed while they were read' : `Process ${writer} is using the folder`;
  const note = `${sign}, so the member is still running, and files may look cut off. Stop it before you change the folder.`;
  return { ...report, isRunning: true, notes: [note, ...report.notes] };
}
