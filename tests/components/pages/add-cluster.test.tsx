import { writeFile } from 'node:fs/promises';
import net from 'node:net';
import path from 'node:path';
import { act, cleanup, screen, waitFor } from '@testing-library/react';
import ssh2 from 'ssh2';
import { afterEach, expect, onTestFinished, test } from 'vitest';
import { ClusterForm } from '@/components/settings/form/cluster-form';
import { CredentialsPage } from '@/components/settings/form/credentials-page';
import type { Locale } from '@/lib/i18n/locale';
import { openAcl } from '@/lib/protocol/data';
import { pagePaths } from '@/lib/queries/paths';
import { digestId } from '@/lib/services/core/acls/digest';
import { form, inUse, listed, listen, resolveNames } from '../../lib/services/entry/managed-clusters/scene';
import { pageScene } from '../../support/dom/page-scene';
import { fourLetter } from '../../support/four-letter';
import { startInProcess } from '../../support/in-process';
import { ensemblePorts, freePort } from '../../support/ports';
import { removeDir, tempDir } from '../../support/temp';
import { until } from '../../support/wait';

const { scene, open } = pageScene('form');
const added = async () => (await listed()).filter(({ source }) => source === 'form');
afterEach(async () => {
  for (const { id } of await added()) await form.remove(id);
});

const openCard = (locale?: Locale) =>
  open(pagePaths.addCluster(), <ClusterForm cluster={null} hosts={null} title="Another cluster" />, locale);
const button = (name: string) => screen.findByRole('button', { name });
const address = (): string => `127.0.0.1:${scene.server.port}`;

async function landed(znode?: string) {
  await waitFor(() => expect(location.pathname).toMatch(/\/tree$/));
  const cluster = (await added()).find(({ id }) => location.pathname === pagePaths.tree(id))!;
  expect(location.pathname + location.search).toBe(pagePaths.tree(cluster.id, znode));
  return cluster;
}

test('a pasted setting and Enter add the cluster under a free name, and open its tree', async () => {
  await scene.client.create('/kafka', null, openAcl, 'persistent');
  await form.add({ connect: address(), label: `${address()}/kafka` });
  const user = openCard();
  expect(screen.getAllByRole('textbox')).toEqual([document.activeElement]);
  await user.paste(`zookeeper.connect=${address().replace(':', '：')}/kafka`);
  await user.keyboard('{Enter}');
  expect(await landed()).toMatchObject({ connect: `${address()}/kafka`, label: `${address()}/kafka (2)` });
});

test('a card that is not the primary one leaves the focus alone', () => {
  open(pagePaths.addCluster(), <ClusterForm cluster={null} hosts={null} isPrimary={false} />);
  expect(document.activeElement).toBe(document.body);
});

test('a failed test shows its cause, and only Add anyway stores the cluster', async () => {
  const port = await freePort();
  const user = openCard();
  await user.keyboard(`127.0.0.1:${port}{Enter}`);
  const first = await screen.findByText(new RegExp(`Nothing listens on port ${port}`));
  expect(screen.queryByRole('table')).toBeNull();
  await user.keyboard('{Enter}');
  await waitFor(() => expect(first.isConnected).toBe(false));
  const anyway = await button('Add anyway');
  expect(await added()).toEqual([]);
  await user.click(anyway);
  expect((await landed()).connect).toBe(`127.0.0.1:${port}`);
});

test('an error in a folded field unfolds it, and so does restored input', async () => {
  const user = openCard();
  await user.keyboard(address());
  const more = await button('Password, SSH, TLS and more');
  await user.click(more);
  await user.type(screen.getByLabelText('Session timeout in ms'), '5');
  await user.click(more);
  await user.click(await button('Connect'));
  await screen.findByText('Enter a number from 4000 to 600000.');
  expect(document.activeElement).toBe(screen.getByLabelText('Session timeout in ms'));
  cleanup();
  openCard();
  expect(screen.getByLabelText<HTMLInputElement>('Session timeout in ms').value).toBe('5');
  await user.click(await button('Start over'));
});

test('errors and the details of a test have no English sentence in Chinese', async () => {
  const user = openCard('zh-CN');
  const card = document.activeElement!.closest('form')!;
  const sentence = /[a-z]+ [a-z]+ [a-z]+|standalone/i;
  await user.keyboard('zk1:2888:3888{Enter}');
  await screen.findByText(/请改填 clientPort/);
  expect(card.textContent).not.toMatch(sentence);
  await user.clear(document.activeElement!);
  await user.keyboard(`${address()}，127.0.0.1:${await freePort()}/absent`);
  await user.keyboard('{Enter}');
  await user.click(await button('查看详情'));
  await screen.findByText(/chroot \/absent 不存在/);
  expect(card.textContent).not.toMatch(sentence);
  await user.clear(screen.getByLabelText('连接地址'));
});

