import { appendFileSync, mkdirSync, renameSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { markdownFenceReason } from '@/lib/base/markdown-fence';
import { consoleHost } from '@/lib/config/host';
import { onSettingsChange } from '@/lib/config/live-settings';
import { manageBlock } from '@/lib/config/manage';
import { isSameSetting } from '@/lib/config/same-setting';
import { readConfig } from '@/lib/launch/read-config';
import { describeConfigIssue } from '@/lib/config/errors';
import { keytabBytes } from '@/lib/sasl/kerberos/keytab';
import { entryOf } from '../../support/kerberos-tickets';
import { caPem, clientKey, clientPem, memberKey, memberPem } from '../../support/tls-certificates';
import { startServices } from '../../support/console-host';
import { removeDir, tempDir } from '../../support/temp';

/** A manual clock. Each second polls the files once. */
let due: (() => Promise<void> | void) | null = null;
const clockKey = Symbol.for('zoodeck.clock');
beforeAll(() => {
  const after = (_: number, run: typeof due) => ((due = run), () => (due = null));
  Reflect.set(globalThis, clockKey, { now: () => Date.now(), after });
});
afterAll(() => void Reflect.deleteProperty(globalThis, clockKey));

async function seconds(count: number): Promise<void> {
  for (let left = count; left > 0; left -= 1) await due!();
}

const clusters = (...ids: string[]) =>
  `clusters:\n${ids.map((id) => `  - id: ${id}\n    connect: 127.0.0.1:1\n`).join('')}`;
const login = "login:\n  users: true\nroles:\n  - { name: all, who: ['*'], can: [all] }\n";
const ids = () => consoleHost().settings.clusters.map(({ id }) => id);

async function start(prepare: string | ((dir: string) => void)) {
  const dir = await tempDir('reloader');
  const file = path.join(dir, 'zoodeck.yaml');
  if (typeof prepare === 'string') writeFileSync(file, prepare);
  else prepare(dir);
  const { settings, reloader } = readConfig({ config: file, dev: false }, { NODE_ENV: 'test' }, dir);
  const host = startServices([]);
  consoleHost().settings = settings;
  reloader!.watch();
  onTestFinished(async () => {
    reloader!.stop();
    await host.stop();
    await removeDir(dir);
  });
  const reload = (text: string | Buffer) => (writeFileSync(file, text), reloader!.reload());
  return { dir, file, host, reloader: reloader!, reload };
}

test('a file that is written in steps is applied only when it has stopped changing', async () => {
  const { file } = await start(clusters('a', 'b', 'c'));
  writeFileSync(file, clusters('a'));
  for (const id of ['b', 'c', 'd']) {
    await seconds(3);
    expect(ids()).toEqual(['a', 'b', 'c']);
    appendFileSync(file, clusters(id).replace('clusters:\n', ''));
  }
  await seconds(4);
  expect(ids()).toEqual(['a', 'b', 'c', 'd']);
});

test('a swapped symlink, as in a ConfigMap, reloads the file and its secrets', async () => {
  const text = `${clusters('a')}    auth: [{ scheme: digest, secretFile: ..data/secret }]\n`;
  const publish = (dir: string, version: string, secret: string) => {
    mkdirSync(path.join(dir, version));
    writeFileSync(path.join(dir, version, 'zoodeck.yaml'), text);
    writeFileSync(path.join(dir, version, 'secret'), secret);
    symlinkSync(version, path.join(dir, '..data_tmp'));
    renameSync(path.join(dir, '..data_tmp'), path.join(dir, '..data'));
  };
  const { dir } = await start((folder) => {
    publish(folder, '..1', 'ann:one');
    symlinkSync('..data/zoodeck.yaml', path.join(folder, 'zoodeck.yaml'));
  });
  const [cluster] = consoleHost().settings.clusters;
  publish(dir, '..2', 'ann:two');
  await seconds(4);
  expect(consoleHost().settings.clusters[0]).toBe(cluster);
  expect(cluster!.credentials[0]!.secret.reveal()).toBe('ann:two');
});

test.each([
  ['an unknown key', `${clusters('a', 'b')}    colour: red\n`, { line: 6, field: 'clusters[1].colour' }],
  ['a missing key', `${clusters('b')}  - id: c\n`, { line: 4, field: 'clusters[1].connect' }],
  ['a key with dots', `${clusters('b')}    labels:\n      a: x\n      a.b: []\n`, { line: 6 }],
  ['broken YAML', `${clusters('b')}   label: [x\n`, { line: 4, field: '' }],
  ['a tab', 'clusters:\r\n\t- id: b\r\n', { line: 2, message: expect.stringMatching(/^a tab is used/) }],
  ['an error in a key that needs a restart', `${clusters('b')}login:\n  users: true\n`, { field: 'roles' }],
  ['a Markdown fence', `\n~~~yaml\n${clusters('b')}~~~\n`, { line: 2, message: markdownFenceReason }],
  [
    'GBK',
    Buffer.from(`${clusters('b')}# \xb6\xa9`, 'latin1'),
    { line: 4, message: 'the text is not UTF-8; save the file as UTF-8' },
  ],
  ['nothing', '', { line: null, message: 'The file is empty.' }],
  ['only comments', '# clusters:\n', { message: 'The file is empty.' }],
  ['zero bytes from a crash', Buffer.alloc(100), {}],
])('a file with %s changes nothing and reports the error', async (_, text, issue) => {
  const { reload } = await start(clusters('a'));
  const before = consoleHost().settings;
  expect((await reload(text)).invalid!.issues[0]).toMatchObject(issue);
  expect(consoleHost().settings).toBe(before);
  expect((await reload(clusters('b'))).invalid).toBeNull();
  expect(ids()).toEqual(['b']);
});

test('reports a missing file or secret until it appears', async () => {
  const { dir, file, reloader } = await start(clusters('a'));
  rmSync(file);
  await seconds(4);
  expect(reloader.status.invalid!.issues).toMatchObject([{ message: 'The file cannot be read (ENOENT).' }]);
  writeFileSync(file, `${clusters('b')}alerts: [{ type: slack, secretFile: secret }]\n`);
  await seconds(4);
  expect(reloader.status.invalid!.issues).toMatchObject([
    {
      line: 4,
      field: 'alerts[0].secretFile',
      message: `${path.join(dir, 'secret')} cannot be read (ENOENT)`,
    },
  ]);
  writeFileSync(path.join(dir, 'secret'), 'http://127.0.0.1:1');
  await seconds(4);
  expect([reloader.status.invalid, ids()]).toEqual([null, ['b']]);
});

const missing = () =>
  consoleHost().settings.disabledClusters!.flatMap((one) => one.missing.map(describeConfigIssue));
const keytab = keytabBytes([entryOf('console')]);

test.each([
  ['auth: [{ scheme: digest, secretFile: late }]', 'ann:word'],
  ['sasl: { username: ann, secretFile: late }', 'word'],
  ["socks5: { proxy: '127.0.0.1:1', username: ann, secretFile: late }", 'word'],
  ['ssh: { secretFile: late }', 'word'],
  ['tls: { ca: late }', caPem],
  ['tls: { cert: client.pem, key: late }', clientKey],
  ['ssh: { keyFile: late }', clientKey],
  ["prometheus: { url: 'http://127.0.0.1:1', secretFile: late }", 'token'],
  ['restart: { webhook: { secretFile: late } }', 'http://127.0.0.1:1'],
  ['history: { sasl: { username: ann, secretFile: late } }', 'word'],
  ['kerberos: { keytab: late, krb5Conf: krb5.conf }', keytab],
  ['history: { kerberos: { keytab: late, krb5Conf: krb5.conf } }', keytab],
])(
  'only the cluster with %s is disabled until that file appears, and then keeps it',
  async (line, content) => {
    const { dir, reloader } = await start((folder) => {
      writeFileSync(path.join(folder, 'zoodeck.yaml'), `${clusters('a', 'b')}    ${line}\n`);
      writeFileSync(path.join(folder, 'client.pem'), clientPem);
      writeFileSync(path.join(folder, 'krb5.conf'), '[libdefaults]\ndefault_realm = EXAMPLE.COM\n');
    });
    const disabled = [null, ['a'], [expect.stringMatching(/clusters\[1\].*late cannot be read/)]];
    const state = () => [reloader.status.invalid, ids(), missing()];
    expect(state()).toEqual(disabled);
    writeFileSync(path.join(dir, 'late'), content);
    await seconds(4);
    expect(state()).toEqual([null, ['a', 'b'], []]);
    const changes: unknown[] = [];
    onTestFinished(
      onSettingsChange(({ added, removed, updated }) => changes.push(...added, ...removed, ...updated)),
    );
    const late = path.join(dir, 'late');
    const losses = [() => rmSync(late), () => writeFileSync(late, ''), () => (rmSync(late), mkdirSync(late))];
    for (const lose of losses) {
      lose();
      await seconds(4);
      expect(state()).toEqual([null, ['a', 'b'], []]);
      expect(reloader.status.missingSecrets).toMatchObject([
        { file: expect.stringMatching(/late$/), line: 6 },
      ]);
      rmSync(late, { recursive: true, force: true });
      writeFileSync(late, content);
      await seconds(4);
      expect(reloader.status.missingSecrets).toBeUndefined();
    }
    // Sessions, tunnels and recorders reconnect only for such a change.
    expect(changes).toEqual([]);
  },
);

test.each([
  ['sasl: { username: ann, secretEnv: GONE }', 'sasl.secretEnv: the variable GONE is not set'],
  ['sasl: { username: ann, secretFile: blank }', 'sasl.secretFile: blank is empty'],
  ['tls: { ca: blank }', 'tls.ca: blank holds no PEM text'],
])('an edit that adds %s still removes a role', async (line, message) => {
  const role = "  - { name: gone, who: ['user:bob'], can: [edit] }\n";
  const { dir, reload } = await start(login + role + clusters('a'));
  writeFileSync(path.join(dir, 'blank'), '\n');
  const status = await reload(`${login}masked: [{ clusters: [a] }]\n${clusters('a')}    ${line}\n`);
  expect([status.invalid, ids(), missing()]).toEqual([null, [], [expect.stringContaining(message)]]);
  expect(consoleHost().settings.access).toMatchObject({
    roles: [{ name: 'all' }],
    masked: [{ clusters: ['a'] }],
  });
});

const write = (dir: string, files: Record<string, string | Buffer>): void =>
  Object.entries(files).forEach(([name, content]) => writeFileSync(path.join(dir, name), content));
const bobsRole = "  - { name: gone, who: ['user:bob'], can: [edit] }\n";
const bucket = "name: s3, endpoint: 'http://127.0.0.1:1', bucket: backups";
const ldap = "url: 'ldaps://127.0.0.1:1', base: 'dc=a'";

test.each([
  ['a cluster', '    sasl: { username: ann, secretFile: late }', 'word'],
  ['a target', 'alerts: [{ type: slack, secretFile: late }]', 'http://127.0.0.1:1'],
  ['the heartbeat', 'heartbeat: { secretFile: late }', 'http://127.0.0.1:1'],
  [
    'the archive',
    'archive: { folder: archives, key: { secretFile: late } }',
    `AGE-SECRET-KEY-1${'Q'.repeat(58)}`,
  ],
  [
    'a bucket',
    `backupDestinations: [{ ${bucket}, accessKeyId: { secretFile: late }, secretAccessKey: { secretFile: late } }]`,
    'word',
  ],
  ['LDAP', `  ldap: { ${ldap}, bindDn: 'cn=a', secretFile: late }`, 'word'],
  ['LDAP’s authority', `  ldap: { ${ldap}, ca: late }`, caPem],
  ['OpenID Connect', "  oidc: { issuer: 'https://127.0.0.1:1', clientId: a, secretFile: late }", 'word'],
])('a role is removed while the secret of %s is missing', async (_, line, content) => {
  const [inLogin, atEnd] = /^ {2}\w/.test(line) ? [`${line}\n`, ''] : ['', line];
  const text = (role: string) =>
    `publicUrl: https://zk.example\n${login.replace('roles:', `${inLogin}roles:`)}${role}${clusters('a')}${atEnd}`;
  const { dir, reload, host } = await start((to) =>
    write(to, { 'zoodeck.yaml': text(bobsRole), late: content }),
  );
  const before = consoleHost().settings;
  rmSync(path.join(dir, 'late'));
  const status = await reload(text(''));
  expect(status).toMatchObject({ invalid: null, missingSecrets: [{ file: 'late' }] });
  const access = { ...before.access, roles: before.access.roles.slice(0, 1) };
  expect(isSameSetting(consoleHost().settings, { ...before, access })).toBe(true);
  expect((await reload(text(''))).missingSecrets).toEqual(status.missingSecrets);
  expect(host.warnings).toEqual(['secretKept']);
});

test('a kept password does not go to another mail server', async () => {
  const text = (port: number) =>
    `alerts: [{ type: email, to: [a@example.org], from: b@example.org, smtp: 'smtp://127.0.0.1:${port}', username: a, secretFile: late }]`;
  const { dir, reload } = await start((to) => write(to, { 'zoodeck.yaml': text(1), late: 'word' }));
  rmSync(path.join(dir, 'late'));
  expect((await reload(text(2))).invalid!.issues).toMatchObject([{ field: 'alerts[0].secretFile' }]);
  expect(consoleHost().settings.alerts).toMatchObject([{ smtp: 'smtp://127.0.0.1:1' }]);
});

test('a new certificate waits for its key', async () => {
  const text = `${clusters('a')}    tls: { cert: cert, key: key }\n`;
  const { dir, reloader } = await start((to) =>
    write(to, { 'zoodeck.yaml': text, cert: clientPem, key: clientKey }),
  );
  const pair = () => consoleHost().settings.clusters.map(({ tls }) => [tls!.cert, tls!.key!.reveal()]);
  write(dir, { cert: memberPem, key: '' });
  await seconds(4);
  expect([reloader.status.invalid, pair()]).toEqual([null, [[clientPem, clientKey]]]);
  write(dir, { key: memberKey });
  await seconds(4);
  expect(pair()).toEqual([[memberPem, memberKey]]);
});

test('a keytab is not kept when the JAAS file names another', async () => {
  const jaas = (file: string) =>
    `Client { com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true keyTab="${file}" principal="console@EXAMPLE.COM"; };`;
  const text = `${clusters('a')}    kerberos: { jaas: jaas.conf }\n`;
  const { dir } = await start((to) =>
    write(to, { 'zoodeck.yaml': text, old: keytab, 'jaas.conf': jaas(`${to}/old`) }),
  );
  expect(ids()).toEqual(['a']);
  write(dir, { 'jaas.conf': jaas(`${dir}/new`) });
  await seconds(4);
  expect([ids(), missing()]).toEqual([[], [expect.stringContaining('new cannot be read')]]);
});

test('a cluster is disabled without its SSH configuration, which names the hosts', async () => {
  const text = `${clusters('a')}    ssh: { config: config }\n`;
  const { dir } = await start((to) => write(to, { 'zoodeck.yaml': text, config: 'ProxyJump gate' }));
  rmSync(path.join(dir, 'config'));
  await seconds(4);
  expect([ids(), missing()]).toEqual([[], [expect.stringContaining('ssh.config')]]);
});

test('a reload never removes the login, its rules or the block on managing clusters', async () => {
  const masked = 'masked:\n  - paths: [/secret]\n';
  const { reload } = await start(`host: 0.0.0.0\n${login}${masked}${clusters('a')}`);
  const { access } = consoleHost().settings;
  const status = await reload(`port: 4000\ndata: elsewhere\n${clusters('a', 'b')}`);
  expect(status).toMatchObject({
    invalid: null,
    needsRestart: ['login', 'host', 'port', 'data', 'roles', 'masked'],
  });
  const { settings } = consoleHost();
  expect(settings.access).toBe(access);
  expect(settings).toMatchObject({ host: '0.0.0.0', port: 3000 });
  expect(manageBlock(settings)).not.toBeNull();
  expect(ids()).toEqual(['a', 'b']);
  expect((await reload(`host: 0.0.0.0\n${login}${clusters('a')}`)).needsRestart).toEqual([]);
  expect(consoleHost().settings.access.masked).toEqual([]);
});

test('a reload keeps the bundled cluster', async () => {
  const { reload } = await start('mcp: true\n');
  await reload(clusters('a'));
  expect(ids()).toEqual(['local', 'a']);
});

test('a file without clusters does not list bundled servers that were never started', async () => {
  const { reload } = await start(clusters('a'));
  await reload('mcp: true\n');
  expect(ids()).toEqual([]);
});

const withSecret = (file: string) => `${clusters('a')}    sasl: { username: ann, secretFile: ${file} }\n`;
const password = () => consoleHost().settings.clusters[0]?.sasl?.password.reveal();

test.each([
  ['new\r\n', 'new'],
  ['new\n  \n\t\n', 'new'],
  ['\nnew\r', 'new'],
  ['new\nnew\n', 'new'],
  [' two words\n', ' two words'],
])('a secret file with %j has the password %j', async (content, expected) => {
  const { dir, reload } = await start((to) => write(to, { 'zoodeck.yaml': withSecret('one'), one: 'old' }));
  write(dir, { one: content });
  expect([(await reload(withSecret('one'))).invalid, password()]).toEqual([null, expected]);
});

test.each([
  ['one', 'new \r\n', 'one has a space or a tab after the secret. Remove it, or use secretEnv'],
  ['one', 'new\u3000', 'one has a space or a tab after the secret'],
  ['one', 'new\n# rotated in May\n', 'one has 2 different lines'],
  ['two', '', 'two is empty'],
  ['two', ' \r\n', 'two is empty'],
])('a reload keeps the password if the file %s has %j', async (file, content, message) => {
  const { dir, reload } = await start((to) => write(to, { 'zoodeck.yaml': withSecret('one'), one: 'old' }));
  write(dir, { [file]: content });
  const { invalid } = await reload(withSecret(file));
  expect(invalid?.issues).toMatchObject([{ message: expect.stringContaining(message) }]);
  expect(password()).toBe('old');
});

test('a reload keeps the password while its file is not UTF-8', async () => {
  const { dir, reloader } = await start((to) => write(to, { 'zoodeck.yaml': withSecret('one'), one: 'old' }));
  writeFileSync(path.join(dir, 'one'), 'geheim-ä', 'latin1');
  await seconds(4);
  const message = 'one, line 1: the text is not UTF-8; save the file as UTF-8';
  expect(reloader.status.invalid?.issues).toEqual([
    { line: 4, field: 'clusters[0].sasl.secretFile', message },
  ]);
  expect(password()).toBe('old');
  const { status } = reloader;
  await seconds(8);
  expect(reloader.status).toBe(status);
  write(dir, { one: 'geheim-ä' });
  await seconds(4);
  expect([reloader.status.invalid, password()]).toEqual([null, 'geheim-ä']);
});

test('spaces after a URL in a secret file are ignored', async () => {
  const text = `${clusters('a')}heartbeat: { secretFile: url }\n`;
  await start((to) => write(to, { 'zoodeck.yaml': text, url: 'http://127.0.0.1:1/beat \r\n' }));
  expect(consoleHost().settings.heartbeat?.url.reveal()).toBe('http://127.0.0.1:1/beat');
});
