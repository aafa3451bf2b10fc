import fs from 'node:fs/promises';
import path from 'node:path';
import { promisify } from 'node:util';
import { escapeProperty, parseProperties } from '@/lib/base/properties';
import type { QuorumConfig, QuorumServer, ServerId } from '@/server/quorum/contract';
import { isQuorumKey } from '@/server/quorum/quorum-config';
import { moveFile, syncFolder } from '@/lib/store/files/durable-file';
import { zooCfgText } from '@/lib/store/files/text-file';
import { withDataFolders } from './data-folder';

/**
 * Writes the files of a reconfig (Apache's QuorumPeerConfig.writeDynamicConfig and editStaticConfig). The members go into
 * `zoo.cfg.dynamic.<version hex>`, and zoo.cfg refers to that file instead of listing them. An uncommitted config is in
 * `zoo.cfg.dynamic.next`. As in Apache, zoo.cfg loses its comments, and the original is kept as `zoo.cfg.bak`. Each file
 * is replaced atomically and synced, the dynamic one first. If the folder is read-only, the member logs the error and
 * continues, as Apache's does. After a restart it learns the current config from the other members. The reply to a
 * reconfig can arrive a moment before zoo.cfg is rewritten.
 */
export class DynamicConfigStore {
  private proposed: QuorumConfig | null;

  /** With a null `file`, nothing is written. `next` is the content of `.dynamic.next`. */
  constructor(
    private readonly file: string | null,
    private readonly serverId: ServerId,
    next: QuorumConfig | null,
    private readonly saves: { add(save: () => Promise<void>): void },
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
    this.onDisk(async (file) =>
      replaceLike(await dynamicModel(file), `${file}.dynamic.next`, sortedLines(config, true)),
    );
  }

  commit(config: QuorumConfig): void {
    this.onDisk((file) => this.write(file, config));
    if (this.proposed !== null && this.proposed.version <= config.version) this.clearNext();
  }

  /** Removes the proposed config, after it was abandoned or committed. */
  clearNext(): void {
    this.proposed = null;
    this.onDisk((file) => fs.rm(`${file}.dynamic.next`, { force: true }));
  }

  private onDisk(change: (file: string) => Promise<void>): void {
    const { file } = this;
    if (file === null) return;
    this.saves.add(() =>
      change(file).catch((error: NodeJS.ErrnoException) => {
        if (error.syscall === undefined) throw error;
        this.report(
          `The configuration of the ensemble cannot be saved beside ${file}, so it applies only until this server restarts: ${error.message}.`,
        );
      }),
    );
  }

  private async write(file: string, config: QuorumConfig): Promise<void> {
    const dynamicFile = `${path.resolve(file)}.dynamic.${BigInt.asUintN(64, config.version).toString(16)}`;
    await replaceLike(await dynamicModel(file), dynamicFile, sortedLines(config, false));
    const text = await readText(file);
    const settings = parseProperties(text);
    if (settings.keys().some(isQuorumKey)) await replaceLike(file, `${file}.bak`, text);
    const resolved = await withDataFolders(settings, text);
    await replaceLike(file, file, staticText(resolved, dynamicFile, config.servers.get(this.serverId)));
  }
}

const readText = async (file: string): Promise<string> => zooCfgText(await fs.readFile(file));

/** Returns the file whose permissions a new dynamic file gets: the current dynamic file, or else zoo.cfg. */
async function dynamicModel(file: string): Promise<string> {
  const settings = parseProperties(await readText(file));
  const current = settings.get('dynamicConfigFile')?.trim() ?? file;
  return fs.access(current).then(
    () => current,
    () => file,
  );
}

/** Replaces `file`, and gives it the mode and owner of `model`, because zoo.cfg may contain passwords. */
async function replaceLike(model: string, file: string, text: string): Promise<void> {
  const { mode, uid, gid } = await fs.stat(model);
  const unfinished = `${file}.tmp`;
  // A leftover file would keep its own mode.
  await fs.rm(unfinished, { force: true });
  try {
    const handle = await fs.open(unfinished, 'w', mode & 0o777);
    await handle
      .writeFile(text)
      .then(() => handle.sync())
      .finally(() => handle.close());
    await moveFile(unfinished, file);
    await promisify(syncFolder)(path.dirname(path.resolve(file)));
  } finally {
    await fs.rm(unfinished, { force: true });
  }
  try {
    // The umask may have removed permissions.
    await fs.chmod(file, mode & 0o777);
    await fs.chown(file, -1, gid);
    await fs.chown(file, uid, -1);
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
