import { copyFileSync, linkSync, mkdirSync } from 'node:fs';
import path from 'node:path';
import type { LoadedSource } from '@/server/source/source';
import { writeSnapshot } from '@/server/storage/snapshot-writer';
import { specialPaths } from '@/server/tree/data-tree';
import { noSlot } from '@/server/tree/node-store';
import { emptyValue } from '@/server/tree/value-store';

const orphanTimeoutMs = 30_000;

/** Writes the tree into the empty data folders of a sandbox's members. */
export async function seedSandbox(loaded: LoadedSource, dataDirs: readonly string[]): Promise<void> {
  const { database, newestZxid } = loaded;
  const { tree } = database;
  // A snapshot omits znodes that are newer than its zxid, and a leader at zxid 0 sends no tree to an empty learner.
  tree.setLastZxid(newestZxid > 0n ? newestZxid : 1n);
  // Clients and the recorder would follow these addresses to the original ensemble.
  const config = tree.nodes.find(specialPaths.config);
  if (config !== noSlot) tree.nodes.setData(config, emptyValue);
  // Servers drop ephemerals without a session when they start. With one, they end like all others.
  for (const owner of tree.ephemeralOwners().keys())
    if (database.sessions.get(owner) === undefined) database.sessions.add(owner, orphanTimeoutMs, 0);
  const [snapDir, ...others] = dataDirs.map((folder) => path.join(folder, 'version-2'));
  for (const folder of [snapDir!, ...others]) mkdirSync(folder, { recursive: true });
  const options = { snapDir: snapDir!, compression: 'none', hasDigest: false, isUrgent: true } as const;
  const file = await writeSnapshot(database.beginSnapshot(), options);
  for (const copy of others.map((folder) => path.join(folder, path.basename(file)))) {
    try {
      linkSync(file, copy);
    } catch {
      copyFileSync(file, copy);
    }
  }
}
