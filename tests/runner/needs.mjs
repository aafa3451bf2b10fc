// The programs that the system tier and the long tier need besides Node, and how they are installed.
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { root } from '../support/project-files.mjs';
import { cacheFolder, hasReleases, releasesReady } from '../support/releases.mjs';
import { projects } from '../tiers.mjs';

/**
 * @typedef {object} Need
 * @property {string} name
 * @property {RegExp} [sign] A test file has this need if the pattern matches it, or a test module that it imports. Without a pattern, all have it.
 * @property {Record<string, string>} [debian] Package -> a file that shows it is there, however it was installed.
 * @property {Record<string, string>} [conda] The same for conda-forge. Each package gets the folder above the file's `bin`.
 * @property {'system' | 'long'} [releases] That tier's releases from Maven Central and PyPI (tests/support/releases.mjs).
 * @property {boolean} [lensSystems] The run fetches them itself (tests/lenses/long/fetch.mjs).
 * @property {boolean} [root]
 */

const python = (name) => `/usr/lib/python3/dist-packages/${name}/__init__.py`;

/** @type {Need[]} */
export const needs = [
  { name: 'ps and nc', debian: { procps: '/usr/bin/ps', 'netcat-openbsd': '/usr/bin/nc' } },
  {
    name: 'Apache ZooKeeper',
    sign: /'apache|memberKinds|apache\w*Command|curatorClassPath|\/usr\/share\/(java|zookeeper)|'java',/,
    debian: {
      'default-jre-headless': '/usr/bin/java',
      'libzookeeper-java': '/usr/share/java/zookeeper.jar',
      'libnetty-java': '/usr/share/java/netty-codec.jar',
      zookeeper: '/usr/share/zookeeper/bin/zkCli.sh',
    },
  },
  {
    name: 'other releases',
    sign: /'apache 3\.(\d+|4\.14)'|curatorClassPath|releaseFolder/,
    debian: { maven: '/usr/bin/mvn', 'python3-pip': python('pip') },
    releases: 'system',
  },
  {
    name: 'the releases of the long tier',
    sign: /'apache 3\.(4\.14|6|7)'/,
    debian: { maven: '/usr/bin/mvn' },
    releases: 'long',
  },
  { name: 'the npm registry', sign: /'install', |'buildah'/ },
  {
    name: 'the C client',
    sign: /'gcc'/,
    debian: {
      'libzookeeper-mt-dev': '/usr/include/zookeeper/zookeeper.h',
      gcc: '/usr/bin/gcc',
      'libc6-dev': '/usr/include/stdlib.h',
    },
  },
  {
    name: 'Chromium',
    sign: /bin\/chromium/,
    debian: { 'chromium-headless-shell': '/usr/bin/chromium-headless-shell' },
  },
  {
    name: 'Prometheus',
    sign: /promtool|bin\/prometheus(?!-)/,
    debian: { prometheus: '/usr/bin/prometheus' },
  },
  {
    name: 'Alertmanager',
    sign: /bin\/prometheus-alertmanager/,
    debian: { 'prometheus-alertmanager': '/usr/bin/prometheus-alertmanager' },
  },
  { name: 'nginx', sign: /sbin\/nginx/, debian: { 'nginx-light': '/usr/sbin/nginx' } },
  {
    name: 'other web proxies',
    sign: /sbin\/haproxy/,
    debian: { haproxy: '/usr/sbin/haproxy', 'apache2-bin': '/usr/sbin/apache2' },
    conda: { traefik: '/opt/traefik/bin/traefik' },
  },
  {
    name: 'a mail server',
    sign: /sbin\/exim4/,
    debian: { 'exim4-daemon-light': '/usr/sbin/exim4' },
    root: true,
  },
  { name: 'an LDAP server', sign: /sbin\/slapd|programs\/company/, debian: { slapd: '/usr/sbin/slapd' } },
  {
    name: 'SSH and SOCKS5',
    sign: /sbin\/sshd|microsocks/,
    debian: {
      'openssh-server': '/usr/sbin/sshd',
      'openssh-client': '/usr/bin/ssh-agent',
      microsocks: '/usr/bin/microsocks',
    },
  },
  {
    name: 'Kerberos',
    sign: /sbin\/krb5kdc/,
    debian: {
      'krb5-kdc': '/usr/sbin/krb5kdc',
      'krb5-admin-server': '/usr/sbin/kadmin.local',
      'krb5-user': '/usr/bin/kinit',
      'python3-kerberos': '/usr/share/doc/python3-kerberos/copyright',
    },
  },
  {
    name: 'Python clients',
    sign: /bin\/python3|'zktop'|bin\/zktop|bin\/patroni/,
    debian: {
      'python3-kazoo': python('kazoo'),
      'python3-pure-sasl': python('puresasl'),
      'python3-pytest': python('pytest'),
      zktop: '/usr/bin/zktop',
    },
  },
  {
    name: 'ClickHouse',
    sign: /clickhouse-server/,
    debian: { 'clickhouse-server': '/usr/sbin/clickhouse-server' },
  },
  {
    name: 'Patroni',
    sign: /bin\/patroni/,
    debian: { patroni: '/usr/bin/patroni', postgresql: '/usr/share/doc/postgresql/copyright' },
    root: true,
  },
  {
    name: 'the systems of the lenses',
    sign: /dependency:build-classpath/,
    debian: { maven: '/usr/bin/mvn', iproute2: '/usr/bin/ip' },
    lensSystems: true,
    root: true,
  },
  {
    name: 'containers',
    sign: /'(buildah|runc)'/,
    debian: { buildah: '/usr/bin/buildah', mmdebstrap: '/usr/bin/mmdebstrap', runc: '/usr/sbin/runc' },
    root: true,
  },
  { name: 'Helm', sign: /bin\/helm/, conda: { 'kubernetes-helm': path.join(cacheFolder, 'helm/bin/helm') } },
  {
    name: 'the control plane of Kubernetes',
    sign: /bin\/kube-apiserver/,
    conda: {
      etcd: path.join(cacheFolder, 'etcd/bin/etcd'),
      'kubernetes-server': path.join(cacheFolder, 'kubernetes/bin/kube-apiserver'),
    },
  },
  {
    name: 'SeaweedFS',
    sign: /bin\/weed/,
    conda: { seaweedfs: path.join(cacheFolder, 'seaweedfs/bin/weed') },
  },
  {
    name: 'actionlint',
    sign: /bin\/actionlint/,
    conda: { actionlint: path.join(cacheFolder, 'actionlint/bin/actionlint') },
  },
  { name: 'systemd', sign: /systemd-analyze/, debian: { systemd: '/usr/bin/systemd-analyze' } },
  {
    name: 'LibreOffice',
    sign: /'soffice'/,
    debian: { 'libreoffice-calc-nogui': '/usr/lib/libreoffice/program/libsclo.so' },
  },
  { name: 'network namespaces', sign: /'(unshare|netns)'/, debian: { iproute2: '/usr/bin/ip' }, root: true },
  { name: 'small disks', sign: /'mount'/, root: true },
];

