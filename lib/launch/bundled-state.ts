import { readFileSync } from 'node:fs';
import path from 'node:path';
import { z } from 'zod';
import { parseStored } from '@/lib/base/stored-json';
import { replaceFile } from '@/lib/store/files/durable-file';

/** What the user has chosen for the bundled servers in the pages. The file does not exist before the first choice. */

const storedState = z.object({
  isStopped: z.boolean().default(false),
  /** The first client port, if the ensemble has moved away from the default. An option overrides it. */
  serverPort: z.int().min(1).max(60_000).nullable().default(null),
  /** The clusters that were added on their ports while they did not run. They start elsewhere even while those are down. */
  yieldedTo: z.array(z.string()).default([]),
});
export type BundledState = z.output<typeof storedState>;

const fileOf = (dataDir: string): string => path.join(dataDir, 'console', 'bundled.json');

export function readBundledState(dataDir: string, warn: (line: string) => void): BundledState {
  try {
    return parseStored(storedState, readFileSync(fileOf(dataDir), 'utf8'), 'state of the bundled servers');
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    if (code !== 'ENOENT') warn(`Warning: ${fileOf(dataDir)} is ignored. ${message}`);
    return storedState.parse({});
  }
}

export function writeBundledState(dataDir: string, state: BundledState): void {
  replaceFile(fileOf(dataDir), `${JSON.stringify(state)}\n`);
}
