import { Command } from 'commander';
import { accessCommand } from './access';
import type { Place } from './accounts';
import { backupCommand, restoreCommand } from './archive';
import { auditCommand } from './audit';
import { kerberosCommand } from './kerberos';
import { mcpCommand } from './mcp';
import { tokenCommand } from './token';
import { userCommand } from './user';

/** The subcommands of `zoodeck`. Without one, it starts the console. */

const names = ['user', 'token', 'access', 'audit', 'kerberos', 'mcp', 'backup', 'restore'];

export function isCommand([first]: readonly string[]): boolean {
  return first !== undefined && names.includes(first);
}

export async function runCommand(argv: readonly string[], place: Place): Promise<void> {
  const program = new Command(place.start.replace(/ --$/, ''))
    .description("Manages the console's users and data.")
    .addCommand(userCommand(place))
    .addCommand(tokenCommand(place))
    .addCommand(accessCommand(place))
    .addCommand(auditCommand(place))
    .addCommand(kerberosCommand(place))
    .addCommand(mcpCommand(place))
    .addCommand(backupCommand(place))
    .addCommand(restoreCommand(place));
  await program.parseAsync(argv, { from: 'user' });
}
