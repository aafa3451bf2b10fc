import { readFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import { z } from 'zod';
import { replaceFile } from '@/lib/store/files/durable-file';

/** The file through which `zoodeck takeover` asks the running console. The console deletes it when it has taken over. */

const takeoverRequest = z.object({
  systemUser: z.string().nullable(),
  /** The console's answer if it has not taken over. */
  failure: z.string().optional(),
});
export type TakeoverRequest = z.infer<typeof takeoverRequest>;

/** Archives leave out files with this extension. */
const fileOf = (dataDir: string): string => path.join(dataDir, 'console', 'takeover-request.tmp');

export function readTakeoverRequest(dataDir: string): TakeoverRequest | null {
  try {
    return takeoverRequest.parse(JSON.parse(readFileSync(fileOf(dataDir), 'utf8')));
  } catch {
    return null;
  }
}

export function writeTakeoverRequest(dataDir: string, request: TakeoverRequest): void {
  const file = fileOf(dataDir);
  replaceFile(file, JSON.stringify(request), `${file}.tmp`, 0o600);
}

export const removeTakeoverRequest = (dataDir: string): void => rmSync(fileOf(dataDir), { force: true });
