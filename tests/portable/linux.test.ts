import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import manifest from '@/package.json';
import { followTutorial } from '../e2e/tutorial';
import { fullName, platformFiles, schemaErrors, type SbomComponent } from '../install/package-contents';
import { launchBrowser } from '../support/browser';
import { runToEnd, startChild, type Child, type ChildOptions } from '../support/child';
import { root, startMember } from '../support/member';
import { imageNode, nodeOfVersion } from '../support/node-versions.ts';
import { userOf } from '../support/packed';
import { removeDir, tempDir } from '../support/temp';
import { until } from '../support/wait';
import { recordOpenedPages } from './opened-pages';
import { packPortable, runPacker } from './pack';

/** The portable build for Linux, on the default ports. Its user has no Node, and cannot write to its folder. */

const url = 'http://127.0.0.1:3000';
let folder: string;
let node: string;
let archive: string;
let user: ChildOptions;
let openedPages: () => string[];

const unpacked = (file = ''): string => path.join(folder, '下载 (1)/zoodeck', file);
const unpack = () => runToEnd('tar', ['-xzf', archive, '-C', path.dirname(unpacked())]);

beforeAll(async () => {
  folder = await tempDir('portable');
  fs.chmodSync(folder, 0o755);
  node = path.join(await nodeOfVersion(imageNode), 'node');
  archive = await packPortable(node, path.join(folder, 'out'));
  fs.mkdirSync(path.dirname(unpacked()));
  await unpack();
  const bin = path.join(folder, 'bin');
  openedPages = recordOpenedPages(bin);
  for (const name of ['sh', 'bash', 'dirname', 'readlink'])
    fs.symlinkSync(`/usr/bin/${name}`, `${bin}/${name}`);
  const { env, ...rest } = await userOf(path.join(folder, 'home'), bin);
  user = { ...rest, env: { ...env, PATH: `${unpacked('server/bin')}:${bin}` } };
}, 1_200_000);
afterAll(() => removeDir(folder));

async function startConsole(launcher: string): Promise<Child> {
  const zoodeck = startChild(unpacked(launcher), [], user);
  onTestFinished(async () => void (await zoodeck.stop(20_000)));
  await until(
    'zoodeck serves',
    () => zoodeck.output().includes('Press Ctrl-C') || !zoodeck.running() || undefined,
  );
  expect(zoodeck.output()).toContain('Press Ctrl-C to stop.');
  return zoodeck;
}

test('the launcher opens the browser, the tutorial works, and a new folder finds the data', async () => {
  expect(await startChild('sh', ['-c', 'command -v node'], user).exited).not.toBe(0);
  const own = await startMember('apache');
  onTestFinished(() => own.stop());
  const zoodeck = await startConsole('zoodeck');
  await expect.poll(openedPages).toEqual([url]);
  const browser = await launchBrowser();
  onTestFinished(() => browser.close());
  await followTutorial(browser, { url, serverPort: 2181, ownEnsemble: own.address, language: 'en', user });
  expect(await zoodeck.stop(20_000)).toBe(0);

  fs.rmSync(unpacked(), { recursive: true });
  await unpack();
  const next = await startConsole('server/bin/zoodeck');
  const value = await runToEnd('zkCli.sh', ['get', '/zoodeck-sample/config/features.json'], user);
  expect(JSON.parse(value)).toMatchObject({ darkMode: false, checkout: { retries: 5 } });
  expect(await (await fetch(`${url}/api/clusters`)).text()).toContain('Orders');
  await next.stop(20_000);
  expect(openedPages()).toEqual([url]);
});

test('a zoo.cfg in the build’s own folder is not ignored, and gets a warning about upgrades', async () => {
  const file = unpacked('conf/zoo.cfg');
  const owner = { env: user.env, cwd: unpacked('server/bin') };
  fs.mkdirSync(path.dirname(file));
  fs.writeFileSync(file, 'dataDir=../data\nclientPort=2281\nadmin.enableServer=false\n');
  await expect(runToEnd('zkServer', ['start'], owner)).rejects.toThrow(`${file} may belong to another`);
  onTestFinished(async () => void (await runToEnd('zkServer', ['stop', file], owner)));
  const output = await runToEnd('zkServer', ['start', file], owner);
  for (const inside of [file, unpacked('server/data')])
    expect(output).toContain(`${inside} is inside Zoodeck's own folder, which an upgrade replaces.`);
  expect(await runToEnd('zkServer', ['version'], owner)).not.toContain('1985');
});

test('it has Node’s licence, and its inventory adds Node to the package’s', async () => {
  const version = (await runToEnd(node, ['--version'])).trim().slice(1);
  const license = fs.readFileSync(path.join(node, '../../LICENSE'), 'utf8');
  expect(path.basename(archive)).toBe(`zoodeck-${manifest.version}-linux-x64.tar.gz`);
  expect(fs.readFileSync(unpacked('node/LICENSE'), 'utf8')).toBe(license);
  expect(fs.readFileSync(unpacked('dist/LICENSES.txt'), 'utf8')).toContain(`node ${version}\n\n${license}`);

  const sbom = JSON.parse(fs.readFileSync(unpacked('dist/sbom.cdx.json'), 'utf8')) as {
    components: SbomComponent[];
  };
  const { components } = sbom;
  expect(schemaErrors(sbom)).toEqual([]);
  expect(components.find(({ name }) => name === 'node')).toMatchObject({
    version,
    hashes: [{ alg: 'SHA-256', content: createHash('sha256').update(fs.readFileSync(node)).digest('hex') }],
  });
  const packed = JSON.parse(fs.readFileSync(path.join(root, 'dist/sbom.cdx.json'), 'utf8')) as typeof sbom;
  expect(components.map(fullName)).toEqual([...packed.components.map(fullName), 'node']);
  expect(platformFiles(unpacked())).toEqual(['node/node']);
});

test('the packer names a file that is not Node, its licence or the package', async () => {
  const lone = path.join(folder, 'home/node');
  fs.copyFileSync(node, lone);
  for (const [args, error] of [
    [['--node', '/usr/bin/bash'], '/usr/bin/bash does not contain Node.'],
    [['--node', archive], `${archive} is not a program for Windows, Linux or macOS`],
    [['--node', folder], `--node must be a file, but ${folder} is not.`],
    [['--node', lone], `Node's licence is not beside ${lone}.`],
    [['--node', lone, '--license', 'LICENSE'], "LICENSE is not Node's licence."],
    [['--node', node, '--package', folder], `${folder} must have one file zoodeck-*.tgz, but has 0.`],
    [['--node', node, '--package', 'README.md'], 'README.md cannot be unpacked'],
  ] as const)
    await expect(runPacker(...args)).rejects.toThrow(error);
});

test('the short start test of the workflows passes, also with a developer’s NODE_ENV', async () => {
  const options = { cwd: root, env: { NODE_ENV: 'development' } };
  const output = await runToEnd('npm', ['run', 'test:portable', '--', path.dirname(archive)], options);
  expect(output).toContain('The portable build starts.');
});
