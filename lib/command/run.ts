import { setImmediate as nextTurn } from 'node:timers/promises';
import { debuglog, inspect } from 'node:util';
import { isNohup } from './interrupt';
import { drainOutput, errors, out, printError, printingFailure } from './output';
import { sentenceOf } from './sentence';

/**
 * Every command starts and ends here, so that 0 always means done: all output is written before the exit, and every
 * failure becomes one sentence and an exit code. `NODE_DEBUG=zoodeck` adds the stack trace.
 */

/** Ends the command with this code. What there is to say has been printed. */
export class Exit extends Error {
  constructor(readonly exitCode: number) {
    super(`exit code ${exitCode}`);
  }
}

export interface RunOptions {
  /** The exit code of an error, and of output that cannot be written. The default is 1. */
  readonly failureCode?: number;
  /** A service logs its uncaught errors itself, and may outlive them. */
  readonly isService?: boolean;
}

/** Returns the exit code, or leaves it in `process.exitCode`. */
type Main = () => Promise<number | void> | number | void;

const codeSoFar = (): number => Number(process.exitCode ?? 0);

/** Rejects if an error escapes from a callback, or if nothing is left that could settle the command's promise. */
function crash(): Promise<never> {
  return new Promise((_, reject) => {
    process.on('uncaughtException', reject);
    // The command may have waited for this very event.
    const stalled = (): void => reject(new Error('The command ended before its work was done.'));
    process.once('beforeExit', () => void nextTurn().then(stalled));
  });
}

async function exitCodeOf(main: Main, { failureCode = 1, isService = false }: RunOptions): Promise<number> {
  let code: number;
  try {
    code = (await Promise.race([...(isService ? [] : [crash()]), Promise.try(main)])) ?? codeSoFar();
  } catch (thrown) {
    const error = printingFailure() ?? thrown;
    if (!(error instanceof Exit) && printingFailure()?.isClosed !== true) {
      printError(sentenceOf(error));
      debuglog('zoodeck')('%s', inspect(error));
      return failureCode;
    }
    code = error instanceof Exit ? error.exitCode : codeSoFar();
  }
  await drainOutput();
  const lost = [out.failure, errors.failure].find((failure) => failure?.isClosed === false);
  if (!lost) return code;
  printError(`The command ran to its end, but ${lost.clause}.`);
  return failureCode;
}

/** Never resolves. It exits, because a timer or a session that is still connecting must not keep the process alive. */
export async function runMain(main: Main, options: RunOptions = {}): Promise<never> {
  if (options.isService !== true && isNohup(process.env._)) process.on('SIGHUP', () => undefined);
  const code = await exitCodeOf(main, options);
  await drainOutput();
  process.exit(code);
}
