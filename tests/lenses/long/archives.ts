import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { promisify } from 'node:util';
import { cacheFolder } from '../../support/releases.ts';

// The releases that the subject `lenses` runs. Maven downloads each one with its libraries, once. A library is listed after
// a release if Maven would omit it or choose too old a version.

const logger = 'org.slf4j:slf4j-simple:1.7.36';
const curator4 = ['org.apache.curator:curator-x-discovery:4.3.0'];
export const releases: Record<string, string[]> = {
  kafka: ['org.apache.kafka:kafka_2.13:3.9.1', 'org.apache.kafka:kafka-tools:3.9.1'],
  curator: ['org.apache.curator:curator-x-discovery:5.9.0'],
  dubbo: ['org.apache.dubbo:dubbo:3.3.6', 'org.apache.curator:curator-x-discovery:5.9.0'],
  'dubbo-2.7': ['org.apache.dubbo:dubbo:2.7.23', ...curator4],
  'dubbo-2.7.7': ['org.apache.dubbo:dubbo:2.7.7', ...curator4],
  'dubbo-3.0': ['org.apache.dubbo:dubbo:3.0.8', ...curator4],
  spring: [
    'org.springframework.cloud:spring-cloud-starter-zookeeper-discovery:4.3.0',
    'org.slf4j:slf4j-api:2.0.17',
    'com.fasterxml.jackson.core:jackson-databind:2.19.0',
  ],
  solr: ['org.apache.solr:solr-test-framework:9.10.1'],
  bookkeeper: ['org.apache.bookkeeper:bookkeeper-server:4.17.2'],
  hadoop: ['org.apache.hadoop:hadoop-minicluster:3.4.1', 'com.fasterxml.jackson.core:jackson-core:2.12.7'],
  'hbase-2.5': ['org.apache.hbase:hbase-server:2.5.11-hadoop3'],
  hbase: ['org.apache.hbase:hbase-server:2.6.4-hadoop3'],
  flink: ['org.apache.flink:flink-clients:1.20.4', logger],
  flink2: ['org.apache.flink:flink-clients:2.2.0', logger],
  pulsar: ['org.apache.pulsar:pulsar-broker:3.0.7', 'com.fasterxml.jackson.core:jackson-core:2.16.2'],
  nifi: ['org.apache.nifi:nifi-framework-core:1.28.1', 'org.apache.nifi:nifi-nar-utils:1.28.1', logger],
};

/** Some libraries refer to repositories other than Maven Central. An empty folder replaces those repositories. */
const onlyCentral = (folder: string) =>
  `<settings><mirrors><mirror><id>none</id><mirrorOf>*,!central</mirrorOf><url>file://${folder}</url></mirror></mirrors></settings>`;

/** Excludes gRPC: Maven cannot resolve its version ranges, and Pulsar does not need it on ZooKeeper. */
const withoutGrpc =
  '<exclusions><exclusion><groupId>io.grpc</groupId><artifactId>*</artifactId></exclusion></exclusions>';

function artifactsOf(release: string) {
  const artifacts = releases[release];
  if (artifacts === undefined) throw new Error(`The release ${release} is unknown.`);
  return artifacts;
}

function projectOf(release: string) {
  const dependencies = artifactsOf(release).map((one) => {
    const [group, artifact, version] = one.split(':');
    return `<dependency><groupId>${group}</groupId><artifactId>${artifact}</artifactId><version>${version}</version>${release === 'pulsar' ? withoutGrpc : ''}</dependency>`;
  });
  return `<project xmlns="http://maven.apache.org/POM/4.0.0">
<modelVersion>4.0.0</modelVersion>
<groupId>zoodeck</groupId><artifactId>${release}</artifactId><version>1</version><packaging>pom</packaging>
<dependencies>${dependencies.join('\n')}</dependencies>
<build><plugins><plugin><artifactId>maven-dependency-plugin</artifactId><version>2.8</version></plugin></plugins></build>
</project>`;
}

function folderFor(release: string) {
  const hash = createHash('sha256').update(projectOf(release)).digest('hex').slice(0, 8);
  return path.join(cacheFolder, 'systems', `${release}-${hash}`);
}

export async function classPathOf(release: string) {
  const folder = folderFor(release);
  const list = path.join(folder, 'class-path');
  if (!existsSync(list)) {
    await mkdir(folder, { recursive: true });
    await writeFile(path.join(folder, 'pom.xml'), projectOf(release));
    await writeFile(path.join(folder, 'settings.xml'), onlyCentral(folder));
    const goal = ['-gs', 'settings.xml', 'dependency:build-classpath', `-Dmdep.outputFile=${list}`];
    await promisify(execFile)('mvn', ['-B', '-q', ...goal], { cwd: folder }).catch((error) => {
      const { stdout = '' } = error;
      throw new Error(`Maven could not fetch ${artifactsOf(release).join(', ')}\n${stdout}`, {
        cause: error,
      });
    });
  }
  return readFile(list, 'utf8');
}

export const hasSystems = () =>
  Object.keys(releases).every((release) => existsSync(path.join(folderFor(release), 'class-path')));

/** The systems must be here before their tests start, because the tests' network has only loopback. */
export async function fetchSystems() {
  for (const release of Object.keys(releases)) await classPathOf(release);
}
