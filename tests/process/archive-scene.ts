import fs from 'node:fs';
import path from 'node:path';
import { generateX25519Identity } from 'age-encryption';
import { afterEach, beforeEach, expect } from 'vitest';
import * as route from '@/app/api/settings/archive/route';
import { consoleHost } from '@/lib/config/host';
import { setConfiguredSettings } from '@/lib/config/live-settings';
import { resolveConfig } from '@/lib/config/resolve';
import { restoreEmptyFolder } from '@/lib/launch/archive/empty-folder';
import { configInputs } from '@/lib/launch/read-config';
import { archiver } from '@/lib/services/bulk/archive/archiver';
import { consoleProblems } from '@/lib/services/health/alerts/console-problems';
import { callRoute, startServices, type ServicesHost } from '../support/console-host';
import { s3Keys } from '../support/seaweedfs';
import { asUser } from '../support/people';
import { removeDir, tempDir } from '../support/temp';
import { until } from '../support/wait';

/** Runs the services of one console after another, on data folders that share a location for archives. */

let home: string;
export let folder: string;
export let key: string;
let host: ServicesHost | null = null;
export let logged: string[];
export const at = (...names: string[]): string => path.join(home, ...names);

/** Gives each test of the calling file an empty location and a new key. */
export function archiveScene(): void {
  beforeEach(async () => {
    home = await tempDir('archives');
    key = await generateX25519Identity();
    logged = [];
    folder = at('mnt/zoodeck');
    fs.mkdirSync(folder, { recursive: true });
    configure();
  });
  afterEach(async () => {
    await stop();
    await removeDir(home);
  });
}

export function configure(archive: object = {}, keys = [key], more: object = {}): void {
  fs.writeFileSync(at('keys'), keys.join('\n'));
  const entry = { folder: 'mnt', key: { secretFile: 'keys' }, when: 'manually', ...archive };
  fs.writeFileSync(at('zoodeck.yaml'), JSON.stringify({ archive: entry, ...more }));
}

export const s3Env = { ID: s3Keys.admin.accessKeyId, SECRET: s3Keys.admin.secretAccessKey, WRONG: 'wrong' };
const inputsOf = (data: string) => configInputs({ config: 'zoodeck.yaml', data }, s3Env as never, home);
const log = (fields: object): void => void logged.push((fields as { event: string }).event);
export const restore = (data: string) =>
  restoreEmptyFolder(inputsOf(data), { info: () => {}, warn: log, error: log });

export function reload(): Promise<unknown> {
  const { settings } = consoleHost();
  const { archive, backupDestinations } = resolveConfig(inputsOf(settings.dataDir)).settings;
  return setConfiguredSettings({ ...settings, archive, backupDestinations });
}

/** Starts the services on a data folder, as the launcher does. */
export async function start(data: string): Promise<void> {
  await stop();
  await restore(data);
  fs.mkdirSync(at(data, 'console'), { recursive: true });
  host = startServices([], at(data));
  await reload();
}

export async function stop(): Promise<void> {
  if (host === null) return;
  const { dataDir } = host;
  await host.stop({ keptAs: `${dataDir}.kept` });
  fs.renameSync(`${dataDir}.kept`, dataDir);
  host = null;
}

/** Saves an archive with a file that has this text. Returns why that failed, or null. With a login, `admin` asks for it. */
export async function save(text: string | Buffer = ''): Promise<string | null> {
  fs.writeFileSync(path.join(host!.dataDir, 'console/note'), text);
  expect((await callRoute(route.POST, 'POST', '', { headers: asUser('admin') })).body).toMatchObject({
    isSaving: true,
  });
  await until('the archive ends', () => !archiver().status().isSaving || undefined);
  return archiver().status().failure?.message ?? null;
}

export const noteIn = (data: string): string => fs.readFileSync(at(data, 'console/note'), 'latin1');
export const names = (): string[] =>
  fs
    .readdirSync(folder)
    .filter((name) => !name.endsWith('.json'))
    .sort();
export const sequences = (): number[] => names().map((name) => parseInt(name));
export const kinds = (): string[] => consoleProblems().map(({ kind }) => kind);

export function change(name: string, edit: (bytes: Buffer) => Buffer): void {
  fs.writeFileSync(path.join(folder, name), edit(fs.readFileSync(path.join(folder, name))));
}
export const flip = (index: number) => (bytes: Buffer) => bytes.fill(bytes.at(index)! ^ 1, index, index + 1);

export async function expectNoStart(message: string | RegExp): Promise<void> {
  await expect(restore('new')).rejects.toThrow(message);
  expect(fs.existsSync(at('new'))).toBe(false);
}