/** A test file and the modules below tests/ that it imports, as texts. Imports of types load nothing. */
function modulesOf(file, found = new Map()) {
  if (found.has(file)) return found;
  const text = readFileSync(path.join(root, file), 'utf8');
  found.set(file, text);
  for (const [, name] of text.matchAll(/^import (?!type )[^;]*?'((?:\.|@\/tests\/)[^']*)';/gm)) {
    const base = name.startsWith('@/') ? name.slice(2) : path.join(path.dirname(file), name);
    const imported = [`${base}.ts`, `${base}.tsx`, base].find((one) => existsSync(path.join(root, one)));
    if (imported?.startsWith('tests/') && !imported.startsWith('tests/runner/')) modulesOf(imported, found);
  }
  return found;
}

/** These name all releases of Apache's server, but start only what their caller asks for. */
const starters = [
  'tests/support/member.ts',
  'tests/support/ensemble-members.ts',
  'tests/support/releases.mjs',
];

/**
 * The system tier leaves out a file's long rows, and so needs none of their releases.
 * @returns {Need[]}
 */
export function needsOf(file, tier = 'long') {
  const texts = [...modulesOf(file)].flatMap(([name, text]) => (starters.includes(name) ? [] : [text]));
  const release = projects.find(({ include }) => include.includes(file))?.env?.APACHE_RELEASE;
  if (release !== undefined) texts.push(`'${release}'`);
  return needs
    .filter(({ releases }) => releases !== 'long' || tier === 'long')
    .filter(({ sign }) => sign === undefined || texts.some((text) => sign.test(text)));
}

