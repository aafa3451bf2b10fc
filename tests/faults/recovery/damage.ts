import fs from 'node:fs';
import path from 'node:path';
import { listSnapshots } from '@/server/storage/blocking';
import { logFileName, snapshotFileName } from '@/server/storage/files';

/** A stopped member's `version-2` folders, and its last logged transaction. */
export interface Files {
  readonly snapDir: string;
  readonly logDir: string;
  readonly zxid: bigint;
}

export interface Damage {
  /** A member with this damage can get its data from the others. */
  one(files: Files): void;
  /** If all members have it, something must be left to build from. The default is `one`. */
  all?(files: Files): void;
  /** The errors with which a member may refuse to start. */
  readonly messages: readonly string[];
}

export const noSnapshot = ['No snapshot found, but there are log entries', 'holds no snapshot, but'];

const logWithoutHeader = (bytes: number): Damage => ({
  one: ({ logDir, zxid }) => fs.writeFileSync(path.join(logDir, logFileName(zxid + 1n)), Buffer.alloc(bytes)),
  messages: ['has invalid magic number 0', 'java.io.EOFException'],
});

const shortSnapshot = (share: number): Damage => ({
  one({ snapDir }) {
    for (const file of listSnapshots(snapDir))
      fs.truncateSync(file.path, Math.floor(fs.statSync(file.path).size * share));
  },
  all({ snapDir, zxid }) {
    const bytes = fs.readFileSync(listSnapshots(snapDir).at(-1)!.path);
    fs.writeFileSync(
      path.join(snapDir, snapshotFileName(zxid, 'none')),
      bytes.subarray(0, Math.floor(bytes.length * share)),
    );
  },
  messages: [noSnapshot[0]!, 'can be read; the newest is'],
});

export const damages = {
  emptyLog: logWithoutHeader(0),
  zeroedLog: logWithoutHeader(65_536),
  emptySnapshot: shortSnapshot(0),
  cutSnapshot: shortSnapshot(0.6),
  oldEpoch: {
    one: ({ snapDir }) => fs.writeFileSync(path.join(snapDir, 'currentEpoch'), '0'),
    messages: ['is older than the last zxid'],
  },
} satisfies Record<string, Damage>;
