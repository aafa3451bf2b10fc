import { inspect } from 'node:util';
import { createLog, type Log } from './log';
import { LogOutput, writeAtExit } from './log-output';

const exitUncaught = 1;

export interface ProcessLog {
  readonly log: Log;
  /** Writes the rest of the log, then `reason` to the standard error, and exits. */
  exit(code: number, reason: string): never;
}

/** The log on the standard output. The reason for an exit comes last, where `zkServer` and the launcher look for it. */
export function openProcessLog(): ProcessLog {
  const output = LogOutput.ofProcess();
  const exit = (code: number, reason: string): never => {
    output.flush();
    writeAtExit(2, Buffer.from(`${reason}\n`));
    process.exit(code);
  };
  // Node's own report would be lost if both outputs share a pipe that the log has just filled.
  process.on('uncaughtException', (error) => exit(exitUncaught, inspect(error)));
  return { log: createLog((line) => output.write(line)), exit };
}
