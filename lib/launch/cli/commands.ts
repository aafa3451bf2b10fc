import { Command } from 'commander';
import { accessCommand } from './access';
import type { Place } from './accounts';
import { auditCommand } from './audit';
import { kerberosCommand } from './kerberos';
import { mcpCommand } from './mcp';
import { tokenCommand } from './token';
import { userCommand } from './user';

/** What `zoodeck` does besides starting the console. */

const names = ['user', 'token', 'access', 'audit', 'kerberos', 'mcp'];

export function isCommand([first]: readonly string[]): boolean {
  return first !== undefined && names.includes(first);
}

export async function runCommand(argv: readonly string[], place: Place): Promise<void> {
  const program = new Command(place.start.replace(/ --$/, ''))
    .description('Manages who may use the console. It works while the console runs.')
    .addCommand(userCommand(place))
    .addCommand(tokenCommand(place))
    .addCommand(accessCommand(place))
    .addCommand(auditCommand(place))
    .addCommand(kerberosCommand(place))
    .addCommand(mcpCommand(place));
  await program.parseAsync(argv, { from: 'user' });
}
