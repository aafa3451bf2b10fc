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
 * Each file is replaced atomically and synced, the dynamic one first.
 */
export class DynamicConfigStore {
  private proposed: QuorumConfig | null;

  /** With a null `file`, nothing is written. `next` is the content of `.dynamic.next`. */
  constructor(
    private readonly file: string | null,
    private readonly serverId: ServerId,
    next: QuorumConfig | null,
  ) {
    this.proposed = next;
  }

  get next(): QuorumConfig | null {
    return this.proposed;
  }

  /** Stores a config that is proposed but not committed. */
  setNext(config: QuorumConfig): void {
    this.proposed = config;
    if (this.file !== null) replaceFile(`${this.file}.dynamic.next`, sortedLines(config, true));
  }

  commit(config: QuorumConfig): void {
    if (this.file !== null) this.write(this.file, config);
    if (this.proposed !== null && this.proposed.version <= config.version) this.clearNext();
  }

  /** Removes the proposed config, after it was abandoned or committed. */
  clearNext(): void {
    this.proposed = null;
    if (this.file !== null) fs.rmSync(`${this.file}.dynamic.next`, { force: true });
  }

  private write(file: string, config: QuorumConfig): void {
    const dynamicFile = `${path.resolve(file)}.dynamic.${BigInt.asUintN(64, config.version).toString(16)}`;
    replaceFile(dynamicFile, sortedLines(config, false));
    const text = readTextFile(file);
    const settings = parseProperties(text);
    if ([...settings.keys()].some(isQuorumKey)) replaceFile(`${file}.bak`, text);
    replaceFile(
      file,
      staticText(withDataFolders(settings, text), dynamicFile, config.servers.get(this.serverId)),
    );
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
