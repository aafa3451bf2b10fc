import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { loadConfig } from '@/server/config/load';
import { removeDir, tempDir } from '../../support/temp';

let home: string;
beforeEach(async () => {
  home = await tempDir('safe-resize');
});
afterEach(() => removeDir(home));

function load(myid: number, lines: string) {
  const file = path.join(home, 'zoo.cfg');
  writeFileSync(path.join(home, 'myid'), String(myid));
  const common = `dataDir=${home}\nclientPort=2181\ninitLimit=10\nsyncLimit=5\nserver.1=h1:1:2\n`;
  writeFileSync(file, `${common}safeResizeEnabled=true\n${lines}`);
  return loadConfig([file], {}).config;
}

test('with safeResizeEnabled, a single voter is an ensemble, and no server outside its list starts', () => {
  expect(load(1, '').ensemble).toMatchObject({ safeResizeEnabled: true });
  expect(() => load(2, '')).toThrow('scale back');
});

test('safeResizeEnabled cannot be combined with reconfigs or groups', () => {
  expect(() => load(1, 'reconfigEnabled=true')).toThrow('static server lists');
  expect(() => load(1, 'server.2=h2:1:2\ngroup.1=1:2')).toThrow('majority quorums');
});
