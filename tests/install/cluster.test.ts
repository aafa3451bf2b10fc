import { readFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, afterEach, beforeAll, beforeEach, expect, test } from 'vitest';
import { MemberNetwork } from '../faults/network';
import { ControlPlane } from '../support/cluster/control-plane';
import { Kubelet } from '../support/cluster/kubelet';
import { Writer } from '../support/cluster/writer';
import { chart, helm } from '../support/helm';
import { parseManifests } from '../support/kubernetes';
import { root } from '../support/member';
import { removeDir, tempDir } from '../support/temp';

/** Real `helm install`, `upgrade` and `rollback` against Kubernetes' API server and StatefulSet controller, while clients write. */

interface LiveSet {
  readonly metadata: { readonly generation: number };
  readonly spec: { readonly volumeClaimTemplates: readonly unknown[] };
  readonly status: { readonly observedGeneration?: number };
}

const long = { timeout: 180_000, interval: 200 };
const idsUpTo = (size: number): number[] => Array.from({ length: size }, (_, index) => index + 1);
let home: string;
let plane: ControlPlane;
let network: MemberNetwork;
let kubelet: Kubelet;
let writer: Writer;
let namespace: string;
let name: string;
let namespaces = 0;

beforeAll(async () => {
  home = await tempDir('cluster');
  network = new MemberNetwork(7);
  plane = new ControlPlane(home);
  await plane.start();
});
afterAll(async () => {
  await plane.stop();
  network.remove();
  await removeDir(home);
});
beforeEach(async () => {
  namespace = `test-${(namespaces += 1)}`;
  name = 'zoodeck-zookeeper';
  await plane.send('POST', '/api/v1/namespaces', { metadata: { name: namespace } });
  kubelet = new Kubelet(plane, network, namespace, path.join(home, namespace));
  writer = new Writer(idsUpTo(7).map((id) => network.address(id)));
});
afterEach(async ({ task }) => {
  await Promise.all([writer.stop(), kubelet.stop()]);
  if (task.result?.state === 'fail') for (const id of idsUpTo(7)) console.log(kubelet.logs(id).slice(-3_000));
});

const setAddress = (set = name): string => `/apis/apps/v1/namespaces/${namespace}/statefulsets/${set}`;
const podAddress = (pod: string): string => `/api/v1/namespaces/${namespace}/pods/${pod}`;
const upgrade = (values: object, ...flags: string[]): Promise<string> =>
  helm(home, ['upgrade', '--install', 'zoodeck', chart, '--namespace', namespace, ...flags], values);
const rollBack = (revision: number): Promise<string> =>
  helm(home, ['rollback', 'zoodeck', String(revision), '--namespace', namespace], null);
const scale = (replicas: number): Promise<void> =>
  plane.patch(`${setAddress()}/scale`, { spec: { replicas } });

/** Waits for the successor of a pod that the kubelet does not start. */
const replaced = (id: number): Promise<void> =>
  expect
    .poll(() => plane.get(podAddress(`${name}-${id}`)).catch(String), long)
    .toMatchObject({ status: { phase: 'Pending' } });

async function writes(): Promise<void> {
  const before = writer.acknowledged.length;
  await expect.poll(() => writer.acknowledged.length, long).toBeGreaterThan(before + 5);
}

async function rolledOut(replicas: number): Promise<void> {
  const status = async (): Promise<object> => {
    const set = await plane.get<LiveSet>(setAddress());
    return { ...set.status, isSeen: set.status.observedGeneration === set.metadata.generation };
  };
  await expect
    .poll(status, long)
    .toMatchObject({ isSeen: true, replicas, updatedReplicas: replicas, readyReplicas: replicas });
  await writes();
}

/** The rollout ends, each member has every acknowledged write, and no epoch had two leaders. */
async function intact(replicas: number): Promise<void> {
  await rolledOut(replicas);
  for (const id of idsUpTo(replicas))
    expect(await writer.missingOn(network.address(id)), `member ${id}`).toEqual([]);
  const epochs = kubelet.logs().match(/Leading epoch \d+/g) ?? [];
  expect(epochs).toEqual([...new Set(epochs)]);
}

async function resize(...sizes: number[]): Promise<void> {
  for (const replicas of sizes) {
    await upgrade({ ensemble: { replicas } });
    await intact(replicas);
  }
}

test('three members grow to four, and to five without an outage while a pod stays away, and shrink again', async () => {
  await resize(3, 4);

  kubelet.blocked.add(3);
  await upgrade({ ensemble: { replicas: 5 } });
  await replaced(3);
  await writes();
  kubelet.blocked.clear();
  await intact(5);
  await expect(upgrade({ ensemble: { replicas: 3 } })).rejects.toThrow('Remove one member per upgrade');
  await resize(4, 3);
});

