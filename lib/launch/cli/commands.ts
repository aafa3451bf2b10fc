import { Command } from 'commander';
import { withSharedOutput } from '@/lib/command/arguments';
import { accessCommand } from './access';
import type { CliContext } from './accounts';
import { archiveKeyCommand, backupCommand, restoreCommand } from './archive';
import { auditCommand } from './audit';
import { kerberosCommand } from './kerberos';
import { mcpCommand } from './mcp';
import { takeoverCommand } from './takeover';
import { tokenCommand } from './token';
import { userCommand } from './user';

/** The subcommands of `zoodeck`. Without one, it starts the console. */

export function zoodeckCommands(context: CliContext): Command {
  return new Command(context.start)
    .description("Manages the console's users and data.")
    .addCommand(userCommand(context))
    .addCommand(tokenCommand(context))
    .addCommand(accessCommand(context))
    .addCommand(auditCommand(context))
    .addCommand(kerberosCommand(context))
    .addCommand(mcpCommand(context))
    .addCommand(backupCommand(context))
    .addCommand(restoreCommand(context))
    .addCommand(archiveKeyCommand())
    .addCommand(takeoverCommand(context));
}

export async function runCommand(argv: readonly string[], context: CliContext): Promise<void> {
  await withSharedOutput(zoodeckCommands(context), 1).parseAsync(argv, { from: 'user' });
}