/** Whether a test file reads the sample files that are not in the repository. */
export const readsSamples = (file) => modulesOf(file).has('tests/support/field-cases.mjs');

export const isRoot = () => process.getuid?.() === 0;
const absent = (packages = {}) => Object.keys(packages).filter((name) => !existsSync(packages[name]));

/** What this machine lacks for a need, in words. */
export function missingFor({ debian, conda, releases, root: needsRoot }) {
  return [
    ...absent(debian),
    ...absent(conda).map((name) => `${name} (conda-forge)`),
    ...(releases && !hasReleases(releases) ? ['a download from Maven Central and PyPI'] : []),
    ...(needsRoot && !isRoot() ? ['the tests must run as root'] : []),
  ];
}

/** The commands that install the missing packages. Each needs root. */
export function installCommands(wanted) {
  const debian = wanted.flatMap((need) => absent(need.debian));
  const apt = ['apt-get', '-qq', '-o', 'Dpkg::Use-Pty=0'];
  const conda = wanted.flatMap((need) =>
    absent(need.conda).map((name) => {
      const folder = path.resolve(need.conda[name], '../..');
      return ['micromamba', 'create', '-y', '-p', folder, '-c', 'conda-forge', name];
    }),
  );
  if (debian.length === 0) return conda;
  return [[...apt, 'update'], [...apt, 'install', '-y', '--no-install-recommends', ...debian], ...conda];
}

/** Installs what this user may install, and prints the output of each command that fails. */
export async function install(wanted, print) {
  // RUNLEVEL 1: services that come with a package are not started.
  const env = { ...process.env, DEBIAN_FRONTEND: 'noninteractive', RUNLEVEL: '1' };
  for (const [command, ...args] of isRoot() ? installCommands(wanted) : []) {
    print(`${command} ${args.join(' ')}`);
    const { status, error, stdout, stderr } = spawnSync(command, args, {
      env,
      encoding: 'utf8',
      maxBuffer: Infinity,
    });
    if (status !== 0)
      print(error === undefined ? `${stdout}${stderr}` : `${command} could not run: ${error.message}`);
  }
  const canFetch = (need) => need.releases && absent(need.debian).length === 0;
  for (const need of wanted.filter(canFetch)) await releasesReady(print, need.releases);
}

/** Prints what is missing, and how to get it. Returns the needs that are not met. */
export function reportMissing(wanted, print) {
  const unmet = wanted.filter((need) => missingFor(need).length > 0);
  if (unmet.length === 0) return unmet;
  print('This machine lacks what these tests need:');
  for (const need of unmet) print(`  ${need.name}: ${missingFor(need).join(', ')}`);
  const commands = installCommands(unmet);
  if (commands.length > 0) print('\nOn Debian 12, --install runs these commands if you are root:');
  for (const command of commands) print(`  ${command.join(' ')}`);
  if (unmet.some((need) => need.releases && !hasReleases(need.releases)))
    print('\nFor any user, --install downloads the other releases into ~/.cache/zoodeck-tests.');
  return unmet;
}
