// What the system tests need besides Node, and how it is installed. Each suite names its needs in tests/suites.ts.
import { existsSync } from 'node:fs';
import path from 'node:path';
import { fetchSystems, hasSystems } from '../lenses/long/archives.ts';
import { suiteNamed } from '../suites.ts';
import { fieldCases } from '../support/field-cases.ts';
import { hasNode, imageNode, nodeOfVersion } from '../support/node-versions.ts';
import { cacheFolder, fetchReleases, hasReleases } from '../support/releases.ts';
import { fetchWindowsPrograms, hasWindowsPrograms } from '../support/windows-programs.ts';
import { execute } from './steps.ts';
import type { Command } from './steps.ts';

export interface Need {
  /** Maps a package to a file that shows that it is installed. */
  debian?: Record<string, string>;
  /** The same for conda-forge. Each package gets the folder above the file's `bin`. */
  conda?: Record<string, string>;
  download?: { name: string; isDone(): boolean; run(): Promise<unknown> };
  /** Something that cannot be installed. */
  condition?: { name: string; isMet(): boolean };
}

const python = (name: string) => `/usr/lib/python3/dist-packages/${name}/__init__.py`;
const cached = (file: string) => path.join(cacheFolder, file);
const isRoot = () => process.getuid?.() === 0;

export const needs = {
  basics: {
    debian: {
      procps: '/usr/bin/ps',
      iproute2: '/usr/bin/ip',
      'netcat-openbsd': '/usr/bin/nc',
      'chromium-headless-shell': '/usr/bin/chromium-headless-shell',
      'default-jre-headless': '/usr/bin/java',
      'libzookeeper-java': '/usr/share/java/zookeeper.jar',
      'libnetty-java': '/usr/share/java/netty-codec.jar',
      zookeeper: '/usr/share/zookeeper/bin/zkCli.sh',
      maven: '/usr/bin/mvn',
      'python3-pip': python('pip'),
      'python3-kazoo': python('kazoo'),
      'python3-pure-sasl': python('puresasl'),
      'python3-pytest': python('pytest'),
      zktop: '/usr/bin/zktop',
    },
    download: { name: 'releases from Maven Central and PyPI', isDone: hasReleases, run: fetchReleases },
  },
  cCompiler: {
    debian: {
      'libzookeeper-mt-dev': '/usr/include/zookeeper/zookeeper.h',
      gcc: '/usr/bin/gcc',
      'libc6-dev': '/usr/include/stdlib.h',
    },
  },
  prometheus: {
    debian: {
      prometheus: '/usr/bin/prometheus',
      'prometheus-alertmanager': '/usr/bin/prometheus-alertmanager',
    },
  },
  proxies: {
    debian: {
      'nginx-light': '/usr/sbin/nginx',
      haproxy: '/usr/sbin/haproxy',
      'apache2-bin': '/usr/sbin/apache2',
    },
    conda: { traefik: '/opt/traefik/bin/traefik' },
  },
  yamlParsers: {
    debian: {
      'libyaml-snake-java': '/usr/share/java/snakeyaml.jar',
      'python3-yaml': python('yaml'),
      'python3-dotenv': python('dotenv'),
    },
  },
  firefox: { debian: { 'firefox-esr': '/usr/bin/firefox-esr' } },
  mail: { debian: { 'exim4-daemon-light': '/usr/sbin/exim4' } },
  ldap: { debian: { slapd: '/usr/sbin/slapd' } },
  ssh: {
    debian: {
      'openssh-server': '/usr/sbin/sshd',
      'openssh-client': '/usr/bin/ssh-agent',
      microsocks: '/usr/bin/microsocks',
    },
  },
  kerberos: {
    debian: {
      'krb5-kdc': '/usr/sbin/krb5kdc',
      'krb5-admin-server': '/usr/sbin/kadmin.local',
      'krb5-user': '/usr/bin/kinit',
      'python3-kerberos': '/usr/share/doc/python3-kerberos/copyright',
    },
  },
  lensSystems: {
    debian: {
      'clickhouse-server': '/usr/sbin/clickhouse-server',
      patroni: '/usr/bin/patroni',
      postgresql: '/usr/share/doc/postgresql/copyright',
    },
    download: { name: 'the lenses’ systems from Maven Central', isDone: hasSystems, run: fetchSystems },
  },
  containers: {
    debian: { buildah: '/usr/bin/buildah', mmdebstrap: '/usr/bin/mmdebstrap', runc: '/usr/sbin/runc' },
  },
  helm: { conda: { 'kubernetes-helm': cached('helm/bin/helm') } },
  kubernetes: {
    conda: {
      etcd: cached('etcd/bin/etcd'),
      'kubernetes-server': cached('kubernetes/bin/kube-apiserver'),
    },
  },
  seaweedfs: { conda: { seaweedfs: cached('seaweedfs/bin/weed') } },
  actionlint: { conda: { actionlint: cached('actionlint/bin/actionlint') } },
  systemd: { debian: { systemd: '/usr/bin/systemd-analyze' } },
  libreOffice: { debian: { 'libreoffice-calc-nogui': '/usr/lib/libreoffice/program/libsclo.so' } },
  nodeBinary: {
    download: {
      name: `Node ${imageNode} from npm`,
      isDone: () => hasNode(imageNode),
      run: () => nodeOfVersion(imageNode),
    },
  },
  wine: {
    debian: {
      wine: '/usr/bin/wine',
      wine64: '/usr/lib/wine/wine64',
      'binutils-mingw-w64-x86-64': '/usr/bin/x86_64-w64-mingw32-ld',
      unzip: '/usr/bin/unzip',
    },
    download: {
      name: 'Node for Windows from npm, and PowerShell from conda-forge',
      isDone: hasWindowsPrograms,
      run: fetchWindowsPrograms,
    },
  },
  root: { condition: { name: 'root', isMet: isRoot } },
  samples: { condition: { name: `the sample files in ${fieldCases}`, isMet: () => existsSync(fieldCases) } },
} satisfies Record<string, Need>;

