import { readdirSync } from 'node:fs';
import path from 'node:path';
import { runToEnd } from '../support/child';
import { root } from '../support/member';
import { packingAlone, userEnv } from '../support/packed';

export function runPacker(...args: string[]): Promise<string> {
  return runToEnd('npm', ['run', '--silent', 'portable', '--', ...args], {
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
