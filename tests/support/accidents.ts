import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { gzipSync } from 'node:zlib';
import { listLogs, listSnapshots } from '@/server/storage/blocking';
import type { MemberReport } from '@/server/tools/recover/inspect-report';

/** What operators do to the folders of a stopped member that has a separate dataLogDir. None of it destroys data. */

export interface Volumes {
  readonly dataDir: string;
  readonly logDir: string;
}

export const inner = (top: string): string => path.join(top, 'version-2');
export const logsOf = ({ logDir }: Volumes): string[] => listLogs(inner(logDir)).map((log) => log.path);
export const snapshotsOf = ({ dataDir }: Volumes): string[] =>
  listSnapshots(inner(dataDir)).map((snapshot) => snapshot.path);

const contentsOf = (folder: string): string[] =>
  fs.readdirSync(folder).map((name) => path.join(folder, name));

export function moveInto(files: readonly string[], folder: string): void {
  fs.mkdirSync(folder, { recursive: true });
  for (const file of files) fs.renameSync(file, path.join(folder, path.basename(file)));
}

export function gzip(file: string, target = `${file}.gz`): void {
  const packed = gzipSync(fs.readFileSync(file));
  fs.rmSync(file);
  fs.writeFileSync(target, packed);
}

const rename = (file: string, suffix: string): void => fs.renameSync(file, file + suffix);

interface Accident {
  /** The kinds of the faults, in their order. */
  readonly kinds: string;
  readonly apply: (volumes: Volumes) => void;
}

const accident = (kinds: string, apply: Accident['apply']): Accident => ({ kinds, apply });

export const accidents: Readonly<Record<string, Accident>> = {
  'logs in dataDir': accident('misplaced', (one) => {
    moveInto(logsOf(one), inner(one.dataDir));
    fs.rmSync(one.logDir, { recursive: true });
  }),
  'snapshots in dataLogDir': accident('misplaced', (one) => moveInto(snapshotsOf(one), inner(one.logDir))),
  'the newest log in dataDir': accident('misplaced', (one) =>
    moveInto(logsOf(one).slice(-1), inner(one.dataDir)),
  ),
  'logs in both folders': accident('spareFile', (one) => {
    for (const log of logsOf(one)) fs.copyFileSync(log, path.join(inner(one.dataDir), path.basename(log)));
  }),
  'an interrupted move of the logs': accident('spareFile misplaced', (one) => {
    const log = logsOf(one).at(-1)!;
    fs.copyFileSync(log, path.join(inner(one.dataDir), path.basename(log)));
    fs.truncateSync(log, 100);
  }),
  'swapped folders': accident('misplaced', ({ dataDir, logDir }) => {
    rename(dataDir, '.swap');
    fs.renameSync(logDir, dataDir);
    fs.renameSync(`${dataDir}.swap`, logDir);
  }),
  'files one level too deep': accident('misplaced', ({ dataDir, logDir }) => {
    for (const top of [dataDir, logDir]) moveInto(contentsOf(inner(top)), inner(inner(top)));
  }),
  'files one level too high': accident('misplaced', ({ dataDir, logDir }) => {
    for (const top of [dataDir, logDir]) moveInto(contentsOf(inner(top)), top);
  }),
  'logs one level too high': accident('misplaced', (one) => moveInto(logsOf(one), one.logDir)),
  'a dataDir inside the dataDir': accident('misplaced', ({ dataDir }) => {
    moveInto(contentsOf(dataDir), path.join(dataDir, '1'));
    fs.mkdirSync(inner(dataDir));
  }),
  'a compressed newest log': accident('renamed', (one) => gzip(logsOf(one).at(-1)!)),
  'a compressed log in the middle': accident('renamed', (one) => {
    for (const snapshot of snapshotsOf(one).slice(1)) moveInto([snapshot], path.join(one.dataDir, 'old'));
    gzip(logsOf(one).at(-2)!);
  }),
  'only compressed logs': accident('renamed', (one) => logsOf(one).forEach((log) => gzip(log))),
  'a compressed log under its old name': accident('renamed', (one) =>
    gzip(logsOf(one).at(-1)!, logsOf(one).at(-1)),
  ),
  'a log in a tar archive': accident('renamed', (one) => {
    const log = logsOf(one).at(-1)!;
    execFileSync('tar', ['-czf', `${log}.tar.gz`, '-C', path.dirname(log), path.basename(log)]);
    fs.rmSync(log);
  }),
  'a compressed copy of a log': accident('spareFile', (one) => {
    const log = logsOf(one).at(-1)!;
    fs.writeFileSync(`${log}.gz`, gzipSync(fs.readFileSync(log)));
  }),
  'an interrupted gunzip': accident('spareFile renamed', (one) => {
    const log = logsOf(one).at(-1)!;
    fs.writeFileSync(`${log}.gz`, gzipSync(fs.readFileSync(log)));
    fs.truncateSync(log, 40);
  }),
  'a compressed log in dataDir': accident('misplaced renamed', (one) => {
    const log = logsOf(one).at(-1)!;
    gzip(log, path.join(inner(one.dataDir), `${path.basename(log)}.gz`));
  }),
  'a log named .bak': accident('renamed', (one) => rename(logsOf(one).at(-1)!, '.bak')),
  'a log named -old': accident('renamed', (one) => rename(logsOf(one).at(-1)!, '-old')),
  'snapshots named _old': accident('renamed', (one) =>
    snapshotsOf(one).forEach((file) => rename(file, '_old')),
  ),
  'compressed snapshots under their old names': accident('renamed', (one) => {
    for (const file of snapshotsOf(one)) gzip(file, file);
  }),
};

/** Runs the repairs as an operator would, and stops at the first command that fails. */
export function runRepairs({ faultDetails }: MemberReport): void {
  const commands = faultDetails.flatMap(({ repair }) => repair?.commands ?? []);
  execFileSync('sh', ['-c', commands.map((command) => `{ ${command}\n} || exit 1`).join('\n')]);
}

/** The checksums of all files below `root`. */
export function checksumsIn(root: string): string[] {
  return fs
    .readdirSync(root, { recursive: true, encoding: 'utf8' })
    .map((name) => path.join(root, name))
    .filter((file) => fs.statSync(file).isFile())
    .map((file) => createHash('sha1').update(fs.readFileSync(file)).digest('hex'))
    .sort();
}
