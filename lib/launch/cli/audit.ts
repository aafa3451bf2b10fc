import { Command } from 'commander';
import { Audit } from '@/lib/access/accounts/audit';
import { print, printError } from '@/lib/command/output';
import { collect, command, openCliAccounts, readCliConfig, type CliContext } from './accounts';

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
  const db = openCliAccounts(dataDir);
  try {
    const { lines, first, last, fault } = new Audit(db).check(options.has);
    print(fault === null ? `${lines} lines, none is missing.` : `${fault}.`);
    if (fault === null && first !== null) printError(`The oldest is ${first}, the newest ${last}.`);
    process.exitCode = fault === null ? 0 : 1;
  } finally {
    db.close();
  }
}
