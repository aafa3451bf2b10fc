import { execSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { loadConfig } from '@/server/config/load';
import { removeDir, tempDir } from '../../support/temp';

/** The advice for a missing myid. */

let home: string;
beforeEach(async () => void (home = await tempDir('myid')));
afterEach(() => removeDir(home));

const load = () => loadConfig([path.join(home, 'zoo.cfg')], {});

function messageFor(text: string): string {
  fs.writeFileSync(path.join(home, 'zoo.cfg'), `dataDir=${home}\n${text}`);
  try {
    load();
    return '';
  } catch (error) {
    return (error as Error).message;
  }
}

test.each([
  ['the only line', 'standaloneEnabled=false\nserver.4=h:1:2;2181', '4'],
  ['the only line with its client port', 'clientPort=2182\nserver.1=h:1:2;2181\nserver.2=h:3:4;2182', '2'],
  ['lines with the same client port', 'clientPort=2181\nserver.1=g:1:2;2181\nserver.2=h:1:2;2181', 'N'],
  ['another line without a client port', 'clientPort=2182\nserver.1=h:1:2\nserver.2=h:3:4;2182', 'N'],
  ['no line with its client port', 'clientPort=2183\nserver.1=h:1:2\nserver.2=h:3:4;2182', 'N'],
  ['no clientPort', 'server.1=h:1:2;2181\nserver.2=h:3:4;2182', 'N'],
])('the command for a missing myid has an id only if it is certain: %s', (_case, text, id) => {
  expect(messageFor(text).split(': ').at(-1)).toBe(`echo ${id} > ${home}/myid`);
});

test('the command creates a dataDir with any name', () => {
  const dataDir = path.join(home, `Zoë's 数据 $HOME "a"; b`);
  const message = messageFor(`dataDir=${dataDir}\nstandaloneEnabled=false\nserver.4=h:1:2;2181`);
  execSync(message.split('Run: ')[1]!, { cwd: home });
  expect(load().config).toMatchObject({ dataDir, ensemble: { serverId: 4 } });
});

test('a dataDir below ~ is explained, since zoo.cfg does not expand it', () => {
  expect(messageFor('dataDir=~/zk1\nserver.1=h:1:2\nserver.2=h:3:4')).toMatch(/write the full path\.$/);
});
