import fs from 'node:fs';
import path from 'node:path';
import { escapeProperty, parseProperties } from '@/lib/base/properties';
import type { QuorumConfig, QuorumServer, ServerId } from '@/server/quorum/contract';
import { isQuorumKey } from '@/server/quorum/quorum-config';
import { replaceFile } from '@/lib/store/files/durable-file';
import { withDataFolders } from './data-folder';
import { readTextFile } from '@/lib/store/files/text-file';

/**
 * What a reconfig leaves on disk (Apache's QuorumPeerConfig.writeDynamicConfig and editStaticConfig): the members in
 * `zoo.cfg.dynamic.<version hex>`, zoo.cfg pointing at that file and rid of what it says, and, while a config is proposed
 * and not committed, `zoo.cfg.dynamic.next`. As Apache's, a rewritten zoo.cfg loses its comments; the file as the operator
 * wrote it is kept as `zoo.cfg.bak`. Each file appears whole and synced, the dynamic one before zoo.cfg names it.
 */
export class DynamicConfigStore {
  private seen: QuorumConfig | null;

  /** `file` null keeps nothing: a server that was not started from a file. `next`: what its `.dynamic.next` says. */
  constructor(
    private readonly file: string | null,
    private readonly serverId: ServerId,
    next: QuorumConfig | null,
  ) {
    this.seen = next;
  }

  get next(): QuorumConfig | null {
    return this.seen;
  }

  /** Seen and not committed. */
  setNext(config: QuorumConfig): void {
    this.seen = config;
    if (this.file !== null) replaceFile(`${this.file}.dynamic.next`, sortedLines(config, true));
  }

  commit(config: QuorumConfig): void {
    if (this.file !== null) this.write(this.file, config);
    if (this.seen !== null && this.seen.version <= config.version) this.clearNext();
  }

  /** What was seen comes to nothing, or is committed. */
  clearNext(): void {
    this.seen = null;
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
