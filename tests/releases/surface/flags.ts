import path from 'node:path';
import { Command, type Argument, type Option } from 'commander';
import { vi } from 'vitest';
import { runCommand } from '@/lib/launch/cli/commands';
import { parseOptions } from '@/lib/launch/options';
import { helpText } from '@/server/tools/cli/shell';
import { zkDataCommands } from '@/server/tools/data/commands';
import type { Schema } from '../../docs/settings-schema';
import { root } from '../../support/project-files.ts';
import { sources } from '../../support/sources';

/** Describes each command line as a schema, with a property for each flag and argument. */

type Entry = readonly [name: string, schema: Schema];

function valueOf(
  { argChoices, defaultValue, description, variadic }: Argument | Option,
  type: Schema['type'],
): Schema {
  const one = { type, enum: argChoices };
  // Many commands apply their defaults after parsing, and state them in the help.
  const stated = /\(default:? ([\d.]+)\)/.exec(description)?.[1];
  return { ...(variadic ? { anyOf: [one, { type: 'array' }] } : one), default: defaultValue ?? stated };
}

function commandEntries(command: Command, name: string): Entry[] {
  const flags = command.options.flatMap((option) => {
    const schema = valueOf(option, option.required || option.optional ? 'string' : 'boolean');
    return [option.long, option.short].flatMap((key) =>
      key ? { key, schema, isRequired: option.mandatory } : [],
    );
  });
  const operands = command.registeredArguments.map((argument, index) => ({
    key: `argument${index + 1}`,
    schema: valueOf(argument, 'string'),
    isRequired: argument.required,
  }));
  const all = [...flags, ...operands];
  const properties = Object.fromEntries(all.map(({ key, schema }) => [key, schema]));
  return [
    [name, { properties, required: all.filter(({ isRequired }) => isRequired).map(({ key }) => key) }],
    ...command.commands.flatMap((child) =>
      [child.name(), ...child.aliases()].flatMap((word) => commandEntries(child, `${name} ${word}`)),
    ),
  ];
}

/** Starts each program up to the point where it would parse its arguments. */
async function commanderEntries(): Promise<Entry[]> {
  const spies = (['parseAsync', 'parse'] as const).map((name) =>
    vi.spyOn(Command.prototype, name).mockReturnThis(),
  );
  await zkDataCommands(new URL(import.meta.url)).parseAsync();
  await runCommand([], { start: 'zoodeck', workingDir: root, defaultDataDir: undefined });
  for (const words of [[], ['open']]) parseOptions(words, '0.0.0', { checkout: true, start: 'zoodeck' });
  const programs = spies.flatMap((spy) => spy.mock.contexts as Command[]);
  for (const spy of spies) spy.mockRestore();
  return programs.flatMap((program) => commandEntries(program, program.name()));
}

/** Reads the tables of the tools that use Node's `parseArgs`. */
function parseArgsEntries(): Entry[] {
  const tools = sources(/^server\/tools\/.*\.ts$/).filter(({ text }) => text.includes('parseArgs('));
  return tools.map(({ file, text }) => {
    const rows = [...text.matchAll(/([\w-]+)'?: \{ type: '(string|boolean)'(.*) \}/g)];
    const flags = rows.flatMap(([, long, type, rest]) => {
      const schema = { type, default: /default: '?([^',]*)/.exec(rest!)?.[1] };
      const short = /short: '(\w)'/.exec(rest!)?.[1];
      return [`--${long}`, ...(short ? [`-${short}`] : [])].map((flag) => [flag, schema]);
    });
    return [path.basename(file, '.ts'), { properties: Object.fromEntries(flags) }];
  });
}

/** zkCli and zkServer have their own parsers, so their usage texts are read. */
function usageEntries(): Entry[] {
  const wordsIn = (usage: string): Schema => {
    const words = usage.match(/(?<![\w-])--?\w[\w-]*|(?<=\|)[\w-]+|[\w-]+(?=\|)/g) ?? [];
    return { properties: Object.fromEntries(words.map((word) => [word, {}])) };
  };
  const [usage, ...commands] = helpText().split('\n\t');
  const [server] = sources(/^server\/tools\/zk-server\.ts$/);
  return [
    ['zkCli', wordsIn(usage!)],
    ...commands.map((line): Entry => [`zkCli ${line.split(' ')[0]}`, wordsIn(line)]),
    ['zkServer', wordsIn(/Usage: zkServer.*/.exec(server!.text)![0])],
  ];
}

/** It works once in a process, because zkData runs when it is imported. */
export async function commandLines(): Promise<Record<string, Schema>> {
  return Object.fromEntries([...(await commanderEntries()), ...parseArgsEntries(), ...usageEntries()]);
}
