// Releases that Debian lacks: Apache's servers and Curator by Maven, kazoo by pip. They are kept in the user's
// cache folder: Next copies what it finds in the project.
import { spawn } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';

/**
 * The releases that the tests run, in addition to Debian's ZooKeeper 3.8.0. docs/reference/members.md has the same list; a test
 * compares them.
 */
export const releases = {
  'ZooKeeper 3.9': '3.9.7',
  'ZooKeeper 3.8': '3.8.7',
  'ZooKeeper 3.5': '3.5.10',
  'ZooKeeper 3.4': '3.4.10',
  Curator: '5.9.0',
  kazoo: '2.11.0',
};

/** Only the long tier installs and runs these. */
export const longTierReleases = {
  'ZooKeeper 3.7': '3.7.2',
  'ZooKeeper 3.6': '3.6.4',
  'ZooKeeper 3.4.14': '3.4.14',
};

/** The servers run with the netty of the newest one; the other libraries are Debian's. */
const netty = '4.1.138.Final';
const nettyParts = [
  ...['buffer', 'codec', 'common', 'handler', 'resolver', 'transport'],
  ...['transport-classes-epoll', 'transport-native-unix-common'],
];

/** Jute has had its own archive since 3.5. */
const server = (version) =>
  ['zookeeper', ...(version.startsWith('3.4.') ? [] : ['zookeeper-jute'])].map(
    (name) => `org.apache.zookeeper:${name}:${version}`,
  );

const serversIn = (table) =>
  Object.fromEntries(
    Object.entries(table)
      .filter(([name]) => name.startsWith('ZooKeeper '))
      .map(([name, version]) => [name.replace('ZooKeeper ', 'zookeeper-'), server(version)]),
  );

const cache = process.env.XDG_CACHE_HOME || path.join(os.homedir(), '.cache');
export const cacheFolder = path.join(cache, 'zoodeck-tests');
/** Changing a version in the tables selects a new folder. */
const homeOf = (...versions) => path.join(cacheFolder, versions.join('_'));

/** The download of each tier. `archives` maps each folder to the Maven coordinates of its contents. */
const downloads = {
  system: {
    table: releases,
    home: homeOf(...Object.values(releases), netty),
    archives: {
      ...serversIn(releases),
      curator: ['client', 'framework', 'recipes'].map(
        (part) => `org.apache.curator:curator-${part}:${releases.Curator}`,
      ),
      netty: nettyParts.map((part) => `io.netty:netty-${part}:${netty}`),
    },
  },
  long: {
    table: longTierReleases,
    home: homeOf(...Object.values(longTierReleases)),
    archives: serversIn(longTierReleases),
  },
};

export const hasReleases = (tier) => existsSync(downloads[tier].home);

export function releaseFolder(name) {
  const tier = name in downloads.long.archives ? 'long' : 'system';
  if (hasReleases(tier)) return path.join(downloads[tier].home, name);
  throw new Error(`The releases that the tests run are not here. Run: npm run test:${tier} -- --install`);
}

function project(archives, folder) {
  const items = Object.entries(archives).flatMap(([name, list]) =>
    list.map((one) => {
      const [group, artifact, version] = one.split(':');
      const fields = {
        groupId: group,
        artifactId: artifact,
        version,
        outputDirectory: path.join(folder, name),
      };
      const lines = Object.entries(fields).map(([key, value]) => `<${key}>${value}</${key}>`);
      return `<artifactItem>${lines.join('')}</artifactItem>`;
    }),
  );
  return `<project xmlns="http://maven.apache.org/POM/4.0.0">
<modelVersion>4.0.0</modelVersion>
<groupId>zoodeck</groupId><artifactId>releases</artifactId><version>1</version><packaging>pom</packaging>
<build><plugins><plugin>
<artifactId>maven-dependency-plugin</artifactId><version>2.8</version>
<configuration><artifactItems>
${items.join('\n')}
</artifactItems></configuration>
</plugin></plugins></build>
</project>
`;
}

/** @returns {Promise<string | null>} what it printed where it failed */
function fault(command, args) {
  return new Promise((resolve) => {
    const child = spawn(command, args, { stdio: ['ignore', 'pipe', 'pipe'] });
    let output = `${command} ${args.join(' ')}\n`;
    for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk) => (output += chunk));
    child.once('error', (error) => resolve(`${output}${error.message}`));
    child.once('close', (code) => resolve(code === 0 ? null : output));
  });
}

/** Fetches the missing releases. On failure, prints the reason and returns false. Concurrent calls are safe. */
export async function releasesReady(print, tier = 'system') {
  const { table, home, archives } = downloads[tier];
  if (existsSync(home)) return true;
  const own = path.join(cacheFolder, `new-${tier}-${process.pid}`);
  mkdirSync(own, { recursive: true });
  const pom = path.join(own, 'pom.xml');
  writeFileSync(pom, project(archives, own));
  const kazoo = ['--no-deps', '--target', path.join(own, 'kazoo'), `kazoo==${table.kazoo}`];
  const faults = await Promise.all([
    fault('mvn', ['-B', '-q', '-f', pom, 'dependency:copy']),
    'kazoo' in table
      ? fault('/usr/bin/python3', ['-m', 'pip', 'install', '-q', '--root-user-action=ignore', ...kazoo])
      : null,
  ]);
  const found = faults.filter((one) => one !== null);
  if (found.length === 0 && !existsSync(home)) renameSync(own, home);
  rmSync(own, { recursive: true, force: true });
  if (found.length === 0) return true;
  const names = Object.entries(table).map(([name, version]) =>
    name.endsWith(version) ? name : `${name} (${version})`,
  );
  print(
    `${found.join('\n')}\nThe tests need ${names.join(', ')} from Maven Central and PyPI. Where these can be reached, run:\n  node tests/support/releases.mjs ${tier}`,
  );
  return false;
}

if (process.argv[1] !== undefined && import.meta.url === pathToFileURL(process.argv[1]).href) {
  const tier = process.argv[2] === 'long' ? 'long' : 'system';
  const { home } = downloads[tier];
  const ready = await releasesReady((line) => console.error(line), tier);
  if (ready) console.log(`${home}: ${readdirSync(home).join(' ')}`);
  process.exitCode = ready ? 0 : 1;
}
