import dns from 'node:dns';
import { existsSync, rmSync, writeFileSync } from 'node:fs';
import * as fc from 'fast-check';
import ssh2 from 'ssh2';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { parseSshTarget } from '@/lib/base/ssh-target';
import { defaultSshSettings } from '@/lib/config/tunnel-schema';
import { configFiles } from '@/lib/connect/tunnel/config-reader';
import { offersOf } from '@/lib/connect/tunnel/identities';
import { knownKeys } from '@/lib/connect/tunnel/known-hosts';
import { routeTo } from '@/lib/connect/tunnel/route';
import { removeDir, tempDir } from '../../../support/temp';

let home: string;
beforeAll(async () => void (home = await tempDir('route')));
afterAll(() => removeDir(home));

function route(text: string | Buffer, ...jump: string[]) {
  writeFileSync(`${home}/config`, text);
  return routeTo(
    { ...defaultSshSettings, config: `${home}/config`, jump: jump.map((one) => parseSshTarget(one)!) },
    { user: null, host: 'zk1', port: null },
  );
}
const labels = async (...args: Parameters<typeof route>) =>
  (await route(...args)).jumps.map(({ label }) => label);

test('parses an SSH target with an optional user and port', () => {
  expect(parseSshTarget(' ann@corp@gate:2222 ')).toEqual({ user: 'ann@corp', host: 'gate', port: 2222 });
  expect(parseSshTarget('ssh://[::1]')).toEqual({ user: null, host: '::1', port: null });
  for (const text of ['', 'a b', 'gate:0', 'gate:70000', '-oX', 'ops:secret@gate'])
    expect(parseSshTarget(text)).toBeNull();
});

test('the console’s settings override the SSH configuration', async () => {
  const text = 'Host zk*\nProxyJump other\nHost gate\nHostName %h.example\nPort 2200\nUser ann';
  expect(await labels(text, 'gate')).toEqual(['gate (ann@gate.example:2200)']);
  expect(await labels(text, 'ops@gate:22')).toEqual(['gate (ops@gate.example:22)']);
});

test('a login offers the last key while its file is missing or empty, but only with the same settings', async () => {
  const keyFile = `${home}/rotated`;
  const settings = { ...defaultSshSettings, config: null, keyFile, jump: [parseSshTarget('gate')!] };
  const offered = async (from = settings) => {
    const { jumps } = await routeTo(from, { user: null, host: 'zk1', port: null });
    const { identities } = await offersOf(jumps[0]!, undefined, new AbortController().signal);
    return identities.map(({ key }) => key.toString('base64'));
  };
  const rotate = () => {
    const pair = ssh2.utils.generateKeyPairSync('ecdsa', { bits: 256 });
    writeFileSync(keyFile, pair.private);
    return [pair.public.split(' ')[1]];
  };
  const first = rotate();
  expect(await offered()).toEqual(first);
  writeFileSync(keyFile, '');
  expect(await offered()).toEqual(first);
  rmSync(keyFile);
  expect(await offered()).toEqual(first);
  expect(await offered({ ...settings })).toEqual([]);
  const second = rotate();
  expect(await offered()).toEqual(second);
});

test('only the first jump host follows its own ProxyJump', async () => {
  const text = 'User u\nHost zk1\nProxyJump b,c\nHost b\nProxyJump a\nHost c\nProxyJump x';
  expect(await labels(text)).toEqual(['u@a:22', 'u@b:22', 'u@c:22']);
  expect(await labels('Host zk1\nProxyJump none\nHost *\nProxyJump a')).toEqual([]);
});

test('ProxyJump none does not turn off a later ProxyCommand', async () => {
  expect(await labels('Host zk1\nProxyJump none\nProxyCommand ssh -F none -W %h:%p u@a')).toEqual(['u@a:22']);
});

test('an included file applies only if its enclosing section matches', async () => {
  writeFileSync(`${home}/1.conf`, 'Host gate\nPort 2201\nHost nobody');
  writeFileSync(`${home}/wrong`, 'Host gate\nPort 1');
  const text = `Host other\nInclude ${home}/wrong\nHost gate\nInclude ${home}/*.conf ${home}/missing\nUser ann`;
  expect(await labels(text, 'gate')).toEqual(['ann@gate:2201']);
});

test('ignores encoding, line endings, letter case, whitespace and comments', async () => {
  const text =
    '\ufeff# Büro\r\nHOST = zk1 \r\n\tproxyjump=gate # the gate\r\n\r\nhost "gate"\r\n  USER  ann \r\n';
  for (const encoding of ['utf8', 'utf16le'] as const)
    expect(await labels(Buffer.from(text, encoding))).toEqual(['ann@gate:22']);
});

test('never runs a command from the SSH configuration', async () => {
  const exec = `Match exec "touch ${home}/ran"`;
  await expect(route(`${exec}\nProxyJump gate`)).rejects.toThrow(
    `Match exec at ${home}/config:1 is not supported, and ProxyJump at ${home}/config:2 depends on it`,
  );
  await expect(route(`Host zk1\nProxyCommand touch ${home}/ran`)).rejects.toThrow('give zk1 a ProxyJump');
  expect(existsSync(`${home}/ran`)).toBe(false);
});

