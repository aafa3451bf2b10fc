// What the tests need beyond npm and ./releases.mjs: Apache's server and shell, other clients, a compiler for the C client, a browser.
// Installed when this is root on Debian; otherwise the command to run is named and the run fails. Nothing is skipped.
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import path from 'node:path';

/** A file that shows the package is there (whoever installed it) -> the Debian package that brings it. */
const needed = [
  ['/usr/bin/java', 'default-jre-headless'],
  ['/usr/share/java/zookeeper.jar', 'libzookeeper-java'],
  ['/usr/share/java/netty-codec.jar', 'libnetty-java'],
  ['/usr/share/zookeeper/bin/zkCli.sh', 'zookeeper'],
  ['/usr/bin/mvn', 'maven'],
  ['/usr/lib/python3/dist-packages/pip/__init__.py', 'python3-pip'],
  ['/usr/lib/python3/dist-packages/kazoo/__init__.py', 'python3-kazoo'],
  ['/usr/include/zookeeper/zookeeper.h', 'libzookeeper-mt-dev'],
  ['/usr/bin/gcc', 'gcc'],
  ['/usr/include/stdlib.h', 'libc6-dev'],
  ['/usr/bin/zktop', 'zktop'],
  ['/usr/bin/nc', 'netcat-openbsd'],
  ['/usr/bin/ps', 'procps'],
  ['/usr/bin/ip', 'iproute2'],
  ['/usr/bin/chromium-headless-shell', 'chromium-headless-shell'],
  ['/usr/bin/prometheus', 'prometheus'],
  ['/usr/sbin/nginx', 'nginx-light'],
  ['/usr/sbin/haproxy', 'haproxy'],
  ['/usr/sbin/apache2', 'apache2-bin'],
  ['/usr/sbin/exim4', 'exim4-daemon-light'],
  ['/usr/sbin/slapd', 'slapd'],
  ['/usr/sbin/sshd', 'openssh-server'],
  ['/usr/bin/ssh-agent', 'openssh-client'],
  ['/usr/bin/microsocks', 'microsocks'],
  ['/usr/sbin/krb5kdc', 'krb5-kdc'],
  ['/usr/sbin/kadmin.local', 'krb5-admin-server'],
  ['/usr/bin/kinit', 'krb5-user'],
  ['/usr/lib/python3/dist-packages/puresasl/__init__.py', 'python3-pure-sasl'],
  ['/usr/share/doc/python3-kerberos/copyright', 'python3-kerberos'],
  ['/usr/lib/python3/dist-packages/pytest/__init__.py', 'python3-pytest'],
  ['/usr/sbin/clickhouse-server', 'clickhouse-server'],
  ['/usr/bin/patroni', 'patroni'],
  ['/usr/share/doc/postgresql/copyright', 'postgresql'],
  ['/usr/bin/buildah', 'buildah'],
  ['/usr/bin/mmdebstrap', 'mmdebstrap'],
  ['/usr/sbin/runc', 'runc'],
  ['/usr/bin/systemd-analyze', 'systemd'],
  ['/usr/lib/libreoffice/program/libsclo.so', 'libreoffice-calc-nogui'],
];

/** Programs that Debian does not have: file -> package of conda-forge, installed into a folder of its own. */
const neededOfConda = [['/opt/traefik/bin/traefik', 'traefik']];

/** @returns {string[]} the Debian packages still missing */
function missingPackages() {
  return needed.filter(([file]) => !existsSync(file)).map(([, name]) => name);
}

const isRoot = () => process.getuid?.() === 0;

function isRootOnDebian() {
  return isRoot() && existsSync('/usr/bin/apt-get') && existsSync('/etc/debian_version');
}

function apt(args) {
  // RUNLEVEL 1: services that come with a package are not started.
  const env = { ...process.env, DEBIAN_FRONTEND: 'noninteractive', RUNLEVEL: '1' };
  const result = spawnSync('apt-get', ['-qq', '-o', 'Dpkg::Use-Pty=0', ...args], { env, encoding: 'utf8' });
  return { ok: result.status === 0, output: `${result.stdout}${result.stderr}` };
}

/** Installs what is missing; false, with the reason printed, when it cannot. */
export function systemPackagesReady(print) {
  const isReady = debianReady(print);
  return neededOfConda.every(([file, name]) => condaReady(file, name, print)) && isReady;
}

function condaReady(file, name, print) {
  if (existsSync(file)) return true;
  const args = ['create', '-y', '-p', path.dirname(path.dirname(file)), '-c', 'conda-forge', name];
  const install = `micromamba ${args.join(' ')}`;
  if (!isRoot()) {
    print(`The tests need ${name}. Run:\n  sudo ${install}`);
    return false;
  }
  print(`Installing ${name} …`);
  const { error, stdout, stderr } = spawnSync('micromamba', args, { encoding: 'utf8' });
  if (existsSync(file)) return true;
  const reason = error === undefined ? `${stdout}${stderr}` : `micromamba does not run (${error.message}).`;
  print(`${reason}\nStill missing: ${name}. Install it with micromamba:\n  ${install}`);
  return false;
}

function debianReady(print) {
  const missing = missingPackages();
  if (missing.length === 0) return true;
  const install = `apt-get install -y --no-install-recommends ${missing.join(' ')}`;
  if (!isRootOnDebian()) {
    print(`The tests need ${missing.join(', ')}. On Debian or Ubuntu run:\n  sudo ${install}`);
    return false;
  }
  print(`Installing ${missing.join(', ')} …`);
  const update = apt(['update']);
  if (!update.ok) print(`apt-get update failed; trying with the lists there are.\n${update.output}`);
  const result = apt(['install', '-y', '--no-install-recommends', ...missing]);
  const left = missingPackages();
  if (left.length === 0) return true;
  print(`${result.output}\nStill missing: ${left.join(', ')}. Run by hand:\n  ${install}`);
  return false;
}
