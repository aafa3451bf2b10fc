import { expect, test } from 'vitest';
import { parseConfigFile } from '@/lib/config/file';
import { resolveConfig } from '@/lib/config/resolve';

function clusterWith(fields: string) {
  const content = parseConfigFile('zoodeck.yaml', `clusters: [{ id: prod, connect: 'zk1:2181', ${fields} }]`);
  return resolveConfig({
    options: {},
    env: { HOOK: 'https://deploy.example/token' },
    file: { name: 'zoodeck.yaml', content },
    readText: (name) => (name === 'key' ? '' : expect.fail('ENOENT')),
    absolutePath: (name) => `/etc/${name}`,
  }).settings.clusters[0]!;
}

test('jump hosts and proxies are read with their defaults', () => {
  expect(
    clusterWith(
      `ssh: { jump: [ops@bastion:22, inner], keyFile: key, knownHosts: ~/hosts }, socks5: 'socks5h://proxy'`,
    ),
  ).toMatchObject({
    ssh: {
      jump: [{ user: 'ops', host: 'bastion', port: 22 }, { host: 'inner' }],
      keyFile: '/etc/key',
      knownHosts: '~/hosts',
      config: '~/.ssh/config',
    },
    socks5: { proxy: { host: 'proxy', port: 1080 }, login: null },
  });
});

test('reads the restart method, and defaults to a manual restart', () => {
  expect(clusterWith('').restart).toEqual({ way: 'person', returnSeconds: 120, calmSeconds: 60 });
  expect(clusterWith('restart: { run: [pkill, -9, java], over: ssh, user: ops }').restart).toMatchObject({
    way: 'ssh',
    run: ['pkill', '-9', 'java'],
    user: 'ops',
  });
  expect(JSON.stringify(clusterWith('restart: { webhook: { secretEnv: HOOK } }').restart)).toContain(
    '"url":"[secret]"',
  );
});

const check = (expected: string) => `checks: [{ name: a, path: /a, expect: { ${expected} } }]`;

test.each([
  [
    `ssh: { jump: 'ops:word@gate' }`,
    'ssh.jump[0]: must be a host such as bastion or ops@bastion:22 (it is "ops:…@gate")',
  ],
  [`socks5: 'socks5://ops:word@proxy'`, 'without a user or password (it is "socks5://ops:…@proxy")'],
  ['restart: { run: systemctl restart zk, over: ssh }', 'restart.run: must be a list'],
  ['restart: { run: [a] }', 'must have run together with over'],
  [
    'restart: { run: [a, {name}], over: console }',
    'restart.run[1]: must be text; write a placeholder in quotes',
  ],
  [`restart: { webhook: 'https://ops:word@deploy' }`, /without a user name or password$/],
  [check(''), 'expect: must have exists, children'],
  [check('children: many'), `children: must be a number such as 3, '>=3' or 2..5 (it is "many")`],
  [check('ageBelow: soon'), 'ageBelow: must be a time such as'],
  [check('value: { is: 9007199254740993 }'), 'write it in quotes'],
  [check(`sameAs: 'staging:/a'`), 'names the cluster "staging"; the clusters are prod'],
  [`checks: [{ name: a, path: '/a/**', expect: { exists } }]`, 'a check cannot have **'],
  ['checks: [&a { name: a, path: /a, expect: { exists } }, *a]', '"a" is the name of checks[0] too'],
])('rejects %s', (fields, message) => expect(() => clusterWith(fields)).toThrow(message));
