import { readdirSync } from 'node:fs';
import path from 'node:path';
import { runToEnd } from '../support/child';
import { root } from '../support/member';
import { packingAlone, userEnv } from '../support/packed';

/** Runs `npm run portable`. These tests have a network of their own, so npm runs in that of Vitest's main process. */
export function runPacker(...args: string[]): Promise<string> {
  const npm = ['npm', 'run', '--silent', 'portable', '--', ...args];
  return runToEnd('nsenter', [`--net=/proc/${process.ppid}/ns/net`, ...npm], {
    cwd: root,
    env: userEnv,
    timeoutMs: 1_000_000,
  });
}

/** Packs this checkout with the Node binary into the new folder `out`, verifies the checksum, and returns the archive. */
export async function packPortable(node: string, out: string): Promise<string> {
  await packingAlone(() => runPacker('--node', node, '--out', out));
  const [archive, checksum] = readdirSync(out).toSorted();
  await runToEnd('sha256sum', ['--check', '--strict', checksum!], { cwd: out });
  return path.join(out, archive!);
}
