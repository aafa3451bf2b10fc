import fs from 'node:fs';
import path from 'node:path';
import { formatList } from '@/lib/base/format';
import { shellLine } from '@/lib/base/shell-line';
import { isLoadable, type FoundFile } from '@/server/source/data-files';
import { regularNameOf } from '@/server/source/folder-source';
import { conflictText, folderOf, homeOf, isAtHome, isInPlace, type Layout } from '@/server/source/layout';
import { counted } from '../data/progress';
import { ownerCommands } from './inspect-access';
import { loadFolder } from './inspect-data';
import type { MemberFiles } from './inspect-location';
import { servers, type Fault, type Server } from './inspect-report';
import { unpackedNameOf, unpackerOf } from './inspect-unpack';
import type { Findings } from './inspect-volume';

/** Reports misplaced, renamed and compressed files, with commands that put them right and overwrite nothing. */

const epochNames = ['currentEpoch', 'acceptedEpoch', 'currentEpoch.tmp'];
const listedMax = 3;

const epochFilesIn = (folder: string): string[] =>
  epochNames.map((name) => path.join(folder, name)).filter((file) => fs.existsSync(file));

/** The epoch files and myid were usually misplaced together with the snapshots. */
export function memberFilesOf({ snapDir, logDir, snapshots, logs }: Layout): MemberFiles {
  const newest = snapshots.at(-1) ?? logs.at(-1);
  const origin = newest === undefined ? snapDir : folderOf(newest);
  const isLeftBehind = snapshots.length === 0 && epochFilesIn(snapDir).length > 0;
  const epochDir = epochFilesIn(origin).length > 0 && !isLeftBehind ? origin : snapDir;
  const [own, ...others] = [path.dirname(snapDir), origin, path.dirname(origin)].map((folder) =>
    path.join(folder, 'myid'),
  );
  const myidFile = [own!, ...(origin === snapDir ? [] : others)].find((file) => fs.existsSync(file)) ?? own!;
  return { snapDir, logDir, snapshots, logs, epochDir, myidFile };
}

/** The files from other folders than the server's two, which the repairs bring in. */
export function incomingFiles(layout: Layout, { epochDir, snapDir, logDir }: MemberFiles): string[] {
  const files = [...layout.snapshots, ...layout.logs].map((file) => file.path);
  return [...files, ...epochFilesIn(epochDir)].filter(
    (file) => ![snapDir, logDir].includes(path.dirname(file)),
  );
}

function namesOf(files: readonly FoundFile[]): string {
  const more = files.length > listedMax ? [counted(files.length - listedMax, 'more file')] : [];
  return formatList([...files.slice(-listedMax).map((file) => file.path), ...more], 'en');
}

/** Apache reads the zxid between the first two dots, and ignores the rest of the name. */
const isReadByApache = (file: FoundFile): boolean =>
  /^(log|snapshot)\.[0-9a-f]{1,16}(\.|$)/.test(path.basename(file.path));

class Repairs {
  private readonly stamp = new Date().toISOString().replace(/[-:]|\.\d+/g, '');
  private readonly chosen: readonly FoundFile[];

  constructor(
    private readonly layout: Layout,
    private readonly files: MemberFiles,
    /** A server that starts with the folders as they are lacks transactions. */
    private readonly losesData: boolean,
  ) {
    this.chosen = [...layout.snapshots, ...layout.logs];
  }

  /** No server reads a folder inside version-2, and this one needs no permission on the folder above. */
  private asideIn(folder: string): string {
    return path.join(folder, `aside-${this.stamp}`);
  }

  private makeFolder(folder: string): string[] {
    return [shellLine(['mkdir', '-p', folder]), ...ownerCommands(this.layout, [folder])];
  }

  private setAside(files: readonly string[]): string[] {
    return [...Map.groupBy(files, (file) => path.dirname(file))].map(([folder, own]) =>
      [...this.makeFolder(this.asideIn(folder)), shellLine(['mv', '-n', ...own, this.asideIn(folder)])].join(
        ' && ',
      ),
    );
  }

  /** The first step of the advice copies only the server's folders, so files from elsewhere also stay where they are. */
  private bring(files: readonly string[], target: string): string {
    const { snapDir, logDir } = this.layout;
    const isCopied = [snapDir, logDir].some((folder) => files[0]!.startsWith(folder + path.sep));
    return shellLine([...(isCopied ? ['mv', '-n'] : ['cp', '-pn']), ...files, target]);
  }

  private missingHomes(files: readonly FoundFile[]): string[] {
    const homes = new Set(files.map((file) => homeOf(file, this.layout)));
    const missing = [...homes].filter((home) => !fs.existsSync(home));
    return missing.map((home) => this.makeFolder(home).join(' && '));
  }

