import type { Kind, Message } from './protobuf';

/**
 * Parses compact protobuf definitions, one per line: `Ledger: 1 ledgerId int!, 2 entries int`. `!` marks a required
 * field, `*` a repeated one, and `%` a map. `State = OPEN CLOSED` is an enum from 0, in which `-` skips a number.
 */
export function defineMessages(definitions: string): (name: string) => Message {
  const kinds = new Map<string, Kind>();
  const lines = definitions.trim().split('\n');
  for (const line of lines) {
    const [name = ''] = line.trim().split(/[:\s]/, 1);
    const words = /=\s*(.*)/.exec(line)?.[1]?.split(/\s+/);
    kinds.set(name, words?.map((word) => (word === '-' ? '' : word)) ?? { name, fields: {} });
  }
  for (const line of lines) {
    const [name = '', fields] = line.trim().split(/:\s*/);
    if (fields === undefined) continue;
    const message = kinds.get(name) as { fields: Record<number, Message['fields'][number]> };
    for (const field of fields.split(/,\s*/)) {
      const [, number, title, type, mark] = /^(\d+) (\S+) (\w+)([!*%]?)$/.exec(field) ?? [];
      const kind = kinds.get(type!) ?? (type as Kind);
      const count = ({ '!': 'one', '*': 'many', '%': 'map' } as const)[mark!];
      message.fields[Number(number)] = count === undefined ? [title!, kind] : [title!, kind, count];
    }
  }
  return (name) => kinds.get(name) as Message;
}
