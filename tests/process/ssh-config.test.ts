import { spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import * as fc from 'fast-check';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { configFiles, proxyOf, readOptions } from '@/lib/connect/tunnel/config-reader';
import { localUser } from '@/lib/connect/tunnel/ssh-files';
import { removeDir, tempDir } from '../support/temp';

/** `ssh -G`, which comes with /usr/sbin/sshd, prints a host's options without connecting or looking up a name. */

let home: string;
beforeAll(async () => void (home = await tempDir('ssh-config')));
afterAll(() => removeDir(home));

const pick = fc.constantFrom;
const joined = (item: fc.Arbitrary<string>, separator: string, maxLength = 3) =>
  fc.array(item, { minLength: 1, maxLength }).map((items) => items.join(separator));

const pattern = pick(
  '*',
  '*',
  'zk1',
  'zk?',
  'ZK1',
  '*.prod',
  'zk1.*',
  'gate',
  '10.0.*',
  '!zk1',
  '!*.prod',
  '!gate',
);
const criterion = fc
  .tuple(
    pick('', '', '!'),
    fc.oneof(
      fc
        .tuple(pick('host ', 'Host ', 'host=', 'originalhost '), joined(pattern, ',', 2))
        .map((parts) => parts.join('')),
      pick(
        'user ann',
        'user a*,bob',
        'user !ann,*',
        `localuser ${localUser()}`,
        'localuser nobody',
        'canonical',
      ),
    ),
  )
  .map((parts) => parts.join(''));
const section = fc.oneof(
  joined(pattern, ' ').map((patterns) => ['Host', patterns]),
  joined(criterion, ' ', 2).map((criteria) => ['Match', criteria]),
  pick('all', 'final', 'final all', 'canonical all', 'final host *.prod').map((criteria) => [
    'Match',
    criteria,
  ]),
);
const values: Record<string, string[]> = {
  HostName: ['%h.prod', '10.0.0.7', 'Gate', '"zk1.prod"'],
  User: ['ann', 'bob', '"ann lee"', "'a#b'", 'CORP\\\\ann', 'ann\\ lee # comment'],
  Port: ['2201', '2202 # comment', '"2203"'],
  ProxyJump: ['hop', 'ann@hop:2200', 'one,two', 'none'],
  ProxyCommand: ['ssh -W %h:%p hop', 'none'],
  HostKeyAlias: ['alias', 'other'],
  IdentityFile: ['/keys/a', '"/keys/b c"'],
  IdentitiesOnly: ['yes', 'No', 'true'],
  UserKnownHostsFile: ['/known/%h-%p-%r /known/%n-%k', '/known/%u-%i-%%', '/known/${ZOODECK_TEAM}'],
  CanonicalizeHostname: ['yes', 'no', 'always'],
  ServerAliveInterval: ['30'],
};
const setting = pick(...Object.keys(values)).chain((name) =>
  pick(...values[name]!).map((value) => [name, value]),
);
const include = pick('teams/*/config', 'teams/[a-b]/conf?g', 'teams/b/config teams/a/*', 'missing/*').map(
  (names) => ['Include', names.replace(/\S+/g, 'HOME/$&')],
);

const fileOf = (...more: fc.Arbitrary<string[]>[]) =>
  fc
    .array(
      fc
        .tuple(
          fc.oneof(section, setting, setting, ...more),
          pick(' ', '=', ' = ', '\t'),
          pick('', '  ', '\t'),
          fc.nat(3),
        )
        .map(([[name, value], separator, indent, style]) => {
          const keyword = [name!.toLowerCase(), name!.toUpperCase()][style] ?? name;
          return `${indent}${keyword}${separator}${value}`;
        }),
      { maxLength: 14, size: 'max' },
    )
    .map((lines) => `${lines.join('\n')}\n`);

function optionsOfSsh(host: string, user: string | null) {
  const args = ['-G', '-T', '-F', `${home}/config`, ...(user === null ? [] : ['-l', user]), host];
  const { status, stdout, stderr } = spawnSync('/usr/bin/ssh', args, { encoding: 'utf8' });
  expect(status, stderr).toBe(0);
  const all = (keyword: string) =>
    [...stdout.matchAll(new RegExp(`^${keyword} (.*)`, 'gm'))].map(([, value]) => value!);
  const [known = ''] = all('userknownhostsfile');
  return {
    host: all('hostname')[0],
    user: all('user')[0],
    port: Number(all('port')[0]),
    proxy: all('proxyjump')[0] ?? all('proxycommand')[0],
    alias: all('hostkeyalias')[0],
    keys: all('identityfile').filter((file) => file.startsWith('/keys')),
    identitiesOnly: all('identitiesonly')[0] === 'yes',
    known: known.startsWith('/known') ? known : undefined,
  };
}

async function optionsOfConsole(host: string, user: string | null) {
  const files = configFiles(`${home}/config`);
  const options = await readOptions({
    target: { host, user, port: null },
    files,
    presets: [],
    hasJump: false,
  });
  const known = options.first('userknownhostsfile');
  return {
    host: options.host,
    user: options.user,
    port: options.port,
    proxy: proxyOf(options)?.args.join(' '),
    alias: options.text('hostkeyalias'),
    keys: [...new Set(options.all('identityfile').map((one) => options.path(one)))],
    identitiesOnly: options.flag('identitiesonly', false),
    known: known?.args.map((name) => options.path(known, name)).join(' '),
  };
}

test('generated configurations give the same options as ssh -G', async () => {
  process.env.ZOODECK_TEAM = 'payments';
  const files = fc.record({
    config: fileOf(include),
    'teams/a/config': fileOf(),
    'teams/b/config': fileOf(),
    'teams/.hidden/config': fileOf(),
  });
  await fc.assert(
    fc.property(
      files,
      pick('zk1', 'ZK1', 'zk2.prod', 'gate'),
      pick(null, null, 'bob'),
      async (texts, host, user) => {
        for (const [name, text] of Object.entries(texts)) {
          mkdirSync(path.dirname(`${home}/${name}`), { recursive: true });
          writeFileSync(`${home}/${name}`, text.replaceAll('HOME/', `${home}/`), { mode: 0o600 });
        }
        expect(await optionsOfConsole(host, user)).toEqual(optionsOfSsh(host, user));
      },
    ),
    { seed: 4251, numRuns: 150 },
  );
});
