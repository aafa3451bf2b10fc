import { HeldOutput } from '@/server/peer/held-output';
import type { DiskFile, OpenMode } from '@/server/storage/disk';
import { EpochFiles } from '@/server/storage/epochs';
import { LogFile } from '@/server/storage/log-file';
import { LogWriter } from '@/server/storage/log-writer';
import { Storage } from '@/server/storage/storage';
import { SimDisk } from './disk';
import type { BugName } from './faults';
import { replace } from './replace';

/** Bugs injected into server/storage for one run: a method is replaced, or one of its disk calls is skipped. */

type Undo = () => void;

/** Overrides the operations of the opened files that `isMeant` selects. */
function changeFiles(
  isMeant: (name: string, mode: OpenMode) => boolean,
  change: (file: DiskFile) => Partial<DiskFile>,
): Undo {
  return replace(
    SimDisk.prototype,
    'open',
    (original) =>
      async function (name, mode) {
        const file = await original.call(this, name, mode);
        return isMeant(name, mode) ? { ...file, ...change(file) } : file;
      },
  );
}

const both =
  (...undos: Undo[]): Undo =>
  () =>
    undos.forEach((undo) => undo());

export const storageBugs: Partial<Record<BugName, () => Undo>> = {
  acknowledgesUnsynced: () =>
    replace(
      LogFile,
      'create',
      (original) =>
        function (disk, path, _forceSync, preAllocBytes) {
          return original.call(this, disk, path, false, preAllocBytes);
        },
    ),
  forgetsAcceptedEpoch: () =>
    replace(
      EpochFiles.prototype,
      'setAcceptedEpoch',
      () =>
        function (epoch) {
          this['accepted'] = epoch;
        },
    ),
  waitsForNothing: () =>
    replace(
      LogWriter.prototype,
      'whenSynced',
      () =>
        function (done) {
          this['disk'].after(0, done);
        },
    ),
  truncatesNothing: () => replace(Storage.prototype, 'truncate', () => (zxid) => Promise.resolve(zxid)),
  forgetsLogName: () =>
    replace(
      SimDisk.prototype,
      'syncFolder',
      (original) =>
        function (folder, done) {
          if (folder.startsWith('/logs')) done(null);
          else original.call(this, folder, done);
        },
    ),
  namesUnsyncedSnapshot: () =>
    changeFiles(
      (name) => name.endsWith('.unfinished'),
      () => ({ sync: (done) => done(null) }),
    ),
  ignoresWriteErrors: () =>
    replace(
      LogFile.prototype,
      'append',
      (original) =>
        function (bytes, done) {
          original.call(this, bytes, () => done(null));
        },
    ),
  ignoresShortWrites: () =>
    changeFiles(
      () => true,
      (file) => ({
        write: (bytes, position, done) => file.write(bytes, position, (error) => done(error, bytes.length)),
      }),
    ),
  zeroesOverEntries: () =>
    replace(
      LogFile.prototype,
      'append',
      (original) =>
        function (bytes, done) {
          if (this['zeroing'] !== null) this['zeroedTo'] = Infinity;
          original.call(this, bytes, done);
        },
    ),
  keepsTornEnd: () => {
    let isTorn = false;
    // Recovery copies a torn tail just before it truncates the log.
    const follows = (name: string): boolean => {
      const was = isTorn;
      isTorn = name.includes('/torn.');
      return was;
    };
    return changeFiles(
      (name, mode) => follows(name) && mode === 'update',
      () => ({ resize: async () => {} }),
    );
  },
  forgetsRemovals: () => {
    let hasRemoved = false;
    return both(
      replace(
        SimDisk.prototype,
        'remove',
        (original) =>
          async function (name) {
            await original.call(this, name);
            hasRemoved = true;
            // The caller's next step comes before any other event.
            process.nextTick(() => (hasRemoved = false));
          },
      ),
      replace(
        SimDisk.prototype,
        'syncFolder',
        (original) =>
          function (folder, done) {
            if (hasRemoved) done(null);
            else original.call(this, folder, done);
          },
      ),
    );
  },
  trustsCache: () => replace(SimDisk.prototype, 'syncFile', () => async () => {}),
  speaksBeforeSaving: () => replace(HeldOutput.prototype, 'run', () => (output) => output()),
};
