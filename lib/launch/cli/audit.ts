import { statSync } from 'node:fs';
import { Command } from 'commander';
import { Audit } from '@/lib/access/accounts/audit';
import { accountsFile, openAccounts } from '@/lib/access/accounts/database';
import { catchSignals } from '@/lib/command/interrupt';
import { print, printError } from '@/lib/command/output';
import { StartupError } from '../startup-error';
import { collect, command, readCliConfig, type CliContext } from './accounts';

interface Options {
  readonly config?: string;
  readonly data?: string;
  readonly has?: readonly string[];
}

export function auditCommand(context: CliContext): Command {
  const verify = command(
    'verify',
    'finds lines that were changed or removed; exits with 0 if there are none, else with 1',
  )
    .option('--has <id>', 'also checks that this line exists (repeatable)', collect)
    .action((options: Options) => verifyAudit(context, options));
  return new Command('audit').description("the console's audit log").addCommand(verify);
}

function verifyAudit(context: CliContext, options: Options): void {
  const { dataDir } = readCliConfig(context, options);
  if (statSync(accountsFile(dataDir), { throwIfNoEntry: false }) === undefined)
    throw new StartupError(`${dataDir} has no audit log. Name the console's data folder with --data.`);
  // SQLite removes its temporary files only when the database is closed.
  catchSignals();
  using db = openAccounts(dataDir);
  const { lines, first, last, fault } = new Audit(db).check(options.has);
  if (fault === null && lines === 0)
    throw new StartupError(`The audit log in ${dataDir} has no entries, so nothing was verified.`);
  print(fault === null ? `${lines} lines, none is missing.` : `${fault}.`);
  if (fault === null && first !== null) printError(`The oldest is ${first}, the newest ${last}.`);
  process.exitCode = fault === null ? 0 : 1;
}
