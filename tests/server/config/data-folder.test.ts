import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { escapeProperty } from '@/lib/base/properties';
import { DynamicConfigStore } from '@/server/config/dynamic-config';
import { loadConfig } from '@/server/config/load';
import { parseQuorumText } from '@/server/quorum/quorum-config';
import { locateServer } from '@/server/tools/server-process';
import { dataLocationOf } from '@/server/tools/data/data-location';
import { newSaves } from '../../support/saves';

/** A UTF-8 zoo.cfg whose dataDir has non-ASCII characters. Apache's server reads the name as ISO-8859-1. */

let home: string;
let file: string;
beforeEach(() => {
  home = fs.mkdtempSync(path.join(os.tmpdir(), 'zoodeck-folders-'));
  file = path.join(home, 'zoo.cfg');
  fs.writeFileSync(file, `dataDir=${named()}\nclientPort=2181\n`);
});
afterEach(() => fs.rmSync(home, { recursive: true }));

const named = (): string => path.join(home, '数据');
const ofJava = (): string => path.join(home, Buffer.from('数据').toString('latin1'));

function put(folder: string, name: string): void {
  const target = path.join(folder, name);
  fs.mkdirSync(path.dirname(target), { recursive: true });
  fs.writeFileSync(target, '1');
}

test('a new server reads the folder name as UTF-8', () => {
  const { config, warnings } = loadConfig([file], {});
  expect([config.dataDir, config.dataLogDir, warnings]).toEqual([named(), named(), []]);
});

test('the server and its tools find data that Apache’s server wrote under the ISO-8859-1 name', () => {
  put(named(), 'myid');
  put(ofJava(), 'version-2/snapshot.0');
  const { config, warnings } = loadConfig([file], {});
  expect([config.dataDir, config.dataLogDir]).toEqual([ofJava(), ofJava()]);
  expect(warnings).toEqual([
    `dataDir=${named()}: the data is in ${ofJava()}, as Apache's server reads that name.`,
  ]);
  expect(locateServer(file, {}).dataDir).toBe(ofJava());
  expect(dataLocationOf(file).dataDir).toBe(ofJava());
});

test('the server and its tools fail and name both folders if both hold data', () => {
  for (const folder of [named(), ofJava()]) put(folder, 'version-2/log.1');
  expect(() => loadConfig([file], {})).toThrow(`dataDir=${named()}: ${ofJava()} holds data as well`);
  expect(() => dataLocationOf(file)).toThrow(`Both ${named()} and ${ofJava()} hold data`);
});

test('an escaped folder name is unambiguous', () => {
  for (const folder of [named(), ofJava()]) put(folder, 'version-2/log.1');
  fs.writeFileSync(file, `dataDir=${escapeProperty(named())}\nclientPort=2181\n`);
  expect(fs.readFileSync(file, 'latin1')).toContain('\\u6570\\u636e');
  expect(loadConfig([file], {}).config.dataDir).toBe(named());
});

test('a zoo.cfg rewritten by a reconfig still points to the folder with the data', async () => {
  const saves = newSaves();
  put(ofJava(), 'version-2/snapshot.0');
  const config = parseQuorumText('server.1=127.0.0.1:1:2:participant;127.0.0.1:3\nversion=100000001');
  new DynamicConfigStore(file, 1, null, saves).commit(config);
  await saves.idle();
  expect(fs.readFileSync(file, 'latin1')).toContain(`dataDir=${escapeProperty(ofJava())}\n`);
  expect(dataLocationOf(file).dataDir).toBe(ofJava());
});
