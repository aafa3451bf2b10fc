import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { parseConfigFile } from '@/lib/config/file';
import { resolveConfig } from '@/lib/config/resolve';

interface Start {
  readonly host?: string;
  readonly env?: Record<string, string>;
  readonly text?: string;
}

const resolve = ({ host, env = {}, text }: Start) =>
  resolveConfig({
    options: { host },
    env,
    file:
      text === undefined ? null : { name: 'zoodeck.yaml', content: parseConfigFile('zoodeck.yaml', text) },
    readText: () => '',
    absolutePath: (name) => name,
  });

const login = "login: { users: true }\nroles: [{ name: all, who: ['*'], can: [all] }]";

test.each<Start>([
  { host: '0.0.0.0' },
  { host: '192.0.2.7' },
  { host: 'zk.example.org' },
  { host: '127.0.0.1.example.org' },
  { env: { ZOODECK_HOST: '::' } },
  { env: { ZOODECK_HOST: '::', ZOODECK_REQUIRE_LOGIN: '' } },
  { text: 'host: 0.0.0.0' },
  { host: '0.0.0.0', text: 'trustedProxies: [127.0.0.1]\nuserHeader: x-user' },
  { host: '0.0.0.0', text: 'requireLogin: false', env: { ZOODECK_REQUIRE_LOGIN: '1' } },
])('beyond loopback, a console without a login is refused with both ways out: %j', (start) => {
  expect(() => resolve(start)).toThrow(/"login".*"requireLogin: false".*ZOODECK_REQUIRE_LOGIN=false/);
});

test.each<Start>([
  {},
  { host: 'localhost' },
  { host: '127.0.0.2' },
  { host: '[::1]' },
  { host: '0.0.0.0', text: login },
  { host: '0.0.0.0', text: 'requireLogin: false' },
  { host: '0.0.0.0', env: { ZOODECK_REQUIRE_LOGIN: 'false' } },
  { host: '0.0.0.0', env: { ZOODECK_REQUIRE_LOGIN: '0' } },
])('it starts on loopback, with a login, or by choice: %j', (start) => {
  expect(() => resolve(start)).not.toThrow();
});

test('a mistyped variable opens nothing', () => {
  expect(() => resolve({ host: '::', env: { ZOODECK_REQUIRE_LOGIN: 'flase' } })).toThrow(
    'ZOODECK_REQUIRE_LOGIN: must be one of 0, 1, true, false (it is "flase")',
  );
});

test('the Compose file and the manual make the choice, and publish ports only to 127.0.0.1', () => {
  const read = (file: string): string => readFileSync(new URL(`../../../${file}`, import.meta.url), 'utf8');
  const { services } = parse(read('server/deploy/compose.yaml'), { merge: true }) as {
    services: Record<string, { ports: string[]; environment: Record<string, string> }>;
  };
  const commands = read('docs/deploy/containers.md')
    .replaceAll('\\\n', '')
    .split('\n')
    .filter((line) => line.startsWith('docker run'));
  const published = [
    ...Object.values(services).flatMap(({ ports }) => ports),
    ...commands.flatMap((line) => line.match(/(?<= -p )\S+/g) ?? []),
  ];
  expect(published.filter((port) => !port.startsWith('127.0.0.1:'))).toEqual([]);
  expect(services.console!.environment.ZOODECK_REQUIRE_LOGIN).toBe('false');
  expect(commands.filter((line) => line.includes(':3000'))).toEqual([
    expect.stringContaining('-e ZOODECK_REQUIRE_LOGIN=false'),
  ]);
  expect(read('Dockerfile')).not.toContain('ZOODECK_REQUIRE_LOGIN');
});
