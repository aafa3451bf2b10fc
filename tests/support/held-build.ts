import path from 'node:path';
import { onTestFinished } from 'vitest';
import { startChild, type Child } from './child';
import { consoleEnv } from './console-env';
import { root } from './member';
import { freePorts } from './ports';
import { removeDir, tempDir } from './temp';
import { until } from './wait';

/**
 * A first start with one bundled server, whose build finishes when the test calls `endBuild`. It is stopped when the
 * test ends.
 */
export interface HeldBuild {
  readonly url: string;
  readonly port: number;
  readonly child: Child;
  endBuild(): void;
}

export async function startHeldBuild(env: Record<string, string> = {}, port?: number): Promise<HeldBuild> {
  const data = await tempDir('held');
  const [freePort, serverPort] = (await freePorts(2)) as [number, number];
  port ??= freePort;
  const args = ['--single', '--port', String(port), '--server-port', String(serverPort), '--data', data];
  const child = startChild(process.execPath, [path.join(root, 'tests/support/held-build-main.ts'), ...args], {
    cwd: root,
    env: { ...consoleEnv, ...env },
  });
  onTestFinished(async () => {
    await child.stop(20_000);
    await removeDir(data);
  });
  await until(
    'the build begins',
    () => !child.running() || child.output().includes('The build is held.') || undefined,
  );
  if (!child.running()) throw new Error(child.output());
  return { url: `http://127.0.0.1:${port}`, port, child, endBuild: () => process.kill(child.pid, 'SIGUSR2') };
}
