import { StdioClientTransport } from '@modelcontextprotocol/sdk/client/stdio.js';
import { existsSync } from 'node:fs';
import { chmod, mkdir, readFile, symlink, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import type { ConsoleResponse } from '@/lib/api/console';
import { workTreeCommit } from '@/lib/launch/build-commit';
import lock from '@/package-lock.json';
import { navigate } from '../e2e/navigation';
import { pageNames, pageUrl } from '../e2e/pages';
import { assistantOn } from '../support/assistant';
import { launchBrowser, openPage } from '../support/browser';
import { type Child, type ChildOptions, runToEnd, startChild } from '../support/child';
import { HiddenNetwork } from '../support/hidden-network';
import * as java from '../support/java-stores';
import { extended } from '../support/extended';
import { root } from '../support/member';
import { installPacked, userOf } from '../support/packed';
import { ensemblePorts, freePort } from '../support/ports';
import { storePassword } from '../support/quorum-certificates';
import { removeDir, tempDir } from '../support/temp';
import { until } from '../support/wait';
import { compileLibraryProgram } from './library-program';
import * as contents from './package-contents';
import { followTutorialAs } from './tutorial';

// Tests the package from `npm pack`, installed by one user and run by another who cannot write to the installation.
let folder: string;
let user: ChildOptions;
let zoodeck: Child;
let consoleUrl: string;
let members: string[];
let packedCommit: ReturnType<typeof workTreeCommit>;

const run = (command: string, ...args: string[]) => runToEnd(command, args, user);

beforeAll(async () => {
  folder = await tempDir('installed');
  await chmod(folder, 0o755);
  packedCommit = workTreeCommit(root);
  await installPacked(folder);
  user = await userOf(path.join(folder, 'home'), path.join(folder, 'bin'));
  const port = await freePort();
  const serverPort = await ensemblePorts();
  consoleUrl = `http://127.0.0.1:${port}`;
  members = [0, 1, 2, 3].map((index) => `127.0.0.1:${serverPort + index}`);
  const config = path.join(folder, 'zoodeck.yaml');
  await writeFile(config, 'mcp: true\n');
  zoodeck = startChild(
    'zoodeck',
    ['--config', config, '--port', String(port), '--server-port', String(serverPort)],
    user,
  );
  await until('zoodeck serves', () => {
    if (!zoodeck.running()) throw new Error(zoodeck.output());
    return zoodeck.output().includes('Press Ctrl-C to stop.') || undefined;
  });
}, 1_200_000);
afterAll(async () => {
  await zoodeck?.stop(20_000);
  await removeDir(folder);
});

const dataDir = () => path.join(user.cwd!, '.local/share/zoodeck');
const installed = (file = '') => path.join(folder, 'lib/node_modules/zoodeck', file);

test('zoodeck first prints its data folder, which is in the user’s own data directory', () => {
  expect(zoodeck.output().split('\n')[0]).toBe(`Data:              ${dataDir()}`);
});

test('Chromium opens every page of the installed console', async () => {
  const browser = await launchBrowser();
  try {
    const { page, faults } = await openPage(browser);
    for (const name of pageNames) {
      const url = pageUrl(consoleUrl, 'local', name, '/zookeeper');
      const html = await fetch(url);
      expect([html.status, await html.text()]).toEqual([200, expect.stringContaining('<main')]);
      await navigate(page, url);
      await page.getByRole('heading', { level: 1 }).first().waitFor();
    }
    await page.goto(pageUrl(consoleUrl, 'local', 'overview'));
    await page.getByRole('link', { name: 'zk4, Observer' }).waitFor();
    await navigate(page, pageUrl(consoleUrl, 'local', 'console'));
    await page
      .getByText(packedCommit ? `(commit ${packedCommit.id.slice(0, 12)}` : '(unknown commit)')
      .waitFor();
    expect(faults).toEqual([]);
  } finally {
    await browser.close();
  }
});

test('the tutorial works with the package', extended, () => followTutorialAs(user, members.join(',')));

test('the installed console loads every route, and reports the commit that was packed', async () => {
  // The document is generated from all routes.
  expect((await fetch(`${consoleUrl}/api/openapi.json`)).status).toBe(200);
  const report = (await (await fetch(`${consoleUrl}/api/console`)).json()) as ConsoleResponse;
  expect(report.commit).toEqual(packedCommit);
});

test('zoodeck mcp connects an assistant to the installed console', async () => {
  const command = path.join(folder, 'bin/zoodeck');
  const { client, call } = await assistantOn(
    new StdioClientTransport({ command, args: ['mcp', '--url', consoleUrl], cwd: user.cwd }),
  );
  const { data } = await call('members').finally(() => client.close());
  expect(data.members).toMatchObject(members.map((name) => ({ name })));
});

test('the installed console connects to a jump host over SSH', async () => {
  const network = await HiddenNetwork.start();
  onTestFinished(() => network.stop());
  const bastion = await network.bastion();
  const port = await freePort();
  const config = path.join(folder, 'far.yaml');
  await writeFile(
    config,
    `clusters: [{ id: far, connect: zk1.hidden, ssh: { jump: 'ops@127.0.0.1:${bastion.port}' } }]`,
  );
  const far = startChild('zoodeck', ['--config', config, '--port', String(port), '--data', 'far'], user);
  onTestFinished(async () => void (await far.stop()));
  const overview = async () => (await fetch(`http://127.0.0.1:${port}/api/clusters/far/overview`)).text();
  await expect.poll(overview).toContain(network.publicKey('host'));
});

test('zkCli writes and reads, and zkData finds the same on disk', async () => {
  await run('zkCli', '-server', members[0]!, 'create', '/installed', 'yes');
  expect(await run('zkCli', '-server', members[1]!, 'get', '/installed')).toBe('yes\n');
  expect(await run('zkData', 'compare', path.join(dataDir(), 'zk1'), members[1]!)).toContain(
    'Nothing differs',
  );
});

test('a program uses the installed client and recipes with their types', async () => {
  const project = path.join(folder, 'project');
  await mkdir(path.join(project, 'node_modules'), { recursive: true });
  await writeFile(path.join(project, 'package.json'), '{ "type": "module" }');
  await symlink(installed(), path.join(project, 'node_modules/zoodeck'));
  await symlink(path.join(root, 'node_modules/@types'), path.join(project, 'node_modules/@types'));
  expect(await compileLibraryProgram(project)).toBe('');
  expect(await run(process.execPath, path.join(project, 'main.js'), members[0]!)).toBe('true 1\ntrue 1\n');
});

test('zkRolling restarts each member of the ensemble in turn', extended, async () => {
  const first = members[0]!.split(':')[1];
  const replace = `kill -9 $(cat zk$((\${ZK_MEMBER##*:} - ${first} + 1))/zookeeper_server.pid)`;
  const said = await runToEnd('zkRolling', ['--connect', members.join(','), '--exec', replace], {
    ...user,
    cwd: dataDir(),
  });
  expect(said).toContain('All members were replaced, and serve.');
});

test('zkServer starts a server with Java’s key stores in the background, reports its status and stops it', async () => {
  const config = path.join(user.cwd!, 'zoo.cfg');
  const port = await freePort();
  const lines = [
    `dataDir=${path.join(user.cwd!, 'server')}`,
    `clientPort=${port}`,
    'clientPortAddress=127.0.0.1',
    `secureClientPort=${await freePort()}`,
    'secureClientPortAddress=127.0.0.1',
  ];
  for (const [key, name, content] of [
    ['keyStore', 'member.jks', java.memberJks],
    ['trustStore', 'trust.p12', java.trustPkcs12],
  ] as const) {
    await writeFile(path.join(user.cwd!, name), content, 'base64');
    lines.push(`ssl.${key}.location=${path.join(user.cwd!, name)}`, `ssl.${key}.password=${storePassword}`);
  }
  await writeFile(config, lines.join('\n'));
  // Run from a folder that this user cannot write to.
  const anywhere = { ...user, cwd: '/' };
  expect(await runToEnd('zkServer', ['start', config], anywhere)).toContain('STARTED');
  try {
    expect(await runToEnd('zkServer', ['status', config], anywhere)).toContain('Mode: standalone');
  } finally {
    expect(await runToEnd('zkServer', ['stop', config], anywhere)).toContain('STOPPED');
  }
});

test('the installation takes at most 85 MiB of the disk', () => {
  expect(contents.diskBytes(path.join(folder, 'lib')) / 2 ** 20).toBeLessThanOrEqual(85);
});

test('the package has no dependencies, and no file that is only for some systems', async () => {
  const manifest = JSON.parse(await readFile(installed('package.json'), 'utf8')) as object;
  expect(Object.keys(manifest).filter((key) => /dependencies$/i.test(key))).toEqual(['devDependencies']);
  expect(existsSync(installed('node_modules'))).toBe(false);
  expect(contents.platformFiles(installed())).toEqual([]);
  expect(contents.platformFiles(path.join(root, 'node_modules/@next'))).toEqual(
    expect.arrayContaining([expect.stringMatching(/\.node$/), expect.stringMatching(/package\.json$/)]),
  );
});

test('every relative link and picture of the installed manual has its file', () => {
  const links = contents.relativeLinks(installed());
  expect(links.filter(({ page }) => page === 'README.md').length).toBeGreaterThan(3);
  expect(links.filter(({ exists }) => !exists)).toEqual([]);
});

describe('the SBOM', () => {
  let text: string;
  let components: readonly contents.SbomComponent[];
  let names: string[];
  const versionOf = (name: string) => components.find((one) => contents.fullName(one) === name)?.version;
  const missing = (found: string[], listed: string[]) =>
    [...new Set(found)].filter((one) => !listed.includes(one));

  beforeAll(async () => {
    text = await readFile(installed('dist/sbom.cdx.json'), 'utf8');
    components = (JSON.parse(text) as { components: contents.SbomComponent[] }).components;
    names = components.map(contents.fullName);
  });

  test('is valid CycloneDX', () => {
    const document = JSON.parse(text) as object;
    expect(contents.schemaErrors(document)).toEqual([]);
    expect(contents.schemaErrors({ ...document, components: [{ name: 'no type' }] })).not.toEqual([]);
  });

  test('has the same bytes when it is written again, and names no local folder', async () => {
    await runToEnd(process.execPath, ['lib/launch/package/pack.ts'], { cwd: root });
    expect(await readFile(path.join(root, 'dist/sbom.cdx.json'), 'utf8')).toBe(text);
    expect(text).not.toContain(root);
  });

  test('lists each package that has a manifest in the installation, with its version', () => {
    const found = contents.manifests(installed());
    const versioned = components.map((one) => `${contents.fullName(one)}@${one.version}`);
    expect(found).toEqual(expect.arrayContaining(['send', `ssh2@${versionOf('ssh2')}`]));
    expect(missing(found, [...names, ...versioned])).toEqual([]);
  });

  test('lists each package that the bundles, the names of chunks or the sources mention', () => {
    const bundled = contents.namedInBundles(installed());
    const imported = contents.importedPackages();
    const chunks = contents.namedChunks(installed());
    expect([bundled, imported]).toEqual([
      expect.arrayContaining(['node-rsa']),
      expect.arrayContaining(['jks-js']),
    ]);
    expect(chunks.length).toBeGreaterThan(3);
    // Next replaces this marker with an empty module.
    expect(missing([...bundled, ...imported], [...names, 'server-only'])).toEqual([]);
    // A chunk with several packages of one scope has only the scope's name.
    const isListed = (chunk: string) =>
      names.some(
        (name) => chunk.startsWith(`${name.replace('/', '_')}_`) || chunk === `${name.split('/')[0]}_`,
      );
    expect(chunks.filter((chunk) => !isListed(chunk))).toEqual([]);
  });

  test('has the versions of React and core-js that are in the shipped code', () => {
    const inBrowser = (code: string) =>
      contents.isInFiles(installed(), /\.next\/compressed\/.*\.js\.br$/, code);
    const react = components.find(({ name }) => name === 'react-server-dom-turbopack')!.version;
    expect(
      [`"${react}"`, `core-js/blob/v${versionOf('core-js')}/`].filter((code) => !inBrowser(code)),
    ).toEqual([]);
  });

  test('has the package URL and the lock file’s hash of Tailwind, which is only in the style sheet', () => {
    const { version, integrity } = lock.packages['node_modules/tailwindcss'];
    expect(components.find(({ name }) => name === 'tailwindcss')).toMatchObject({
      purl: `pkg:npm/tailwindcss@${version}`,
      hashes: [{ alg: 'SHA-512', content: Buffer.from(integrity.slice(7), 'base64').toString('hex') }],
    });
  });

  test('lists no development tool', () => {
    const absent = ['vitest', 'playwright-core', 'esbuild', 'typescript', 'sharp', 's3mini'];
    expect(absent.filter((name) => names.includes(name))).toEqual([]);
  });

  test('has only components that have a licence notice', async () => {
    const notices = (await readFile(installed('dist/LICENSES.txt'), 'utf8')).split(/\n={100}\n\n/);
    const titles = notices.flatMap((notice) => notice.split('\n\n')[0]!.split('\n'));
    expect(titles.map((title) => title.split(' ')[0]!).sort()).toEqual(names.toSorted());
    expect(notices.filter((notice) => notice.length < 500 && !/public domain/.test(notice))).toEqual([]);
  });
});
