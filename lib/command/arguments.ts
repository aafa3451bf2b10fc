import type { Command } from 'commander';
import { errors, out } from './output';
import { Exit } from './run';

/** Makes the help and the usage errors of a program and its subcommands end through `runMain`. Call it last. */
export function withSharedOutput(program: Command, usageCode: number): Command {
  program
    .configureOutput({ writeOut: (text) => out.write(text), writeErr: (text) => errors.write(text) })
    .exitOverride(({ exitCode }) => {
      throw new Exit(exitCode === 0 ? 0 : usageCode);
    });
  for (const command of program.commands) withSharedOutput(command, usageCode);
  return program;
}
