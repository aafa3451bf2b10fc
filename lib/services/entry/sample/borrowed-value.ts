import 'server-only';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { z } from 'zod';
import { parseStored } from '@/lib/base/stored-json';
import type { ZooKeeperClient } from '@/lib/client/client';
import { consoleHost } from '@/lib/config/host';
import { forEachCluster } from '@/lib/config/live-settings';
import { singleton } from '@/lib/config/singleton';
import { isKeeperError } from '@/lib/protocol/errors';
import { clusterSession, sessionAttachHooks } from '@/lib/services/core/clusters/sessions';

/**
 * A value that a scene changes temporarily. The original is saved on disk, so a console that is killed during the scene
 * restores it at its next start.
 */
interface BorrowedValue {
  readonly path: string;
  /** In base64. */
  readonly before: string | null;
  /** Null in a file from an older console. */
  readonly during: string | null;
  /** The znode's version after the scene's change. */
  readonly version: number;
}

const storedValue = z.looseObject({
  path: z.string(),
  before: z.string().nullable().default(null),
  during: z.string().nullable().default(null),
  version: z.int(),
  /** The earlier name of `before`. */
  base64: z.string().nullable().optional(),
});

const file = (): string => path.join(consoleHost().settings.dataDir, 'console', 'guide-value.json');
const scene = singleton('guideValue', () => ({ isPlaying: false }));

/** Changes the value while `work` runs. If another client changes it meanwhile, that value is kept. */
export async function withValue(
  client: ZooKeeperClient,
  { path: znode, from, to }: { readonly path: string; readonly from: Buffer | null; readonly to: Buffer },
  version: number,
  work: (version: number) => Promise<void>,
): Promise<void> {
  const borrowed: BorrowedValue = {
    path: znode,
    before: from?.toString('base64') ?? null,
    during: to.toString('base64'),
    version: version + 1,
  };
  scene().isPlaying = true;
  try {
    mkdirSync(path.dirname(file()), { recursive: true });
    writeFileSync(file(), JSON.stringify(borrowed));
    await client.setData(znode, to, version);
    await work(borrowed.version);
  } finally {
    scene().isPlaying = false;
    await restoreValue(client);
  }
}

async function restoreValue(client: ZooKeeperClient): Promise<void> {
  const borrowed = read();
  if (borrowed === null) return;
  const { path: znode, before, during, version } = borrowed;
  try {
    const { value } = await client.getData(znode);
    // Another client may have written this version before the scene could, so compare the value too.
    if (during === null || value.data?.toString('base64') === during)
      await client.setData(znode, before === null ? null : Buffer.from(before, 'base64'), version);
  } catch (error) {
    // Another client changed the znode, or it was deleted with the sample.
    if (!isKeeperError(error, 'BADVERSION') && !isKeeperError(error, 'NONODE')) throw error;
  }
  rmSync(file(), { force: true });
}

function read(): BorrowedValue | null {
  try {
    const { base64, ...kept } = parseStored(storedValue, readFileSync(file(), 'utf8'), 'value of a scene');
    return base64 === undefined ? kept : { ...kept, before: base64 };
  } catch {
    // The file is missing, or was only partly written, in which case the value was never changed.
    return null;
  }
}

const restoringSceneValue = singleton('guideValueBack', () => {
  forEachCluster((cluster) => {
    if (!cluster.bundled || read() === null) return;
    sessionAttachHooks().set('guideValue', async (id, client) => {
      if (id === cluster.id && !scene().isPlaying) await restoreValue(client);
    });
    clusterSession(cluster).use();
  });
  return true;
});

/** Restores a value that a killed console left changed, once there is a session to the bundled ensemble. */
export function startRestoringSceneValue(): void {
  restoringSceneValue();
}