test('accepts an ssh_config “Match exec” block that cannot change the result', async () => {
  const text = 'Match exec x host other\nPort 1\nHost zk1\nProxyJump u@gate\nMatch exec x\nForwardAgent yes';
  expect(await labels(text)).toEqual(['u@gate:22']);
  expect(await labels('Match originalhost zk1 exec x\nProxyJump other', 'u@gate')).toEqual(['u@gate:22']);
});

test.each([
  ['ssh -F none -W %h:%p ann@gate', 'ann@gate:22'],
  ['exec /usr/bin/ssh gate -F none -qW [%h]:%p -l ann -p2200 2>/dev/null', 'ann@gate:2200'],
  ['ssh -F none -o "User ann" -oPort=2 gate nc -q0 %h %p', 'ann@gate:2'],
])('ProxyCommand %s is a jump host', async (command, label) => {
  expect(await labels(`Host zk1\nProxyCommand ${command}`)).toEqual([label]);
});

test.each([
  'ProxyCommand ssh -W other:22 gate',
  'ProxyCommand ssh -W %h:%p gate; true',
  'ProxyCommand nc -X 5 -x proxy:1080 %h %p',
  'ProxyJumb gate',
  'Match hots zk1',
  'Match host',
  'HostName "open',
  'HostName %z',
  'IdentityFile ${ZOODECK_NOT_SET}/key',
  'IdentitiesOnly maybe',
  'KnownHostsCommand /bin/true',
  'PreferredAuthentications password',
  'PubkeyAuthentication no',
  'BindInterface no-such-device',
  'RefuseConnection "use the new gate"',
  'CanonicalizePermittedCNAMEs *:*\nCanonicalizeHostname yes',
])('%j is an error that names the directive, file and line', async (line) => {
  await expect(route(`Host gate\n${line}`, 'gate')).rejects.toThrow(
    `${line.split(' ')[0]} at ${home}/config:2 `,
  );
});

test('reports ProxyJump loops, Include loops and invalid ports', async () => {
  await expect(route('Host *\nProxyJump gate')).rejects.toThrow('forms a loop');
  await expect(route(`Include ${home}/config`)).rejects.toThrow('more than 16 levels');
  await expect(route('Port 0', 'gate')).rejects.toThrow(`Port at ${home}/config:1 must be 1 to 65535, not 0`);
});

test('tags, local networks and variables in Include work as in newer releases of OpenSSH', async () => {
  vi.stubEnv('ZOODECK_TEST_FOLDER', home);
  onTestFinished(() => void vi.unstubAllEnvs());
  writeFileSync(`${home}/zk1.inc`, 'Tag prod');
  const text = (network: string) =>
    `Include \${ZOODECK_TEST_FOLDER}/%n.inc\nMatch tagged prod !localnetwork ${network}\nProxyJump u@gate`;
  expect(await labels(text('0.0.0.1/32'))).toEqual(['u@gate:22']);
  expect(await labels(text('0.0.0.1/32,127.0.0.0/8'))).toEqual([]);
});

test('a canonical name selects further sections', async () => {
  const answer = (name: string, _options: unknown, done: (error: Error | null) => void) =>
    done(name === 'zk1.b.example.' ? null : new Error('not found'));
  const lookup = vi.spyOn(dns, 'lookup').mockImplementation(answer as never);
  onTestFinished(() => lookup.mockRestore());
  const text = (domains: string) =>
    `Host zk1\nCanonicalizeHostname yes\nCanonicalDomains ${domains}\nCanonicalizeFallbackLocal no\nHost *.b.example\nProxyJump u@gate`;
  expect(await route(text('a.example b.example'))).toMatchObject({
    host: 'zk1.b.example',
    jumps: [{ host: 'gate' }],
  });
  await expect(route(text('a.example'))).rejects.toThrow('zk1 is in none of the CanonicalDomains');
});

test('reads the system-wide file only after the default configuration', () => {
  expect(configFiles(defaultSshSettings.config).at(-1)).toEqual({
    file: '/etc/ssh/ssh_config',
    folder: '/etc/ssh',
  });
  expect(configFiles(`${home}/config`)).toHaveLength(1);
});

test('known_hosts supports negated patterns, and @cert-authority lines are not host keys', () => {
  const text =
    '*.EXAMPLE,!b.example t AAAA\r\n#a.example t AAAA\r\n@cert-authority * t AAAA\r\n  ?.example\tt AAAA note';
  const places = (name: string) =>
    knownKeys('f', text, name)
      .filter(({ kind }) => kind === 'plain')
      .map(({ place }) => place);
  expect([places('a.example'), places('b.example'), places('aXexample')]).toEqual([
    ['f:1', 'f:4'],
    ['f:4'],
    [],
  ]);
});

test('a damaged line in known_hosts does not affect other lines', async () => {
  const unit = fc.constantFrom(...'|1|,!*?[]()\\@# \n=+a', '|1|', '@revoked ');
  await fc.assert(
    fc.property(fc.string({ unit, maxLength: 60 }), (noise) => {
      expect(knownKeys('f', `${noise}\ngate last AAAA`, 'gate').at(-1)?.type).toBe('last');
    }),
    { seed: 1, numRuns: 1_000 },
  );
});
