import { startChild } from '../support/child';
import { root } from '../support/member';

interface Simulated {
  readonly code: number | string;
  readonly output: string;
}

async function run(args: readonly string[], hasLowPriority: boolean): Promise<Simulated> {
  const child = startChild(process.execPath, args, { cwd: root, hasLowPriority });
  return { code: await child.exited, output: child.output() };
}

/** Runs `npm run sim` on one thread, because other test files use the other cores. */
export const simulate = (args: readonly string[], { hasLowPriority = false } = {}): Promise<Simulated> =>
  run(['tests/sim/run.mjs', '--jobs', '1', ...args], hasLowPriority);

/** Runs `npm run sim:clients`. */
export const simulateClients = (
  args: readonly string[],
  { hasLowPriority = false } = {},
): Promise<Simulated> => run(['tests/sim/clients/run.mjs', ...args], hasLowPriority);

/** Runs `npm run sim:advice`. */
export const simulateAdvice = (
  args: readonly string[],
  { hasLowPriority = false } = {},
): Promise<Simulated> => run(['tests/sim/advice/run.mjs', ...args], hasLowPriority);
