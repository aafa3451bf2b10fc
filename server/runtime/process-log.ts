import { inspect } from 'node:util';
import { createLog, type Log } from './log';
import { LogOutput, writeAtExit } from './log-output';

const exitUncaught = 1;

export interface ProcessLog {
  readonly log: Log;
  /** Writes the rest of the log, then `reason` as an error to the standard error, and exits. It may have several lines. */
  exit(code: number, reason: string): never;
}

/** The log on the standard output. The reason for an exit comes last, where `zkServer` and the launcher look for it. `phraseOf` introduces an uncaught error. */
export function openProcessLog(phraseOf: (error: unknown) => string): ProcessLog {
  const output = LogOutput.ofProcess();
  const exit = (code: number, reason: string): never => {
    output.flush();
    const [first = '', ...details] = reason.split('\n');
    const write = (line: string): boolean =>
      writeAtExit(2, Buffer.from(line + details.map((detail) => `${detail}\n`).join('')));
    createLog(write).error(first);
    process.exit(code);
  };
  // Node's own report would be lost if both outputs share a pipe that the log has just filled.
  process.on('uncaughtException', (error) => exit(exitUncaught, `${phraseOf(error)} ${inspect(error)}`));
  return { log: createLog((line) => output.write(line)), exit };
}
