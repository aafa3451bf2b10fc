import { startChild } from '../support/child';
import { root } from '../support/member';

interface Simulated {
  readonly code: number | string;
  readonly output: string;
}

async function run(args: readonly string[]): Promise<Simulated> {
  const child = startChild(process.execPath, args, { cwd: root });
  return { code: await child.exited, output: child.output() };
}

/** Runs `npm run sim` on one thread, because other test files use the other cores. */
export const simulate = (args: readonly string[]): Promise<Simulated> =>
  run(['tests/sim/run.ts', '--jobs', '1', ...args]);

/** Runs `npm run sim:clients`. */
export const simulateClients = (args: readonly string[]): Promise<Simulated> =>
  run(['tests/sim/clients/run.ts', ...args]);

/** Runs `npm run sim:advice`. */
export const simulateAdvice = (args: readonly string[]): Promise<Simulated> =>
  run(['tests/sim/advice/run.ts', ...args]);
