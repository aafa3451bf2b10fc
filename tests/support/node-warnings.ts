import { randomUUID } from 'node:crypto';
import { existsSync, readFileSync, truncateSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';

/** Collects the warnings of Node in this worker, and in every process that inherits its environment. */

const own: string[] = [];
process.on('warning', (warning) => own.push(warning.stack ?? String(warning)));

// Node creates this file with the first warning. It is in a folder that processes of other users can write to.
const file = path.join(tmpdir(), `zoodeck-warnings-${randomUUID()}`);
process.env.NODE_REDIRECT_WARNINGS = file;

/** Returns the warnings since the last call. A test that causes one on purpose takes it with this. */
export async function takeWarnings(): Promise<string[]> {
  // Node emits a warning on the next tick.
  await new Promise((resolve) => process.nextTick(resolve));
  const taken = own.splice(0);
  const ofChildren = existsSync(file) ? readFileSync(file, 'utf8') : '';
  if (ofChildren === '') return taken;
  // A process that outlives the test file keeps the file open.
  truncateSync(file);
  return [...taken, `In a child process: ${ofChildren}`];
}
