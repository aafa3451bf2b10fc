import 'server-only';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { z } from 'zod';
import { parseStored } from '@/lib/base/stored-json';
import type { ZooKeeperClient } from '@/lib/client/client';
import { consoleHost, processSingleton } from '@/lib/config/host';
import { isKeeperError } from '@/lib/protocol/errors';
import { clusterSession, whenAttached } from '@/lib/services/core/clusters/sessions';

/**
 * A value that a scene changes for a while. It is kept on disk meanwhile: a console that was killed in the middle of the scene
 * writes it back after its next start.
 */
interface BorrowedValue {
  readonly path: string;
  /** In base64. */
  readonly before: string | null;
  /** Null where a console that did not keep it left the file. */
  readonly during: string | null;
  /** The version that the scene's change makes. */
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
const scene = () => processSingleton('guideValue', () => ({ isPlaying: false }));

/** Changes the value for as long as `work` takes. Where somebody else changes it meanwhile, their value stays. */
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
    await giveBack(client);
  }
}

async function giveBack(client: ZooKeeperClient): Promise<void> {
  const borrowed = read();
  if (borrowed === null) return;
  const { path: znode, before, during, version } = borrowed;
  try {
    const { value } = await client.getData(znode);
    // The same version may be somebody else's change, made before the scene came to its own.
    if (during === null || value.data?.toString('base64') === during)
      await client.setData(znode, before === null ? null : Buffer.from(before, 'base64'), version);
  } catch (error) {
    // Changed by somebody else, or gone with the sample.
    if (!isKeeperError(error, 'BADVERSION') && !isKeeperError(error, 'NONODE')) throw error;
  }
  rmSync(file(), { force: true });
}

function read(): BorrowedValue | null {
  try {
    const { base64, ...kept } = parseStored(storedValue, readFileSync(file(), 'utf8'), 'value of a scene');
    return base64 === undefined ? kept : { ...kept, before: base64 };
  } catch {
    // There is none, or its writing was cut off before the value was changed.
    return null;
  }
}

/** Gives back what a killed console left changed, with the first session to the bundled ensemble. */
export function startGivingBack(): void {
  processSingleton('guideValueBack', () => {
    const cluster = consoleHost().settings.clusters.find(({ bundled }) => bundled);
    if (cluster === undefined || read() === null) return true;
    whenAttached().set('guideValue', async (id, client) => {
      if (id === cluster.id && !scene().isPlaying) await giveBack(client);
    });
    clusterSession(cluster).use();
    return true;
  });
}