const needsFor = (suite: string): Need[] =>
  suiteNamed(suite).isNodeOnly
    ? []
    : [needs.basics, ...(suiteNamed(suite).needs ?? []).map((name) => needs[name])];
const absent = (packages: Record<string, string> = {}) =>
  Object.entries(packages).filter(([, file]) => !existsSync(file));

/** What this machine lacks for a suite, in words. */
export const missingFor = (suite: string) =>
  needsFor(suite).flatMap(({ debian, conda, download, condition }) => [
    ...absent(debian).map(([name]) => name),
    ...absent(conda).map(([name]) => `${name} (conda-forge)`),
    ...(download?.isDone() === false ? [download.name] : []),
    ...(condition?.isMet() === false ? [condition.name] : []),
  ]);

function installCommands(wanted: readonly Need[]): Command[] {
  const debian = wanted.flatMap((need) => absent(need.debian).map(([name]) => name));
  const apt: Command = ['apt-get', '-qq', '-o', 'Dpkg::Use-Pty=0'];
  const conda = wanted.flatMap((need) =>
    absent(need.conda).map(([name, file]) => {
      const folder = path.resolve(file, '../..');
      return ['micromamba', 'create', '-y', '-p', folder, '-c', 'conda-forge', name] as Command;
    }),
  );
  if (debian.length === 0) return conda;
  return [[...apt, 'update'], [...apt, 'install', '-y', '--no-install-recommends', ...debian], ...conda];
}

/** Installs what these suites need, and prints each failure. Packages need root, and downloads do not. */
export async function install(names: readonly string[]) {
  const wanted = [...new Set(names.flatMap(needsFor))];
  // RUNLEVEL 1: services that come with a package are not started.
  const env = { ...process.env, DEBIAN_FRONTEND: 'noninteractive', RUNLEVEL: '1' };
  for (const command of isRoot() ? installCommands(wanted) : []) {
    console.log(command.join(' '));
    const { code, output } = await execute(command, { env });
    if (code !== 0) console.log(output);
  }
  for (const { download } of wanted) {
    if (download === undefined || download.isDone()) continue;
    console.log(`Downloading ${download.name}`);
    await download.run().catch((error: Error) => console.log(error.message));
  }
}
