/** The names of the subcommands. A start of the console checks them without loading commands.ts. */

const names = [
  'user',
  'token',
  'access',
  'audit',
  'kerberos',
  'mcp',
  'backup',
  'restore',
  'archive-key',
  'takeover',
];

export function isCommand([first]: readonly string[]): boolean {
  return first !== undefined && names.includes(first);
}