  /** Apache fails at a log without a header, unless a later log begins before its snapshot. */
  private stopsApache(file: FoundFile): boolean {
    if (!isAtHome(file, this.layout)) return this.isCrossed(file);
    const { snapshots, logs } = this.layout;
    const base = snapshots.findLast((one) => isInPlace(one, this.layout))?.zxid ?? 0n;
    const isOld = logs.some((log) => log.zxid > file.zxid && log.zxid <= base && isReadByApache(log));
    return file.kind === 'log' && file.format !== 'plain' && isReadByApache(file) && !isOld;
  }

  /** Servers refuse logs in the folder of the snapshots, and the reverse. */
  private isCrossed(file: FoundFile): boolean {
    const { snapDir, logDir } = this.layout;
    return !isAtHome(file, this.layout) && [snapDir, logDir].includes(folderOf(file));
  }

  private startsOn(files: readonly FoundFile[], stopsZoodeck: boolean): Server[] {
    const stopsApache = files.some((file) => this.stopsApache(file));
    const isRefused = stopsZoodeck || files.some((file) => file.isRegular && this.isCrossed(file));
    return servers.filter((server) => !(server === 'Zoodeck' ? isRefused : stopsApache));
  }

  private get lacksSnapshot(): boolean {
    const has = (files: readonly FoundFile[]): boolean => files.some((file) => isInPlace(file, this.layout));
    return has(this.layout.logs) && !has(this.layout.snapshots);
  }

  spare(): Fault[] {
    const { spare } = this.layout;
    if (spare.length === 0) return [];
    const text = `Move ${spare.length === 1 ? 'the file' : 'the files'} that the server must not read aside.`;
    return [
      {
        kind: 'spareFile',
        message: `${namesOf(spare)} ${spare.length === 1 ? 'adds' : 'add'} nothing to the other files, but a server may read ${spare.length === 1 ? 'it' : 'them'}.`,
        startsOn: this.startsOn(spare, false),
        repair: { text, commands: this.setAside(spare.map((file) => file.path)) },
      },
    ];
  }

  private companions(): string[] {
    const { epochDir, myidFile, snapDir } = this.files;
    const myid = path.join(path.dirname(snapDir), 'myid');
    return [
      ...(epochDir === snapDir
        ? []
        : [...this.setAside(epochFilesIn(snapDir)), this.bring(epochFilesIn(epochDir), snapDir)]),
      ...(myidFile === myid ? [] : [shellLine(['cp', '-pn', myidFile, myid])]),
    ];
  }

  misplaced(): Fault[] {
    const strays = this.chosen.filter((file) => !isAtHome(file, this.layout));
    if (strays.length === 0) return [];
    const groups = [...Map.groupBy(strays, (file) => `${file.kind} ${folderOf(file)}`).values()];
    const sentences = groups.map(
      ([first, ...rest]) =>
        `${folderOf(first!)} has ${counted(rest.length + 1, first!.kind)}, but the server reads ${first!.kind}s from ${homeOf(first!, this.layout)}.`,
    );
    const moves = groups
      .map((group) => group.filter(({ isRegular }) => isRegular))
      .filter((group) => group.length > 0)
      .map((group) =>
        this.bring(
          group.map((file) => file.path),
          homeOf(group[0]!, this.layout),
        ),
      );
    const needsSnapDir = this.files.epochDir !== this.layout.snapDir && !fs.existsSync(this.layout.snapDir);
    const text =
      'Put the files where the server reads them. If the dataDir and dataLogDir in its zoo.cfg differ from the folders in this report, inspect that zoo.cfg instead.';
    const commands = new Set([
      ...this.missingHomes(strays),
      ...(needsSnapDir ? [this.makeFolder(this.layout.snapDir).join(' && ')] : []),
      ...moves,
      ...this.companions(),
    ]);
    return [
      {
        kind: 'misplaced',
        message: sentences.join(' '),
        startsOn: this.lacksSnapshot ? [] : this.startsOn(strays, false),
        losesData: this.losesData,
        repair: { text, commands: [...commands] },
      },
    ];
  }

