import { execFileSync } from 'node:child_process';
import { generateKeyPairSync } from 'node:crypto';
import { appendFileSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { userInfo } from 'node:os';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { Secret } from '@/lib/config/secret';
import { defaultSshSettings, type SshSettings } from '@/lib/config/tunnel-schema';
import { sshPublicKeyOf } from '@/lib/connect/tunnel/signatures';
import { Tunnels } from '@/lib/connect/tunnel/tunnels';
import { type Child, startChild } from '../support/child';
import { freePort } from '../support/ports';
import { removeDir, tempDir } from '../support/temp';
import { until } from '../support/wait';

/** Tests keys, certificates and `known_hosts` against Debian's sshd on loopback. The member is an alias of the same sshd. */

let home: string;
let port: number;
let sshd: Child;
let agent: Child;
const { username } = userInfo();

const file = (name: string): string => `${home}/${name}`;
const publicKey = (name: string): string => readFileSync(file(`${name}.pub`), 'utf8').trim();
const keygen = (...args: string[]) =>
  execFileSync('ssh-keygen', ['-q', ...args], { cwd: home, stdio: 'pipe' });
const authorize = (line: string): void => appendFileSync(file('authorized'), `${line}\n`);
const addToAgent = (...names: string[]) =>
  execFileSync('ssh-add', ['-q', ...names], {
    cwd: home,
    env: { ...process.env, SSH_AUTH_SOCK: file('agent') },
  });

function key(name: string, type = 'ed25519', ...more: string[]): string {
  keygen(
    '-f',
    name,
    '-t',
    type,
    ...(type === 'rsa' ? ['-b', '1024'] : []),
    '-N',
    '',
    '-C',
    '',
    '-a',
    '1',
    ...more,
  );
  return name;
}

beforeAll(async () => {
  [home, port] = await Promise.all([tempDir('ssh-keys'), freePort()]);
  authorize(publicKey(key('user')));
  authorize(`cert-authority ${publicKey(key('ca'))}`);
  keygen('-s', 'ca', '-h', '-I', 'host', '-n', '127.0.0.1,alias', `${key('host')}.pub`);
  keygen('-s', key('ecdsa-ca', 'ecdsa'), '-h', '-I', 'host', `${key('rsa-host', 'rsa')}.pub`);
  keygen('-s', key('rsa-ca', 'rsa'), '-h', '-I', 'host', '-V', '-2d:-1d', `${key('old-host', 'ecdsa')}.pub`);
  const lines = [
    ...['host', 'rsa-host', 'old-host'].map(
      (name) => `HostKey ${file(name)}\nHostCertificate ${file(name)}-cert.pub`,
    ),
    `ListenAddress 127.0.0.1:${port}\nAuthorizedKeysFile ${file('authorized')}\nStrictModes no\nPidFile none`,
    'PasswordAuthentication no\nKbdInteractiveAuthentication no\nMaxStartups 100',
  ];
  writeFileSync(file('sshd_config'), lines.join('\n'));
  if (process.getuid?.() === 0) mkdirSync('/run/sshd', { recursive: true });
  sshd = startChild('/usr/sbin/sshd', ['-D', '-e', '-f', file('sshd_config')]);
  agent = startChild('ssh-agent', ['-D', '-a', file('agent')]);
  const isReady = () => (/listening/.test(sshd.output()) && /Agent pid/.test(agent.output())) || undefined;
  await until('sshd and the agent listen', isReady, 60_000);
  // More keys than the host allows login attempts.
  addToAgent(...Array.from({ length: 7 }, (_, index) => key(`stranger-${index}`)));
});
afterAll(async () => {
  await Promise.all([sshd?.stop(), agent?.stop()]);
  await removeDir(home);
});

/** Returns `connected`, or the error. `lines` start at line 2 of the configuration. */
async function outcome(
  lines: string,
  known = `[127.0.0.1]:${port} ${publicKey('host')}`,
  ssh: Partial<SshSettings> = {},
) {
  writeFileSync(file('known'), known);
  const rest = `Port ${port}\nUserKnownHostsFile ./known\nGlobalKnownHostsFile none\nIdentityAgent none`;
  const text = `Host gate\n${lines}\n${rest}\nHost member\nProxyJump gate\nHost *\nHostName 127.0.0.1`;
  writeFileSync(file('config'), text.replaceAll('./', `${home}/`));
  const member = { host: 'member', port };
  const settings = { ...defaultSshSettings, config: file('config'), ...ssh };
  const tunnels = new Tunnels({ members: [member], ssh: settings, socks5: null });
  try {
    (await tunnels.transport(member, { withinMs: 60_000, signal: new AbortController().signal })).destroy();
    return 'connected';
  } catch (error) {
    return (error as Error).message.replaceAll(`${home}/`, '');
  } finally {
    tunnels.close();
  }
}

describe('keys', () => {
  const passphrase = new Secret('open sesame');

  test.each([
    ['rsa', 'PKCS8', ''],
    ['ecdsa', 'PKCS8', 'open sesame'],
    ['rsa', 'PEM', 'open sesame'],
    ['rsa', 'RFC4716', ''],
  ])('logs in with a key of type %s in format %s (passphrase %j)', async (type, format, phrase) => {
    const name = key(`${type}-${format}`, type, '-m', format, '-N', phrase);
    authorize(publicKey(name));
    expect(await outcome(`IdentityFile ./${name}`, undefined, { passphrase })).toBe('connected');
    if (phrase !== '') expect(await outcome(`IdentityFile ./${name}`)).toContain('no passphrase given');
  });

  test('an Ed25519 key in PKCS #8 logs in', async () => {
    const { privateKey } = generateKeyPairSync('ed25519');
    writeFileSync(file('pkcs8'), privateKey.export({ type: 'pkcs8', format: 'pem' }));
    authorize(`ssh-ed25519 ${sshPublicKeyOf(privateKey).toString('base64')}`);
    expect(await outcome('IdentityFile ./pkcs8')).toBe('connected');
  });

  test('an encrypted key or a .pub file selects an agent key, and IdentitiesOnly offers no other', async () => {
    authorize(publicKey(key('locked', 'rsa')));
    addToAgent('locked');
    keygen('-p', '-f', 'locked', '-N', 'open sesame', '-a', '1');
    const only = (name: string) =>
      outcome(`IdentityAgent ./agent\nIdentitiesOnly yes\nIdentityFile ./${name}`);
    expect(await only('locked.pub')).toBe('connected');
    rmSync(file('locked.pub'));
    expect(await only('locked')).toBe('connected');
    expect(await only('stranger-0.pub')).toContain('(offered: stranger-0.pub)');
  });

  test.each(['ed25519', 'ecdsa', 'rsa'])('logs in with a certificate for a key of type %s', async (type) => {
    const name = key(`certified-${type}`, type);
    expect(await outcome(`IdentityFile ./${name}`)).toContain('refuses the key');
    keygen('-s', 'ca', '-I', 'user', '-n', username, `${name}.pub`);
    expect(await outcome(`IdentityFile ./${name}`)).toBe('connected');
  });

  test('a certificate may come from CertificateFile or the agent', async () => {
    keygen('-s', 'ca', '-I', 'user', '-n', username, `${key('short-lived')}.pub`);
    addToAgent('short-lived');
    writeFileSync(file('signed'), publicKey('short-lived-cert'));
    rmSync(file('short-lived-cert.pub'));
    expect(await outcome('IdentityFile ./short-lived\nCertificateFile ./signed')).toBe('connected');
    expect(await outcome('IdentityFile ./short-lived.pub\nIdentityAgent ./agent')).toBe('connected');
  });

  test('reports a login method that only OpenSSH supports', async () => {
    expect(await outcome('PKCS11Provider /card.so\nIdentityFile none')).toContain(
      'not supported: PKCS11Provider at config:2',
    );
  });
});

describe('trust', () => {
  const withKey = (known: string, lines = '') => outcome(`${lines}\nIdentityFile ./user`, known);
  const authority = (name: string): string => `@cert-authority * ${publicKey(name)}`;

  test('a known_hosts line without a port applies unless another line has the port', async () => {
    const portless = `127.0.0.1 ${publicKey('host')}`;
    expect(await withKey(portless)).toBe('connected');
    expect(await withKey(`${portless}\n[127.0.0.1]:${port} ${publicKey('user')}`)).toContain(
      'changed host key',
    );
    expect(await withKey(`127.0.0.1 ${publicKey('user')}`)).toContain('unknown host key');
  });

  test('HostKeyAlias replaces the name and the port, and CheckHostIP still checks the address', async () => {
    const known = `alias ${publicKey('host')}\n[127.0.0.1]:${port} ${publicKey('user')}`;
    expect(await withKey(known, 'HostKeyAlias Alias')).toBe('connected');
    expect(await withKey(known, 'HostKeyAlias Alias\nCheckHostIP yes')).toContain(
      'The old key is at known:2',
    );
  });

  test('accepts a host certificate signed by a trusted CA', async () => {
    expect(await withKey(authority('ca'))).toBe('connected');
    expect(await withKey(authority('ecdsa-ca'), 'HostKeyAlgorithms rsa-sha2-512-cert*')).toBe('connected');
  });

  test('rejects a host certificate that is expired, revoked, from another CA or for another name', async () => {
    expect(await withKey(authority('user'))).toContain(
      'at known:1 does not apply: the host certificate is from another CA',
    );
    expect(await withKey(authority('ca'), 'HostKeyAlias other')).toContain('is not for other');
    expect(await withKey(authority('rsa-ca'), 'HostKeyAlgorithms ecdsa*')).toContain('has expired');
    expect(await withKey(authority('ca'), 'CASignatureAlgorithms -ssh-ed25519')).toContain('does not allow');
    for (const name of ['ca', 'host'])
      expect(await withKey(`${authority('ca')}\n@revoked * ${publicKey(name)}`)).toContain('known:2 revokes');
  });

  test('applies directives that restrict trust, and reports those that widen it as unsupported', async () => {
    const known = `* ${publicKey('host')}`;
    expect(await withKey(known, 'RevokedHostKeys ./host.pub')).toContain(
      'RevokedHostKeys at config:2 revokes',
    );
    keygen('-k', '-f', 'krl', 'host.pub');
    expect(await withKey(known, 'RevokedHostKeys ./krl')).toContain('config:2 names a KRL');
    expect(await withKey(`* ${publicKey('rsa-host')}`, 'RequiredRSASize 2048')).toContain(
      'the host key has 1024',
    );
    expect(await withKey('', 'StrictHostKeyChecking no')).toContain(
      'StrictHostKeyChecking at config:2 is not supported',
    );
  });

  test('applies algorithm lists and BindAddress', async () => {
    const known = `* ${publicKey('host')}`;
    const lists = 'Ciphers unknown,aes256-ctr\nMACs ^hmac-sha2-512\nKexAlgorithms -curve*';
    expect(await withKey(known, `${lists}\nAddressFamily inet\nBindAddress 127.0.0.9`)).toBe('connected');
    await expect.poll(() => sshd.output(), { timeout: 60_000 }).toContain('from 127.0.0.9');
    expect(await withKey(known, 'HostKeyAlgorithms *-cert-*')).toContain('HostKeyAlgorithms at config:2');
    expect(await withKey(known, 'Ciphers aes128-cbc')).toContain('Ciphers at config:2');
    expect(await withKey(known, 'KexAlgorithms sntrup761x25519-sha512@openssh.com')).toContain(
      'post-quantum',
    );
  });
});
