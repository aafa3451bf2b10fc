import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';

import { earlierSpansFolder } from '@/lib/data/history/spans';
import { epochOf, formatZxid, parseZxid, zxidCounter } from '@/lib/protocol/zxid';
import { imageAt } from '@/server/recorder/images';
import { earlierTreeText, findEarlierTrees } from '@/server/recover/earlier-trees';
import { namesIn } from '@/server/source/data-files';
import { layoutOf, type Layout } from '@/server/source/layout';
import { membersIn } from '@/server/source/members';
import { placesOf } from '@/server/source/places';
import type { LoadedSource } from '@/server/source/source';
import { statOf } from '@/server/storage/blocking';
import { lockName } from '@/server/storage/files';
import { specialPaths, type DataTree } from '@/server/tree/data-tree';
import { column, noSlot } from '@/server/tree/node-store';
import { holdData } from '../data/hold-data';
import { checkLeftovers } from '../data/verify-names';
import { accessFindings, deniedIn } from './inspect-access';
import { loadFolder } from './inspect-data';
import { defaultMaxBuffer, FileCheck } from './inspect-files';
import { historyOf } from './inspect-history';
import {
  asideFoldersOf,
  existingFolders,
  membership,
  type MemberFiles,
  type MemberSettings,
} from './inspect-location';
import { incomingFiles, layoutFindings, memberFilesOf } from './inspect-repairs';
import { faultFields, reportWith, servers, type Fault, type MemberReport } from './inspect-report';
import { UnreadError, withUnpacked } from './inspect-unpack';
import { unreadReport } from './inspect-unread';
import { doubtText } from '../folder-refusal';
import { folderUse, usersOf } from '../folder-use';
import { checkEpochs, checkMyid, checkSpace, folderState } from './inspect-volume';

/** Reports on one member's folder. It only reads. */

const treeMarksMax = 16;
const topLevelMax = 1_000;

/** ZooKeeper 3.4 writes its first snapshot after about snapCount transactions. Logs with digests are from 3.6 or later. */
const isHealthy34 = ({ snapshots }: MemberFiles, loaded: LoadedSource | null, isPartial: boolean): boolean =>
  snapshots.length === 0 && loaded !== null && !isPartial && loaded.database.drift() === null;

const upgradeNote =
  'The folder has no snapshot yet, which is normal for ZooKeeper 3.4: the logs have the whole tree, and 3.4 starts with them. A later release, or Zoodeck, needs -Dzookeeper.snapshot.trust.empty=true (from 3.5.6) until it has written a snapshot. Remove the flag then.';

function missingFileFaults(files: MemberFiles, loaded: LoadedSource | null, isPartial: boolean): Fault[] {
  const { snapshots, logs, snapDir, logDir } = files;
  const danger = 'If the path is correct, the member lost its volume, and would start with an empty tree.';
  if (snapshots.length + logs.length === 0) {
    const state = fs.existsSync(snapDir) ? 'has no snapshot and no log' : 'does not exist';
    return [{ kind: 'noData', message: `${snapDir} ${state}. ${danger}`, startsOn: [] }];
  }
  if (isHealthy34(files, loaded, isPartial)) return [];
  if (snapshots.length === 0) {
    const advice =
      loaded === null || isPartial
        ? 'The logs lack the first transactions, so snapshot.trust.empty would lose data. If this is a dataLogDir, name the dataDir, and pass this folder with --log-dir.'
        : 'The logs begin with the first transaction, so snapshot.trust.empty=true can load them.';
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
}: LoadedSource): Pick<MemberReport, 'marks' | 'voters' | 'observerIds' | 'topLevel'> {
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
  return { marks: Object.fromEntries(times), topLevel, ...membership(membersIn(String(config?.data ?? ''))) };
}

