import { visibleName } from '@/lib/base/visible-name';
import { CommandError, CommandNotFound, readArguments, type Arguments } from './words';

/** The commands of Apache's shell that contact a server. `zkCli` and the console's terminal share them. */

interface Syntax {
  readonly usage: string;
  /** The letters of its flags. */
  readonly options?: string;
  /** Options that take a value. */
  readonly valued?: readonly string[];
  /** The minimum and maximum count, including the syntax of ZooKeeper 3.4. */
  readonly operands: readonly [number, number];
}

const grammar = {
  ls: { usage: '[-s] [-w] [-R] path', options: 'swR', operands: [1, 2] },
  get: { usage: '[-s] [-w] [-b] [-x] path', options: 'swbx', operands: [1, 2] },
  set: { usage: '[-s] [-v version] [-b] path data', options: 'svb', operands: [2, 3] },
  stat: { usage: '[-w] path', options: 'w', operands: [1, 2] },
  create: {
    usage: '[-s] [-e] [-c] [-t ttl] path [data] [acl]',
    options: 'sec',
    valued: ['t'],
    operands: [1, 3],
  },
  delete: { usage: '[-v version] path', options: 'v', operands: [1, 2] },
  deleteall: { usage: 'path [-b batch size]', valued: ['b'], operands: [1, 1] },
  getAcl: { usage: '[-s] path', options: 's', operands: [1, 1] },
  setAcl: { usage: '[-s] [-v version] [-R] path acl', options: 'svR', operands: [2, 2] },
  sync: { usage: 'path', operands: [1, 1] },
  getAllChildrenNumber: { usage: 'path', operands: [1, 1] },
  getEphemerals: { usage: 'path', operands: [0, 1] },
  setquota: { usage: '-n|-b|-N|-B val path', valued: ['n', 'b', 'N', 'B'], operands: [1, 1] },
  listquota: { usage: 'path', operands: [1, 1] },
  delquota: { usage: '[-n|-b|-N|-B] path', options: 'nbNB', operands: [1, 1] },
  addWatch: {
    usage:
      '[-m mode] path # optional mode is one of [PERSISTENT, PERSISTENT_RECURSIVE] - default is PERSISTENT_RECURSIVE',
    valued: ['m'],
    operands: [1, 1],
  },
  removewatches: { usage: 'path [-c|-d|-p|-r|-a] [-l]', options: 'cdpral', operands: [1, 1] },
  addauth: { usage: 'scheme auth', operands: [1, 2] },
  config: { usage: '[-c] [-w] [-s]', options: 'cws', operands: [0, 0] },
  reconfig: {
    usage:
      '[-s] [-v version] [[-file path] | [-members serverID=host:port1:port2;port3[,...]*]] | [-add serverId=host:port1:port2;port3[,...]]* [-remove serverId[,...]*]',
    options: 's',
    valued: ['v', 'file', 'members', 'add', 'remove'],
    operands: [0, 0],
  },
  whoami: { usage: '', operands: [0, 0] },
  version: { usage: '', operands: [0, 0] },
} satisfies Record<string, Syntax>;

export type CommandName = keyof typeof grammar;

export const commands: ReadonlyMap<string, Syntax> = new Map<string, Syntax>(Object.entries(grammar));

export const usageOf = (name: CommandName): string => `${name} ${grammar[name].usage}`;

/** Maps the commands of ZooKeeper 3.4 to their current form. */
const oldNames: ReadonlyMap<string, readonly string[]> = new Map([
  ['ls2', ['ls', '-s']],
  ['rmr', ['deleteall']],
]);

export interface Command {
  readonly name: CommandName;
  readonly given: Arguments;
  /** A deprecation notice, if the command was called by its old name. */
  readonly notice?: string;
}

/** Throws a CommandError for an unknown or invalid command. */
export function readCommand([first = '', ...rest]: readonly string[]): Command {
  const current = oldNames.get(first);
  if (current !== undefined) {
    const notice = `'${first}' has been deprecated. Please use '${current.join(' ')}' instead.`;
    return { ...readCommand([...current, ...rest]), notice };
  }
  const syntax = commands.get(first);
  if (syntax === undefined)
    throw new CommandNotFound(`Command not found: ${visibleName(first)} (help lists the commands)`);
  const name = first as CommandName;
  const given = readArguments(rest, syntax.options ?? '', usageOf(name), syntax.valued);
  const [least, most] = syntax.operands;
  if (given.operands.length < least || given.operands.length > most) throw new CommandError(usageOf(name));
  return { name, given };
}
