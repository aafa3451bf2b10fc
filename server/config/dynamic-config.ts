import fs from 'node:fs';
import path from 'node:path';
import { escapeProperty, parseProperties } from '@/lib/base/properties';
import type { QuorumConfig, QuorumServer, ServerId } from '@/server/quorum/contract';
import { isQuorumKey } from '@/server/quorum/quorum-config';
import { replaceFile } from '@/lib/store/files/durable-file';
import { withDataFolders } from './data-folder';
import { readTextFile } from '@/lib/store/files/text-file';

/**
 * Writes the files of a reconfig (Apache's QuorumPeerConfig.writeDynamicConfig and editStaticConfig). The members go
 * into `zoo.cfg.dynamic.<version hex>`, and zoo.cfg refers to that file instead of listing them. An uncommitted config
 * is in `zoo.cfg.dynamic.next`. As in Apache, zoo.cfg loses its comments, and the original is kept as `zoo.cfg.bak`.
 * Each file is replaced atomically and synced, the dynamic one first. If the folder is read-only, the member logs the
 * error and continues, as Apache's does. After a restart it learns the current config from the other members.
 */
export class DynamicConfigStore {
  private proposed: QuorumConfig | null;

  /** With a null `file`, nothing is written. `next` is the content of `.dynamic.next`. */
  constructor(
    private readonly file: string | null,
    private readonly serverId: ServerId,
    next: QuorumConfig | null,
    private readonly report: (sentence: string) => void = () => {},
  ) {
    this.proposed = next;
  }

  get next(): QuorumConfig | null {
    return this.proposed;
  }

  /** Stores a config that is proposed but not committed. */
  setNext(config: QuorumConfig): void {
    this.proposed = config;
    this.onDisk((file) => replaceLike(dynamicModel(file), `${file}.dynamic.next`, sortedLines(config, true)));
  }

  commit(config: QuorumConfig): void {
    this.onDisk((file) => this.write(file, config));
    if (this.proposed !== null && this.proposed.version <= config.version) this.clearNext();
  }

  /** Removes the proposed config, after it was abandoned or committed. */
  clearNext(): void {
    this.proposed = null;
    this.onDisk((file) => fs.rmSync(`${file}.dynamic.next`, { force: true }));
  }

  private onDisk(change: (file: string) => void): void {
    if (this.file === null) return;
    try {
      change(this.file);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).syscall === undefined) throw error;
      this.report(
        `The configuration of the ensemble cannot be saved beside ${this.file}, so it applies only until this server restarts: ${(error as Error).message}.`,
      );
    }
  }

  private write(file: string, config: QuorumConfig): void {
    const dynamicFile = `${path.resolve(file)}.dynamic.${BigInt.asUintN(64, config.version).toString(16)}`;
    replaceLike(dynamicModel(file), dynamicFile, sortedLines(config, false));
    const text = readTextFile(file);
    const settings = parseProperties(text);
    if ([...settings.keys()].some(isQuorumKey)) replaceLike(file, `${file}.bak`, text);
    replaceLike(
      file,
      file,
      staticText(withDataFolders(settings, text), dynamicFile, config.servers.get(this.serverId)),
    );
  }
}

/** Returns the file whose permissions a new dynamic file gets: the current dynamic file, or else zoo.cfg. */
function dynamicModel(file: string): string {
  const current = parseProperties(readTextFile(file)).get('dynamicConfigFile')?.trim();
  return current !== undefined && fs.existsSync(current) ? current : file;
}

/** Replaces `file`, and gives it the mode and owner of `model`, because zoo.cfg may contain passwords. */
function replaceLike(model: string, file: string, text: string): void {
  const { mode, uid, gid } = fs.statSync(model);
  const unfinished = `${file}.tmp`;
  // A leftover file would keep its own mode.
  fs.rmSync(unfinished, { force: true });
  try {
    replaceFile(file, text, unfinished, mode & 0o777);
  } finally {
    fs.rmSync(unfinished, { force: true });
  }
  try {
    // The umask may have removed permissions.
    fs.chmodSync(file, mode & 0o777);
    fs.chownSync(file, -1, gid);
    fs.chownSync(file, uid, -1);
  } catch {
    // Only root may change the owner, and some file systems have no permissions.
  }
}

/** Lines sorted as text, without a line end after the last. */
function sortedLines(config: QuorumConfig, withVersion: boolean): string {
  const lines = config.toText().split('\n');
  return lines
    .filter((line) => withVersion || !line.startsWith('version='))
    .sort()
    .join('\n');
}

function staticText(
  settings: ReadonlyMap<string, string>,
  dynamicFile: string,
  ownLine: QuorumServer | undefined,
): string {
  const moved = new Set(['dynamicConfigFile', 'peerType']);
  const erase = (key: string): void => void moved.add(key).add(`${key}Address`);
  if ((ownLine?.clientAddress ?? null) !== null) erase('clientPort');
  if ((ownLine?.secureClientAddress ?? null) !== null) erase('secureClientPort');
  const kept = [...settings].filter(([key]) => !isQuorumKey(key) && !moved.has(key));
  return [...kept, ['dynamicConfigFile', dynamicFile] as const]
    .map(([key, value]) => `${escapeProperty(key)}=${escapeProperty(value.trim())}\n`)
    .join('');
}
