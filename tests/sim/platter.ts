import type { ConfigStore } from '@/server/peer/ports';
import type { QuorumConfig } from '@/server/quorum/contract';
import { parseQuorumText } from '@/server/quorum/quorum-config';
import { adler32 } from '@/server/storage/adler32';
import type { Folders } from '@/server/storage/files';
import { FileSystem } from './file-system';
import type { Random } from './random';
import type { SimStorage } from './storage';
import { Violation } from './world';

/** A member's persistent state across restarts, and what the checks expect of it. */
export class Platter {
  files: FileSystem;
  readonly folders: Folders;
  /** The highest epoch ever accepted, which acceptedEpoch must equal. */
  promise = -1;
  /** A start must find this transaction, because the storage reported it as synced. */
  atLeast = 0n;
  /** A start must find no later transaction: any such was never written, or was truncated. */
  atMost = 0n;
  /** The text of the dynamic file and of `.dynamic.next`; null if no operator has written one yet. */
  config: string | null = null;
  nextConfig: string | null = null;
  /** `db.autocreate`: whether a start without data begins with an empty tree. */
  dbAutocreate = true;

  constructor(private readonly random: Random) {
    this.files = new FileSystem(random);
    this.folders = {
      snapDir: '/data/version-2',
      logDir: random.pick(['/data/version-2', '/logs/version-2']),
    };
  }

  wipe(): void {
    this.files = new FileSystem(this.random);
    this.atLeast = this.atMost = 0n;
    this.promise = -1;
  }

  /** The text of a file next to the snapshots, as it survives any power loss. */
  durableText(name: string): string | undefined {
    return this.files.durableNames.get(`${this.folders.snapDir}/${name}`)?.durable.toString();
  }

  /** The configs that a start finds. A last-seen config is ignored unless it is newer than the active one. */
  readConfigs(): { readonly config: QuorumConfig; readonly lastSeen: QuorumConfig | null } {
    if (this.config === null) throw new Violation('a server starts without a config');
    const config = parseQuorumText(this.config);
    const next = this.nextConfig === null ? null : parseQuorumText(this.nextConfig);
    return { config, lastSeen: next !== null && next.version > config.version ? next : null };
  }

  /**
   * The last transaction that survives any power loss. Does not use the production log reader, because that may be the
   * bug.
   */
  get last(): bigint {
    let last = 0n;
    for (const [name, file] of this.files.durableNames) {
      file.noted ??= lastIn(name, file.durable);
      if (file.noted > last) last = file.noted;
    }
    return last;
  }
}

function lastIn(name: string, bytes: Buffer): bigint {
  const snapshot = /\/snapshot\.([0-9a-f]+)/.exec(name);
  if (snapshot !== null) return BigInt(`0x${snapshot[1]}`);
  if (!name.includes('/log.')) return 0n;
  let last = -1;
  for (let at = 16; at + 12 < bytes.length;) {
    const end = at + 12 + bytes.readUInt32BE(at + 8);
    if (bytes[end] !== 0x42 || adler32(bytes, at + 12, end) !== bytes.readUInt32BE(at + 4)) break;
    last = at;
    at = end + 1;
  }
  return last < 0 ? 0n : bytes.readBigInt64BE(last + 24);
}

/** The configuration files. Power may fail before and after each step of server/config/dynamic-config. */
export class SimConfigStore implements ConfigStore {
  constructor(
    private readonly platter: Platter,
    private readonly storage: SimStorage,
    private readonly committed: (config: QuorumConfig) => void,
  ) {}

  private step(change: () => void): void {
    const { saves, disk } = this.storage;
    saves.add(() => disk.quickly(['write', '/conf/zoo.cfg'], change));
  }

  commit(config: QuorumConfig): void {
    const { platter } = this;
    this.committed(config);
    this.step(() => (platter.config = config.toText()));
    this.step(() => {
      const { nextConfig } = platter;
      if (nextConfig !== null && parseQuorumText(nextConfig).version <= config.version)
        platter.nextConfig = null;
    });
  }

  setNext(config: QuorumConfig): void {
    this.step(() => (this.platter.nextConfig = config.toText()));
  }

  clearNext(): void {
    this.step(() => (this.platter.nextConfig = null));
  }
}
