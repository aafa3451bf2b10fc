import { existsSync, writeFileSync } from 'node:fs';
import fc from 'fast-check';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { parseSshTarget } from '@/lib/base/ssh-target';
import { defaultSshSettings } from '@/lib/config/tunnel-schema';
import { knownKeys } from '@/lib/connect/tunnel/known-hosts';
import { jumpsTo } from '@/lib/connect/tunnel/route';
import { removeDir, tempDir } from '../../../support/temp';

let home: string;
beforeAll(async () => void (home = await tempDir('route')));
afterAll(() => removeDir(home));

function route(text: string | Buffer, ...jump: string[]) {
  writeFileSync(`${home}/config`, text);
  return jumpsTo(
    { ...defaultSshSettings, config: `${home}/config`, jump: jump.map((one) => parseSshTarget(one)!) },
    'zk1',
  );
}
const labels = (...args: Parameters<typeof route>) => route(...args).map(({ label }) => label);

test('a target has a user and a port if it names them', () => {
  expect(parseSshTarget(' ann@corp@gate:2222 ')).toEqual({ user: 'ann@corp', host: 'gate', port: 2222 });
  expect(parseSshTarget('ssh://[::1]')).toEqual({ user: null, host: '::1', port: null });
  for (const text of ['', 'a b', 'gate:0', 'gate:70000', '-oX', 'ops:secret@gate'])
    expect(parseSshTarget(text)).toBeNull();
});

test('the console’s settings come before the SSH configuration', () => {
  const text = 'Host zk*\nProxyJump other\nHost gate\nHostName %h.example\nPort 2200\nUser ann';
  expect(labels(text, 'gate')).toEqual(['gate (ann@gate.example:2200)']);
  expect(labels(text, 'ops@gate:22')).toEqual(['gate (ops@gate.example:22)']);
});

test('only the first jump host follows its own ProxyJump', () => {
  const text = 'User u\nHost zk1\nProxyJump b,c\nHost b\nProxyJump a\nHost c\nProxyJump x';
  expect(labels(text)).toEqual(['u@a:22', 'u@b:22', 'u@c:22']);
  expect(labels('Host zk1\nProxyJump none\nHost *\nProxyJump a')).toEqual([]);
});

test('included files count where their section applies', () => {
  writeFileSync(`${home}/1.conf`, 'Host gate\nPort 2201\nHost nobody');
  writeFileSync(`${home}/wrong`, 'Host gate\nPort 1');
  const text = `Host other\nInclude ${home}/wrong\nHost gate\nInclude ${home}/*.conf ${home}/missing\nUser ann`;
  expect(labels(text, 'gate')).toEqual(['ann@gate:2201']);
});

test('encoding, line ends, letter case, blanks and comments change nothing', () => {
  const text =
    '\ufeff# Büro\r\nHOST = zk1 \r\n\tproxyjump=gate # the gate\r\n\r\nhost "gate"\r\n  USER  ann \r\n';
  for (const encoding of ['utf8', 'utf16le'] as const)
    expect(labels(Buffer.from(text, encoding))).toEqual(['ann@gate:22']);
});

test('the console runs no command of the configuration', () => {
  expect(labels(`Match exec "touch ${home}/ran"\nProxyJump gate`)).toEqual([]);
  expect(existsSync(`${home}/ran`)).toBe(false);
  expect(() => route('Host zk1\nProxyCommand nc %h %p')).toThrow('give zk1 a ProxyJump');
});

test('circles and wrong ports are named', () => {
  expect(() => route('Host *\nProxyJump gate')).toThrow('forms a loop');
  expect(() => route(`Include ${home}/config`)).toThrow('more than 16 levels');
  expect(() => route('Port ssh', 'gate')).toThrow('Port of gate must be 1 to 65535, not ssh');
});

test('known_hosts has patterns with exceptions, and authorities are no keys', () => {
  const text =
    '*.EXAMPLE,!b.example t AAAA\r\n#a.example t AAAA\r\n@cert-authority * t AAAA\r\n  ?.example\tt AAAA note';
  const places = (name: string) => knownKeys('f', text, name).map(({ place }) => place);
  expect([places('a.example'), places('b.example'), places('aXexample')]).toEqual([
    ['f:1', 'f:4'],
    ['f:4'],
    [],
  ]);
});

test('damaged lines of known_hosts hide no other line', () => {
  const unit = fc.constantFrom(...'|1|,!*?[]()\\@# \n=+a', '|1|', '@revoked ');
  fc.assert(
    fc.property(fc.string({ unit, maxLength: 60 }), (noise) => {
      expect(knownKeys('f', `${noise}\ngate last AAAA`, 'gate').at(-1)?.type).toBe('last');
    }),
    { seed: 1, numRuns: 1_000 },
  );
});
