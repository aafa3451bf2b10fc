import fs from 'node:fs';
import path from 'node:path';
import type { Command } from 'commander';
import { expect, test } from 'vitest';
import { zoodeckCommands } from '@/lib/launch/cli/commands';
import { helpText } from '@/server/tools/cli/shell';
import { zkDataCommands } from '@/server/tools/data/commands';
import { startChild } from '../../support/child';
import { root } from '../../support/member';
import { rows } from './table';

/** CI always runs this file. Running the rows takes minutes, and belongs to the subject `commands`. */

const leavesOf = (command: Command, name: string): string[] =>
  command.commands.length === 0
    ? [name]
    : command.commands.flatMap((one) => leavesOf(one, `${name} ${one.name()}`));

test('every subcommand has a row', async () => {
  const usage = startChild(path.join(root, 'server/bin/zkServer'), ['nonsense', '/none/zoo.cfg']);
  await usage.exited;
  const scripts = fs.readdirSync(path.join(root, 'server/bin')).filter((name) => !name.endsWith('.cmd'));
  const otherNames = ['zkCli.sh', 'zkServer.sh', 'zkServer', 'zkEnv.sh'];
  const known = [
    ...scripts.filter((name) => !otherNames.includes(name)),
    ...[...helpText().matchAll(/^\t(\w+)/gm)].map(([, name]) => `zkCli ${name}`),
    ...leavesOf(zkDataCommands(new URL(import.meta.url)), 'zkData'),
    .../\{(.*)\}/
      .exec(usage.output())![1]!
      .split('|')
      .map((name) => `zkServer ${name}`),
    ...leavesOf(
      zoodeckCommands({ start: 'zoodeck', workingDir: root, defaultDataDir: undefined }),
      'zoodeck',
    ),
    'zoodeck open',
  ];
  expect(new Set(rows.map(({ name }) => name.split(':')[0]))).toEqual(new Set(known));
});