function folderNotes(files: MemberFiles, settings: MemberSettings, check: FileCheck): string[] {
  const notes: string[] = [];
  for (const folder of existingFolders(files))
    checkLeftovers(
      folder,
      (level, message) => level !== 'note' || message.includes(lockName) || notes.push(message),
    );
  if (path.basename(files.snapDir) !== 'version-2' || path.basename(files.logDir) !== 'version-2')
    notes.push(
      'These files are taken for a copy. A server reads only the folder version-2 in its dataDir and dataLogDir.',
    );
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

async function inspectFiles(folder: string, settings: MemberSettings, layout: Layout, files: MemberFiles) {
  const check = new FileCheck(files, settings.maxBuffer ?? defaultMaxBuffer);
  await check.run();
  const { loaded, isPartial, endZxid, faults: dataFaults, found } = await loadFolder(files);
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
  checkSpace(files, check.base === null ? 0 : statOf(check.base.path).size, check);
  const others = folderNotes(files, settings, check);
  if (isRecorder && namesIn(earlierSpansFolder(home)).length > 0)
    notes.push(
      `This is the recorder's current tree. Earlier ones are in ${earlierSpansFolder(home)}, and zkData recover build --at TIME finds them.`,
    );
  notes.push(...(note === null ? others : [note, ...others.filter((one) => !/currentEpoch\.tmp/.test(one))]));
  const losesData = isPartial || faults.some((fault) => fault.losesData === true);
  if (isHealthy34(files, loaded, isPartial)) notes.push(upgradeNote);
  const earlier = found && loaded && !isPartial && !isRecorder ? await findEarlierTrees(found, loaded) : null;
  notes.push(...(earlier?.trees.map(earlierTreeText) ?? []), ...(earlier?.notes ?? []));
  const access = accessFindings(files, lastZxid, incomingFiles(layout, files));
  const placement = await layoutFindings(layout, files, lastZxid);
  // The repairs must run in this order. They come before the other faults, which describe the repaired folder.
  faults.unshift(...access.faults, ...placement.faults);
  notes.push(...access.notes, ...placement.notes);
  const current = epochs.currentEpoch ?? 0;
  // The epoch file vouches for the data only if nothing before that epoch may be missing.
  const isEpochBacked =
    !losesData &&
    files.logs.length > 0 &&
    (check.emptyTail === null || epochOf(check.emptyTail.zxid) >= current);
  const tree = loaded === null ? { marks: {}, ...membership([]), topLevel: null } : treeFacts(loaded);
  const { voters, observerIds = [] } = settings.voters.length > 0 ? settings : tree;
  const at = loaded?.facts.at ?? null;
  const committed = check.committedZxid < lastZxid ? check.committedZxid : lastZxid;
  return reportWith({
    folder,
    loads:
      !isPartial &&
      faults.every(({ startsOn }) => startsOn.length === servers.length) &&
      !placement.faults.some((fault) => fault.losesData === true),
    lastZxid: formatZxid(lastZxid),
    ...faultFields(faults),
    notes,
    host: os.hostname(),
    inspectedAt: new Date().toISOString(),
    isRecorder,
    hasNoPeers: settings.hasNoPeers,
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
    mayHaveLogDir:
      files.snapshots.length > 0 &&
      files.logs.length === 0 &&
      files.logDir === files.snapDir &&
      settings.isConfigured !== true &&
      (lastZxid === 0n || zxidCounter(lastZxid) !== 0n),
    asideFolders: asideFoldersOf(files),
    clientPort: settings.clientPort,
    voters,
    observerIds,
    earlierTrees: (earlier?.trees ?? []).map((one) => ({
      zxid: formatZxid(one.zxid),
      at: one.atMs === null ? null : new Date(one.atMs).toISOString(),
      znodes: one.znodes,
    })),
    history: loaded && found && (await historyOf(found, loaded.database.tree, lastZxid)),
    marks: { ...tree.marks, ...check.marks },
    topLevel: isPartial ? null : tree.topLevel,
  });
}

async function inspectLayout(folder: string, settings: MemberSettings): Promise<MemberReport> {
  using held = await holdData(placesOf(settings));
  const layout = layoutOf(settings);
  const before = folderState(layout);
  const report = await withUnpacked(layout, async ({ snapshots, logs, original }) => {
    const files = { ...memberFilesOf(layout), snapshots, logs };
    const read = await inspectFiles(folder, settings, layout, files);
    return { ...read, faults: read.faults.map(original), notes: read.notes.map(original) };
  });
  const use = folderUse([layout.snapDir, layout.logDir]);
  const writer = usersOf(use)[0]?.pid ?? null;
  if (use.state !== 'used' && held.isUsed !== true && folderState(layout) === before) {
    if (use.state === 'free') return report;
    return { ...report, notes: [`${doubtText(use.doubt)} Check that none does.`, ...report.notes] };
  }
  const sign =
    use.state === 'used'
      ? `${writer === null ? 'A process' : `Process ${writer}`} is using the folder`
      : 'Files changed while they were read';
  const note = `${sign}, so the member is still running. Do not change the folder while it runs.`;
  return { ...report, isRunning: true, notes: [note, ...report.notes] };
}

export async function inspectFolder(folder: string, given: MemberSettings): Promise<MemberReport> {
  const dataLogDir = given.dataLogDir && path.resolve(given.dataLogDir);
  const settings = { ...given, dataDir: path.resolve(given.dataDir), dataLogDir };
  try {
    return await inspectLayout(folder, settings);
  } catch (error) {
    const reason = error instanceof UnreadError ? error.message : deniedIn(error);
    if (reason === null) throw error;
    return unreadReport(folder, settings, reason);
  }
}
