// Releases that Debian lacks: Apache's servers and Curator by Maven, kazoo by pip. They are kept in the user's
// cache folder: Next copies what it finds in the project.
import { execFile } from 'node:child_process';
import { existsSync, mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';

export type Line = '3.9' | '3.8' | '3.7' | '3.6' | '3.5' | '3.4.14' | '3.4';

const run = promisify(execFile);

/**
 * The releases that the tests run, in addition to Debian's ZooKeeper 3.8.0. docs/reference/members.md has the same list; a test
 * compares them.
 */
export const releases = {
  'ZooKeeper 3.9': '3.9.7',
  'ZooKeeper 3.8': '3.8.7',
  'ZooKeeper 3.7': '3.7.2',
  'ZooKeeper 3.6': '3.6.4',
  'ZooKeeper 3.5': '3.5.10',
  'ZooKeeper 3.4.14': '3.4.14',
  'ZooKeeper 3.4': '3.4.10',
  Curator: '5.9.0',
  kazoo: '2.11.0',
};

/** The servers run with the netty of the newest one; the other libraries are Debian's. */
const netty = '4.1.138.Final';
const nettyParts = [
  'buffer',
  'codec',
  'common',
  'handler',
  'resolver',
  'transport',
  'transport-classes-epoll',
  'transport-native-unix-common',
];

/** Jute has had its own archive since 3.5. */
const server = (version: string) =>
  ['zookeeper', ...(version.startsWith('3.4.') ? [] : ['zookeeper-jute'])].map(
    (name) => `org.apache.zookeeper:${name}:${version}`,
  );

/** Maps each folder to the Maven coordinates of its contents. */
const archives = {
  ...Object.fromEntries(
    Object.entries(releases)
      .filter(([name]) => name.startsWith('ZooKeeper '))
      .map(([name, version]) => [name.replace('ZooKeeper ', 'zookeeper-'), server(version)]),
  ),
  curator: ['client', 'framework', 'recipes'].map(
    (part) => `org.apache.curator:curator-${part}:${releases.Curator}`,
  ),
  netty: nettyParts.map((part) => `io.netty:netty-${part}:${netty}`),
};

const cache = process.env.XDG_CACHE_HOME || path.join(os.homedir(), '.cache');
export const cacheFolder = path.join(cache, 'zoodeck-tests');
/** Changing a version selects a new folder. */
const home = path.join(cacheFolder, [...Object.values(releases), netty].join('_'));

export const hasReleases = () => existsSync(home);

export function releaseFolder(name: `zookeeper-${Line}` | 'curator' | 'netty' | 'kazoo') {
  if (hasReleases()) return path.join(home, name);
  throw new Error('The releases that the tests run are not here. Add --install to npm run test:all.');
}

function project(folder: string) {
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

/** Concurrent calls are safe. */
export async function fetchReleases() {
  const own = path.join(cacheFolder, `new-releases-${process.pid}`);
  mkdirSync(own, { recursive: true });
  const pom = path.join(own, 'pom.xml');
  writeFileSync(pom, project(own));
  const kazoo = ['--no-deps', '--target', path.join(own, 'kazoo'), `kazoo==${releases.kazoo}`];
  try {
    await run('mvn', ['-B', '-q', '-f', pom, 'dependency:copy']);
    await run('/usr/bin/python3', ['-m', 'pip', 'install', '-q', '--root-user-action=ignore', ...kazoo]);
    if (!hasReleases()) renameSync(own, home);
  } catch (error) {
    // Maven prints its errors to standard output.
    const { message, stdout = '' } = error as Error & { stdout?: string };
    throw new Error(`${message}${stdout}`, { cause: error });
  } finally {
    rmSync(own, { recursive: true, force: true });
  }
}
