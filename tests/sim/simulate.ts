import { startChild } from '../support/child';
import { root } from '../support/member';

/** Runs `npm run sim` on one thread, because other test files use the other cores. */
export async function simulate(...args: string[]): Promise<{ code: number | string; output: string }> {
  const child = startChild(process.execPath, ['tests/sim/run.mjs', '--jobs', '1', ...args], { cwd: root });
  return { code: await child.exited, output: child.output() };
}
