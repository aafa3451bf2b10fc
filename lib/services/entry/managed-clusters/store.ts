import 'server-only';
import { createCipheriv, createDecipheriv, randomBytes } from 'node:crypto';
import { mkdirSync, readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import { z } from 'zod';
import { ApiError } from '@/lib/api/errors';
import type { FormEntry } from '@/lib/api/managed-clusters';
import { parseStored } from '@/lib/base/stored-json';
import { consoleHost, onStop } from '@/lib/config/host';
import { singleton } from '@/lib/config/singleton';
import { readStoredClusters, type StoredCluster, storedClustersFile } from '@/lib/config/stored-clusters';
import type { LostClusterFile } from '@/lib/services/core/clusters/stored-cluster-state';
import { replaceFile } from '@/lib/store/files/durable-file';
import { addressOf, type Secrets, type SplitEntry } from './secrets';
import { asDiskRefusal } from '@/lib/services/core/disk/refusal';
import { isDiskFailure } from '@/lib/store/sqlite/disk-failure';

/** Stores the clusters from the form. Their secrets are encrypted with AES-256-GCM, and the key has its own file. */

const cipherName = 'aes-256-gcm';
const keyBytes = 32;
const nonceBytes = 12;
const tagBytes = 16;
const removedIdsMax = 20_000;
const ownerOnly = 0o600;
const storedSecrets = z.record(z.string(), z.string());

export interface FormCluster {
  readonly stored: StoredCluster;
  /** Null if they cannot be decrypted. */
  readonly secrets: Secrets | null;
}

/** Secrets are bound to this text, so an address that is edited in the file does not get them. */
const boundTo = (entry: FormEntry): Buffer => Buffer.from(`${entry.id}\n${addressOf(entry)}`);

function encrypt(key: Buffer, { entry, secrets }: SplitEntry): string {
  const nonce = randomBytes(nonceBytes);
  const cipher = createCipheriv(cipherName, key, nonce).setAAD(boundTo(entry));
  const text = Buffer.concat([cipher.update(JSON.stringify(secrets), 'utf8'), cipher.final()]);
  return Buffer.concat([nonce, cipher.getAuthTag(), text]).toString('base64');
}

function decrypt(key: Buffer | null, { entry, secrets }: StoredCluster): Secrets | null {
  if (secrets === null) return {};
  if (key === null) return null;
  const bytes = Buffer.from(secrets, 'base64');
  try {
    const cipher = createDecipheriv(cipherName, key, bytes.subarray(0, nonceBytes), {
      authTagLength: tagBytes,
    })
      .setAAD(boundTo(entry))
      .setAuthTag(bytes.subarray(nonceBytes, nonceBytes + tagBytes));
    const text = Buffer.concat([cipher.update(bytes.subarray(nonceBytes + tagBytes)), cipher.final()]);
    return parseStored(storedSecrets, text.toString('utf8'), 'secrets');
  } catch {
    return null;
  }
}

interface FileCheck {
  /** The files with which the next start would lose clusters that are in use now. */
  readonly lost: readonly LostClusterFile['name'][];
  /** The key is back, so that secrets could be decrypted again. */
  readonly hasRecovered: boolean;
}

function versionOf(file: string): string {
  const stats = statSync(file, { throwIfNoEntry: false });
  return [stats?.ino, stats?.size, stats?.ctimeMs].join();
}

class ClusterStore {
  clusters: readonly FormCluster[];
  private removedIds: readonly string[];
  private readonly file: string;
  private readonly keyFile: string;
  private checked: { readonly version: string; readonly lost: FileCheck['lost'] } | null = null;

  constructor(private readonly dataDir: string) {
    this.file = storedClustersFile(dataDir);
    this.keyFile = path.join(path.dirname(this.file), 'clusters.key');
    const { clusters, removedIds } = readStoredClusters(dataDir);
    const key = this.keyOrNull();
    this.clusters = clusters.map((stored) => ({ stored, secrets: decrypt(key, stored) }));
    this.removedIds = removedIds;
  }

  find(id: string | undefined): FormCluster | undefined {
    return this.clusters.find(({ stored }) => stored.entry.id === id);
  }

  /** Adds the entry, or replaces the one with its id. */
  put(split: SplitEntry): void {
    const { entry, secrets } = split;
    const secretNames = Object.keys(secrets).sort();
    const encrypted = secretNames.length === 0 ? null : this.writing(() => encrypt(this.ensureKey(), split));
    const cluster = { stored: { entry, secretNames, secrets: encrypted }, secrets };
    const before = this.find(entry.id);
    this.write(
      before === undefined
        ? [...this.clusters, cluster]
        : this.clusters.with(this.clusters.indexOf(before), cluster),
      this.removedIds.filter((id) => id !== entry.id),
    );
  }

  remove(id: string): void {
    const others = this.clusters.filter(({ stored }) => stored.entry.id !== id);
    this.write(others, [...this.removedIds, id].slice(-removedIdsMax));
  }

  /** Compares the files with what is in memory. They are read only after a change. */
  checkFiles(): FileCheck {
    if (this.clusters.length === 0) return { lost: [], hasRecovered: false };
    const version = `${versionOf(this.file)} ${versionOf(this.keyFile)}`;
    if (version === this.checked?.version) return { lost: this.checked.lost, hasRecovered: false };
    const key = this.keyOrNull();
    const before = this.clusters;
    const read = before.map(({ stored }) => decrypt(key, stored));
    const isKeyLost = before.some(({ secrets }, index) => secrets !== null && read[index] === null);
    const hasRecovered = before.some(({ secrets }, index) => secrets === null && read[index] !== null);
    this.clusters = before.map(({ stored, secrets }, index) => ({
      stored,
      secrets: secrets ?? read[index]!,
    }));
    const lost: FileCheck['lost'] = [
      ...(this.isStored() ? [] : ['clusters.json' as const]),
      ...(isKeyLost ? ['clusters.key' as const] : []),
    ];
    this.checked = { version, lost };
    return { lost, hasRecovered };
  }

  private isStored(): boolean {
    try {
      const ids = new Set(readStoredClusters(this.dataDir).clusters.map(({ entry }) => entry.id));
      return this.clusters.every(({ stored }) => ids.has(stored.entry.id));
    } catch {
      return false;
    }
  }

  private keyOrNull(): Buffer | null {
    try {
      return this.readKey();
    } catch (error) {
      consoleHost().log.error({ event: 'clusterKeyUnreadable', err: error }, 'clusters.key cannot be read');
      return null;
    }
  }

  private write(clusters: readonly FormCluster[], removedIds: readonly string[]): void {
    const content = { version: 1, clusters: clusters.map(({ stored }) => stored), removedIds };
    this.writing(() => replaceFile(this.file, `${JSON.stringify(content)}\n`, undefined, ownerOnly));
    this.clusters = clusters;
    this.removedIds = removedIds;
  }

  /** Returns null if the key is missing or damaged. Throws if it is unreadable, because it must then not be replaced. */
  private readKey(): Buffer | null {
    try {
      const key = Buffer.from(readFileSync(this.keyFile, 'utf8'), 'base64');
      return key.length === keyBytes ? key : null;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'ENOENT') return null;
      throw error;
    }
  }

  private ensureKey(): Buffer {
    const known = this.readKey();
    if (known !== null) return known;
    const key = randomBytes(keyBytes);
    replaceFile(this.keyFile, `${key.toString('base64')}\n`, undefined, ownerOnly);
    return key;
  }

  private writing<T>(work: () => T): T {
    const folder = path.dirname(this.file);
    try {
      mkdirSync(folder, { recursive: true, mode: 0o700 });
      return work();
    } catch (cause) {
      if (isDiskFailure(cause)) throw asDiskRefusal(cause, 'The change was not saved');
      const { code = 'unknown error' } = cause as NodeJS.ErrnoException;
      const message = `The change was not saved, because the console cannot write in ${folder} (${code}).`;
      throw new ApiError('NOT_KEPT', message, {}, { cause });
    }
  }
}

export const clusterStore = singleton<ClusterStore>('clusterStore', () => {
  const { settings } = consoleHost();
  onStop('caches', clusterStore.drop);
  return new ClusterStore(settings.dataDir);
});
