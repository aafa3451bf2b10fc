import fs from 'node:fs';
import path from 'node:path';
import { formatBytes } from '@/lib/base/format';
import { epochOf, formatZxid } from '@/lib/protocol/zxid';
import { namesIn } from '@/server/source/data-files';
import type { Folders } from '@/server/storage/files';
import { firstLine, parseEpoch } from '../data/verify-names';
import { existingFolders, type MemberFiles } from './inspect-location';
import type { Fault } from './inspect-report';

/** Checks what surrounds the snapshots and logs: myid, the epoch files, free space, and a server that still runs. */

export interface Findings {
  readonly faults: Fault[];
  readonly notes: string[];
}

export function checkMyid({ myidFile: file }: MemberFiles, { faults }: Findings): string | null {
  const text = firstLine(file);
  if (text === null || /^-?\d{1,19}$/.test(text)) return text && String(BigInt(text));
  const message = `${file} holds ${JSON.stringify(text.slice(0, 40))}, which is not a server id.`;
  faults.push({ kind: 'myid', message, startsOn: [] });
  return null;
}

/** Follows Apache's QuorumPeer.loadDataBase, and EpochFiles. */
export function checkEpochs({ epochDir }: MemberFiles, lastZxid: bigint, { faults }: Findings) {
  const fault = (message: string, startsOn: Fault['startsOn']): void =>
    void faults.push({ kind: 'epoch', message, startsOn });
  const read = (name: string): number | null => {
    const text = firstLine(path.join(epochDir, name));
    const epoch = text === null ? null : parseEpoch(text);
    if (text !== null && epoch === null)
      fault(`${path.join(epochDir, name)} holds ${JSON.stringify(text.slice(0, 40))}, not an epoch.`, []);
    return epoch;
  };
  const currentEpoch = read('currentEpoch');
  const acceptedEpoch = read('acceptedEpoch');
  const ofLast = epochOf(lastZxid);
  const current = currentEpoch ?? ofLast;
  const pending =
    current < ofLast ? parseEpoch(firstLine(path.join(epochDir, 'currentEpoch.tmp')) ?? '') : null;
  if (current < ofLast && pending === null)
    fault(
      `The epoch in ${path.join(epochDir, 'currentEpoch')} is ${current}, which is older than the last zxid ${formatZxid(lastZxid)} (epoch ${ofLast}).`,
      ['Zoodeck'],
    );
  if ((acceptedEpoch ?? ofLast) < (pending ?? current))
    fault(
      `${path.join(epochDir, 'acceptedEpoch')} is ${acceptedEpoch ?? 'missing'}, but the current epoch is ${pending ?? current}.`,
      acceptedEpoch === null || current <= ofLast ? ['Zoodeck'] : [],
    );
  const note = `currentEpoch is ${current}, but Apache 3.8 and 3.9 take ${pending} from currentEpoch.tmp. Keep that file.`;
  return { currentEpoch, acceptedEpoch, note: pending === null ? null : note };
}

/** Enough for the lock, the epoch files and the start of a log. */
const startBytes = 16 << 10;
const logStepBytes = 64 << 20;

function isReadOnly(folder: string): boolean {
  try {
    fs.accessSync(folder, fs.constants.W_OK);
    return false;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EROFS';
  }
}

export function checkSpace(files: MemberFiles, snapshotBytes: number, { faults, notes }: Findings): void {
  const volumes = new Set<number>();
  for (const folder of existingFolders(files)) {
    const { dev } = fs.statSync(folder);
    const { bavail, bsize, blocks, files: inodes, ffree } = fs.statfsSync(folder);
    // Read-only images and some network shares report no free space.
    if (volumes.has(dev) || blocks === 0 || isReadOnly(folder)) continue;
    volumes.add(dev);
    const needed = startBytes + (folder === files.snapDir ? snapshotBytes : 0);
    const hasInodes = inodes === 0 || ffree > 0;
    const free = hasInodes ? `${formatBytes(bavail * bsize, 'en')} free` : 'no free inodes';
    if (!hasInodes || bavail * bsize < needed) {
      const message = `The disk of ${folder} is full: it has ${free}. A server must write a snapshot and a log there.`;
      faults.push({ kind: 'diskFull', message, startsOn: [] });
    } else if (bavail * bsize < needed + logStepBytes) notes.push(`The disk of ${folder} has only ${free}.`);
  }
}

/** Changes if any file does. */
export function folderState({ snapDir, logDir }: Folders): string {
  const files = [snapDir, logDir].flatMap((folder) => namesIn(folder).map((name) => path.join(folder, name)));
  return files.map((file) => `${file} ${fs.statSync(file, { throwIfNoEntry: false })?.mtimeMs}`).join();
}
