import { afterAll, beforeAll, expect, test } from 'vitest';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl } from '@/lib/protocol/data';
import { MixedEnsemble } from '../support/ensemble-members';
import { until } from '../support/wait';

/**
 * Our member joins an Apache leader while clients create znodes, each with a unique ACL. The snapshot that it receives
 * then references ACLs that are newer than its ACL table, and the leader's stream repeats transactions that the
 * snapshot already has.
 */

let ensemble: MixedEnsemble;
beforeAll(async () => {
  ensemble = await MixedEnsemble.start({
    kinds: ['zoodeck', 'apache', 'apache'],
    // The leader then sends a snapshot for anything older than the last 500 transactions.
    properties: ['-Dzookeeper.snapshotSizeFactor=-1'],
  });
});
afterAll(async () => ensemble.stop());

/** Creates znodes concurrently until it is stopped. */
class Load {
  count = 0;
  private isStopped = false;
  private readonly workers: Promise<void>[];

  constructor(
    private readonly client: ZooKeeperClient,
    private readonly parent: string,
  ) {
    this.workers = Array.from({ length: 50 }, () => this.work());
  }

  private async work(): Promise<void> {
    while (!this.isStopped) {
      const index = (this.count += 1);
      const acl = [...openAcl, { perms: 1, scheme: 'digest', id: `user${index}:${this.parent.slice(1)}` }];
      await this.client.create(`${this.parent}/${index}`, null, acl, 'persistent');
    }
  }

  async stop(): Promise<void> {
    this.isStopped = true;
    await Promise.all(this.workers);
  }
}

/** Returns every child with its ACL, as one member has them. */
async function aclsOf(id: number, parent: string): Promise<string[]> {
  const client = ensemble.client([id]);
  const { children } = (await client.getChildren(parent)).value;
  const lines: string[] = [];
  const read = async (child: string): Promise<string> => {
    const { acl } = (await client.getACL(`${parent}/${child}`)).value;
    return `${child} ${acl.map(({ perms, scheme, id: who }) => `${perms}:${scheme}:${who}`).join()}`;
  };
  while (children.length > 0) lines.push(...(await Promise.all(children.splice(-1_000).map(read))));
  return lines.sort();
}

test.each(['empty', 'old'] as const)(
  'a member with an %s folder syncs with one snapshot, and has every ACL',
  async (folder) => {
    const own = ensemble.member(1);
    const client = ensemble.client([3]);
    await client.create(`/${folder}`, null, openAcl, 'persistent');
    await ensemble.settled();
    await own.halt();
    if (folder === 'empty') await own.wipe();
    const before = own.output().length;
    const load = new Load(client, `/${folder}`);
    await until('the leader has more than it sends one by one', () => load.count > 3_000 || undefined);
    await own.start();
    await own.serving();
    const joinedAt = load.count;
    await until('the load goes on', () => load.count > joinedAt + 200 || undefined);
    await load.stop();
    await ensemble.settled();
    const printed = own.output().slice(before);
    expect(printed.match(/synchronized by \w+|no longer.*/g)).toEqual(['synchronized by SNAP']);
    const acls = await aclsOf(3, `/${folder}`);
    expect(acls).toHaveLength(load.count);
    expect(await aclsOf(1, `/${folder}`)).toEqual(acls);
    // On its disk, those ACLs are in the log after the snapshot.
    await own.kill();
    await own.start();
    await own.serving();
    expect(await aclsOf(1, `/${folder}`)).toEqual(acls);
  },
);