test('members that do not answer are offered but not selected, so Enter adds only the tested one', async () => {
  const [dir, port] = await Promise.all([tempDir('offer'), ensemblePorts()]);
  await writeFile(path.join(dir, 'myid'), '1');
  const server = await startInProcess(dir, {
    clientPort: port,
    initLimit: 10,
    syncLimit: 5,
    standaloneEnabled: 'false',
    'server.1': `127.0.0.1:${port + 7}:${port + 1_007}`,
    'server.2': 'zoo2.invalid:2888:3888:observer;2181',
    'server.3': `127.0.0.1:${port + 9}:${port + 1_009}:observer`,
  });
  onTestFinished(() => server.close().then(() => removeDir(dir)));
  await until('it leads', async () => (await fourLetter(port, 'srvr')).includes('Mode: leader') || undefined);
  resolveNames({});
  const user = openCard();
  await user.keyboard(`127.0.0.1:${port}{Enter}`);
  const only = await button('Only this one');
  await waitFor(() => expect(document.activeElement).toBe(only));
  const boxes = [
    /^zoo2.invalid:2181 Its name does not resolve/,
    /The port is a guess. It does not answer/,
  ].map((name) => screen.getByRole<HTMLInputElement>('checkbox', { name, checked: false }));
  await user.click(boxes[1]!);
  await button('Add 2 members');
  await user.click(boxes[1]!);
  expect(await added()).toEqual([]);
  await user.keyboard('{Enter}');
  expect((await landed()).connect).toBe(`127.0.0.1:${port}`);
});

test('a server that allows only srvr is added in one step, without the write probe', async () => {
  const dir = await tempDir('stock');
  const server = await startInProcess(dir, { '4lw.commands.whitelist': 'srvr' });
  onTestFinished(() => server.close().then(() => removeDir(dir)));
  const user = openCard();
  await user.keyboard(`127.0.0.1:${server.port}`);
  await user.click(await button('Password, SSH, TLS and more'));
  // Another program may have their default ports.
  for (const endpoint of ['AdminServer URL', 'Metrics provider URL']) {
    await user.click(screen.getByLabelText(endpoint));
    await user.paste('false');
  }
  await user.click(await button('Connect'));
  expect(await landed()).toMatchObject({ latencyProbe: true, writeProbe: false });
});

test('trusting the key of a jump host continues the test, and adds the cluster', async () => {
  const key = ssh2.utils.generateKeyPairSync('ecdsa', { bits: 256 });
  const sshd = new ssh2.Server({ hostKeys: [key.private] }, (client) => {
    client.on('error', () => {});
    client.on('authentication', (login) => (login.method === 'password' ? login.accept() : login.reject()));
    client.on('tcpip', (accept) => {
      const channel = accept().on('error', () => {});
      channel.pipe(net.connect(scene.server.port, '127.0.0.1').on('error', () => {})).pipe(channel);
    });
  });
  const jumpHost = await listen((socket) => sshd.injectSocket(socket));
  const user = openCard();
  await user.keyboard('zk.test');
  await user.click(await button('Password, SSH, TLS and more'));
  await user.click(screen.getByRole('switch', { name: 'SSH jump host' }));
  await user.type(screen.getByLabelText('User and host'), `ops@${jumpHost.address}`);
  await user.type(screen.getByLabelText('Passphrase or password'), 'pw{Enter}');
  const trust = await button('Trust host key');
  expect(screen.queryByRole('button', { name: 'Add anyway' })).toBeNull();
  await user.click(trust);
  expect((await landed()).ssh?.hostKey).toBe(key.public.trim());
});

test('Add credentials notices a wrong password on a deep znode, and keeps all other settings', async () => {
  const znode = '/a/b/c/d/closed';
  for (const parent of ['/a', '/a/b', '/a/b/c', '/a/b/c/d'])
    await scene.client.create(parent, null, openAcl, 'persistent');
  await scene.client.create(
    znode,
    null,
    [{ scheme: 'digest', id: digestId('bob', 'right'), perms: 31 }],
    'persistent',
  );
  const { body: before } = await form.add({
    id: 'shop',
    label: 'Shop',
    connect: `127.0.0.1:${await freePort()},${address()}`,
    color: 'teal',
    labels: { env: 'test' },
    production: true,
    sessionTimeoutMs: 9_000,
    adminServer: false,
    auth: [{ scheme: 'digest', secret: 'ann:first' }],
  });
  const user = open(pagePaths.addCredentials('shop', znode), <CredentialsPage id="shop" path={znode} />);
  const fields = [await screen.findByLabelText('User name'), screen.getByLabelText('Password')];
  expect([...document.querySelectorAll('form input')]).toEqual(fields);
  await user.keyboard('{Enter}');
  expect(await screen.findAllByText('This field is required.')).toHaveLength(2);
  await user.keyboard('bob{Tab}wrong{Enter}');
  await screen.findByText(new RegExp(`These credentials give no access to ${znode}`));
  expect(await added()).toEqual([before]);
  await user.clear(fields[1]!);
  await user.keyboard('right{Enter}');
  const { auth, storedSecrets, yaml } = before;
  expect({ ...(await landed(znode)), auth, storedSecrets, yaml }).toEqual(before);
  expect(inUse('shop')!.credentials.map(({ secret }) => secret.reveal())).toEqual(['ann:first', 'bob:right']);
});

test('a link leads from Add credentials to the full form, where SASL needs no digest user', async () => {
  await form.add({ id: 'shop', connect: address() });
  const user = open(pagePaths.addCredentials('shop', '/a'), <CredentialsPage id="shop" path="/a" />);
  const link = await screen.findByRole('link', { name: 'Use SASL or a client certificate' });
  act(() => history.pushState(null, '', link.getAttribute('href')));
  await screen.findByRole('switch', { name: /^SASL/ });
  await user.click(await button('Save cluster'));
  await landed('/a');
});
