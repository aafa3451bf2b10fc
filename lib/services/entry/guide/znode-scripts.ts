import 'server-only';
import { guidePath } from '@/lib/api/scenes';
import { ZooKeeperClient } from '@/lib/client/client';
import type { ClusterSettings } from '@/lib/config/settings';
import { permissions } from '@/lib/protocol/data';
import { isKeeperError } from '@/lib/protocol/errors';
import { digestId } from '@/lib/services/core/acls/digest';
import { withScratch } from './scratch';
import { SceneError, type Script } from './stage';

const shownMs = 8_000;
const decisionMs = 180_000;
const user = 'alice';
const password = 'secret';

const versions: Script<'versions'> = async (stage) => {
  const offered = 'price = 10\n';
  const theirs = 'price = 12\n';
  await withScratch(stage.cluster, offered, async (client) => {
    stage.report('made', { path: guidePath });
    await stage.cue();
    const { value: saved } = await client.setData(guidePath, Buffer.from(theirs), -1);
    stage.report('saved', { text: theirs.trim(), version: saved.version });
    const check = async () => {
      const { value } = await client.getData(guidePath);
      return value.stat.version > saved.version ? value : null;
    };
    const decided = await stage.waitFor(check, 'somebody saved the value again', { forMs: decisionMs });
    stage.report('decided', { text: firstLine(decided.data), version: decided.stat.version });
    await stage.pause(shownMs);
  });
  stage.report('gone');
};

const shownLength = 40;

function firstLine(data: Buffer | null): string {
  const line = (data?.toString('utf8') ?? '').trim().split('\n')[0]!;
  return line.length > shownLength ? `${line.slice(0, shownLength)}…` : line;
}

const acl: Script<'acl'> = async (stage) => {
  await withScratch(stage.cluster, 'Only for Alice.\n', async (client) => {
    stage.report('made', { path: guidePath });
    await stage.pause(shownMs / 2);
    const onlyHers = [{ perms: permissions.ALL, scheme: 'digest', id: digestId(user, password) }];
    await client.setACL(guidePath, onlyHers, -1);
    stage.report('closed', { user });
    await requireRefusal(client);
    stage.report('refused');
    stage.report('allowed', { user, text: await readAs(stage.cluster, `${user}:${password}`) });
    await stage.pause(shownMs);
  });
  stage.report('gone');
};

async function requireRefusal(client: ZooKeeperClient): Promise<void> {
  try {
    await client.getData(guidePath);
  } catch (error) {
    if (isKeeperError(error, 'NOAUTH')) return;
    throw error;
  }
  throw new SceneError(`The console may still read ${guidePath}: it is a super user here.`);
}

async function readAs(cluster: ClusterSettings, auth: string): Promise<string> {
  await using client = new ZooKeeperClient({
    connection: { members: cluster.members, chroot: cluster.chroot },
    sessionTimeoutMs: cluster.sessionTimeoutMs,
    credentials: [{ scheme: 'digest', auth: Buffer.from(auth) }],
  });
  client.connect();
  return firstLine((await client.getData(guidePath)).value.data);
}

export const znodeScripts = { versions, acl };