test('a rollback from one member to three keeps the writes that the old volumes lack', async () => {
  await resize(3, 2, 1);
  // Without the first member, the other two could elect a leader from their old volumes.
  kubelet.blocked.add(1);
  await plane.send('DELETE', podAddress(`${name}-1`));
  await replaced(1);
  await rollBack(1);
  await expect
    .poll(() => kubelet.probed.get(3), long)
    .toContain('acknowledged writes may be only on server 1.');
  kubelet.blocked.clear();
  await intact(3);
});

test('without safeResizeEnabled, that rollback loses acknowledged writes', async () => {
  for (const replicas of [3, 2, 1]) {
    await upgrade({ ensemble: { replicas, config: { safeResizeEnabled: false } } });
    await rolledOut(replicas);
  }
  await rollBack(1);
  await rolledOut(3);
  expect(await writer.missingOn(network.address(3))).not.toEqual([]);
});

test('one member grows to three, and the rollback to one is refused until the others return', async () => {
  await resize(1);
  await scale(2);
  await expect.poll(() => kubelet.logs(2), long).toContain('"kubectl scale" does not change the list');
  await scale(1);
  await intact(1);
  // Helm 4 does not take the number of replicas back from `kubectl scale` by itself.
  await upgrade({ ensemble: { replicas: 3 } }, '--force-conflicts');
  await intact(3);
  await rollBack(1);
  await expect.poll(() => kubelet.probed.get(1), long).toContain('Go back to 3 members');
  await resize(3);
});

test('three members grow to seven empty volumes, roll back in the middle, and restart at once with one dead', async () => {
  await resize(3);
  kubelet.blocked.add(7);
  await upgrade({ ensemble: { replicas: 7 } });
  await expect.poll(() => kubelet.probed.get(6), long).toContain('Mode: follower');
  await rollBack(1);
  await intact(3);
  kubelet.blocked.clear();
  await resize(7);

  kubelet.blocked.add(1);
  await scale(0);
  await expect
    .poll(async () => (await plane.get<LiveSet>(setAddress())).status, long)
    .toMatchObject({ replicas: 0 });
  await scale(7);
  await writes();
  kubelet.blocked.clear();
  await intact(7);
});

test('an installation with the earlier defaults upgrades, keeps its volume of 2 GiB, and can grow it', async () => {
  const claims = async (): Promise<string> =>
    JSON.stringify((await plane.get<LiveSet>(setAddress('zoodeck'))).spec.volumeClaimTemplates);
  await upgrade({
    console: { persistence: { size: '2Gi' } },
    ensemble: { config: { safeResizeEnabled: null } },
  });
  await intact(3);
  await expect(upgrade({ ensemble: { replicas: 5 } })).rejects.toThrow('Add one member per upgrade');
  const serviceAccount = { create: true };
  await upgrade({ console: { serviceAccount }, ensemble: { serviceAccount } });
  await intact(3);
  expect(await plane.get(podAddress(`${name}-1`))).toMatchObject({
    spec: { serviceAccountName: name, automountServiceAccountToken: false },
  });
  expect(await claims()).toContain('"2Gi"');

  const withSize = (size: string): Promise<string> =>
    upgrade({ console: { serviceAccount, persistence: { size } }, ensemble: { serviceAccount } });
  await withSize('2048Mi');
  await expect(withSize('20Gi')).rejects.toThrow('kubectl delete statefulset zoodeck --cascade=orphan');
  await plane.send('DELETE', setAddress('zoodeck'), { propagationPolicy: 'Orphan' });
  await expect.poll(() => claims().catch(String), long).toContain('404');
  await withSize('20Gi');
  expect(await claims()).toContain('"20Gi"');
});

test('the plain manifests grow from three members to five, and return', async () => {
  name = 'zookeeper';
  const text = readFileSync(path.join(root, 'server/deploy/kubernetes/zookeeper.yaml'), 'utf8');
  for (const replicas of [3, 5, 3]) {
    const servers = idsUpTo(replicas).map(
      (id) => `server.${id}=zookeeper-${id}.zookeeper-members:2888:3888;2181`,
    );
    const edited = text
      .replace('replicas: 3', `replicas: ${replicas}`)
      .replace(/server\.1=[^]*server\.3=.*/, servers.join(' '));
    const set = parseManifests(edited).find(({ kind }) => kind === 'StatefulSet')!;
    await plane.send('PATCH', `${setAddress()}?fieldManager=kubectl`, set, 'application/apply-patch+yaml');
    await intact(replicas);
  }
});