  /** The file gets its name only when it is complete. */
  private restore(file: FoundFile): string[] {
    const home = homeOf(file, this.layout);
    if (isLoadable(file)) {
      const target = path.join(home, regularNameOf(file));
      return [this.bring([file.path], target)];
    }
    const unpacker = unpackerOf(file);
    if (unpacker === null) return [];
    const aside = this.asideIn(home);
    const target = path.join(home, unpackedNameOf(file));
    const draft = path.join(aside, `unpacked-${path.basename(target)}`);
    const moves = [
      shellLine(['mv', '-n', draft, target]),
      ...(isAtHome(file, this.layout) || this.isCrossed(file)
        ? [shellLine(['mv', '-n', file.path, aside])]
        : []),
    ];
    const parts = [
      ...this.makeFolder(aside),
      `${shellLine([...unpacker, file.path])} > ${shellLine([draft])}`,
      ...ownerCommands(this.layout, [draft]),
      ...(file.path === target ? moves.toReversed() : moves),
    ];
    return [parts.join(' &&\n')];
  }

  renamed(): Fault[] {
    const files = this.chosen.filter(
      (file) => !file.isRegular && (isLoadable(file) || unpackerOf(file) !== null),
    );
    if (files.length === 0) return [];
    const { snapshots, logs, spare, snapDir } = this.layout;
    const base = snapshots.findLast((one) => isInPlace(one, this.layout))?.zxid ?? -1n;
    const isNeeded = (file: FoundFile): boolean =>
      file.kind === 'log'
        ? !logs.some((log) => log.zxid > file.zxid && log.zxid <= base + 1n) &&
          !spare.some((twin) => twin.isRegular && twin.kind === 'log' && twin.zxid === file.zxid)
        : file.zxid > base && logs.every((log) => log.zxid <= file.zxid);
    const stopsZoodeck = files.some(
      (file) => !file.hasPrefix && isAtHome(file, this.layout) && isNeeded(file),
    );
    const hasApacheSnapshot = snapshots.some(
      (file) => folderOf(file) === snapDir && (file.isRegular || isCopyForApache(file)),
    );
    const starts = this.startsOn(files, stopsZoodeck || this.lacksSnapshot);
    const isMissed = files.some((file) => !isCopyForApache(file));
    return [
      {
        kind: 'renamed',
        message: `${namesOf(files)} ${files.length === 1 ? 'was' : 'were'} compressed or renamed.`,
        startsOn: this.lacksSnapshot && !hasApacheSnapshot ? [] : starts,
        losesData: this.losesData && (isMissed || starts.includes('Zoodeck')),
        repair: {
          text: 'Give the files the names and the format that servers read.',
          commands: files.flatMap((file) => this.restore(file)),
        },
      },
    ];
  }
}

/** Apache reads `log.5.bak` like `log.5`. */
const isCopyForApache = (file: FoundFile): boolean =>
  isReadByApache(file) && file.format === 'plain' && !/\.(gz|snappy)$/i.test(file.path);

function otherData({ conflicts, otherSets, snapDir }: Layout): Findings {
  const fault = (message: string): Fault => ({ kind: 'otherData', message, startsOn: [] });
  const command = (folder: string): string => shellLine(['zkData', 'recover', 'inspect', folder]);
  const later = ({ folder }: Layout['otherSets'][number]): string =>
    `${folder} has later data than ${snapDir}, but no server reads it. Copy both, and move away the set that you do not need.`;
  return {
    faults: [...conflicts.map(conflictText), ...otherSets.filter(({ isLater }) => isLater).map(later)].map(
      fault,
    ),
    notes: otherSets
      .filter(({ isLater }) => !isLater)
      .map(
        ({ folder }) =>
          `${folder} has snapshots or logs too, but no server reads them. To see what they hold, copy them to a new folder, and run ${command('FOLDER')}.`,
      ),
  };
}

/** `lastZxid` is that of the repaired folders. */
export async function layoutFindings(
  layout: Layout,
  files: MemberFiles,
  lastZxid: bigint,
): Promise<Findings> {
  const inPlace = (all: readonly FoundFile[]) => all.filter((file) => isInPlace(file, layout));
  const snapshots = inPlace(layout.snapshots);
  const logs = inPlace(layout.logs);
  const isWhole = snapshots.length + logs.length === layout.snapshots.length + layout.logs.length;
  const now = isWhole ? null : await loadFolder({ snapDir: layout.snapDir, snapshots, logs });
  const losesData = now !== null && (now.isPartial || (now.loaded?.database.lastApplied ?? 0n) < lastZxid);
  const repairs = new Repairs(layout, files, losesData);
  const { faults, notes } = otherData(layout);
  const unknown = [...layout.snapshots, ...layout.logs].filter(({ format }) => format === 'unknown');
  if (unknown.length > 0) notes.push(`No server can read ${namesOf(unknown)}, and none needs to.`);
  return { faults: [...repairs.spare(), ...repairs.misplaced(), ...repairs.renamed(), ...faults], notes };
}
