import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { POST as preview } from '@/app/api/clusters/[cluster]/checks/preview/route';
import type { AclScanView } from '@/lib/api/acl-scans';
import { openAcl } from '@/lib/protocol/data';
import { parentPath } from '@/lib/protocol/path';
import { findCluster } from '@/lib/services/core/clusters/find';
import { setRecorder } from '@/lib/services/history/recorder/control';
import { AclWorld, aclWorldFlags, digestOf, isAllowed, logins, scanAcls } from '../support/acl-world';
import { connectTo } from '../support/connect';
import { callRoute, cluster, startServices, type ServicesHost } from '../support/console-host';
import { MixedEnsemble } from '../support/ensemble-members';
import { startMember, type Member } from '../support/member';
import { until } from '../support/wait';

/** The summary of a subtree's ACLs says what real operations on Apache's members then show. */

/** `ACL_SEEDS=100` runs more seeds. */
const seeds = Array.from({ length: Number(process.env.ACL_SEEDS ?? 4) }, (_, index) => index + 1);
const config = { forceSync: 'no' };

async function plant(port: number, seed: number, hasRanges = true): Promise<AclWorld> {
  const world = await AclWorld.plant(port, `/seed-${seed}`, seed, hasRanges);
  onTestFinished(() => world.close());
  return world;
}

const checked = async (id: string, path: string, everyoneCan: 'read' | 'nothing') =>
  (await callRoute(preview, 'POST', id, { body: { name: 'x', path, expect: { everyoneCan } } })).body;

/** An anonymous client takes over every ACL that it can, and then writes and deletes all that it can. */
async function expectTakeover(world: AclWorld, { findings }: AclScanView): Promise<void> {
  const client = world.as();
  const open: string[] = [];
  for (const path of world.paths) {
    const isTaken = await isAllowed(client.setACL(path, openAcl, -1));
    const can = await world.permissionsOf('', path);
    if (isTaken) expect(can).toHaveLength(5);
    if (can.some((name) => name !== 'READ')) open.push(path);
  }
  expect(open).toHaveLength(findings.open.znodes);
  const deleted: string[] = [];
  for (const path of world.paths.toReversed())
    if (!open.includes(path) && (await isAllowed(client.delete(path, -1)))) deleted.push(path);
  expect(deleted.toSorted()).toEqual(findings.deletable.paths);
  for (const path of findings.deletableOnceEmpty.paths.toReversed()) {
    const below = world.paths.filter((one) => one.startsWith(`${path}/`) && !deleted.includes(one));
    for (const one of below.toReversed()) await world.as(logins.superuser).delete(one, -1);
    deleted.push(...below, path);
    expect(await isAllowed(client.delete(path, -1)), `${path} below ${parentPath(path)}`).toBe(true);
  }
}

describe.each(['apache', 'apache 3.4', 'apache 3.9'] as const)('on %s', (kind) => {
  let member: Member;
  let host: ServicesHost;
  beforeAll(async () => {
    member = await startMember(kind, { config, flags: aclWorldFlags });
    host = startServices([
      cluster('plain', [member.port], { digest: logins.console }),
      cluster('super', [member.port], { digest: logins.superuser }),
    ]);
  });
  afterAll(async () => {
    await host?.stop();
    await member?.stop();
  });

  test.each(seeds)(
    'the summary and the check agree with real operations as each identity (seed %i)',
    async (seed) => {
      const world = await plant(member.port, seed, kind !== 'apache 3.4');
      expect((await world.expectSummary('plain')).enforcement).not.toBe('skipped');
      const whole = await world.expectSummary('super', logins.superuser);
      expect(whole).toMatchObject({ znodes: world.paths.length, enforcement: 'unknown' });
      expect(await checked('super', world.root, 'read')).toMatchObject({
        total: world.paths.length,
        wrong: whole.findings.open.znodes,
        unread: 0,
      });
      await expectTakeover(world, whole);
    },
  );
});

test('the summary from the recorder’s copy agrees with real operations', async () => {
  const ensemble = await MixedEnsemble.start({
    kinds: ['apache'],
    isSteady: true,
    config: { ...config, standaloneEnabled: false },
    properties: aclWorldFlags,
  });
  const { port } = ensemble.members[0]!;
  const host = startServices([cluster('copied', [port], { digest: logins.console })]);
  onTestFinished(async () => {
    await host.stop();
    await ensemble.stop();
  });
  await setRecorder(findCluster('copied'), { on: true });
  for (const seed of seeds.slice(0, 2)) {
    const world = await plant(port, 100 + seed);
    // A scan reads the members if the recorder is behind, or silent for a second (docs/use/recorder.md).
    const copied = await until('the copy is up to date', async () => {
      const view = await scanAcls('copied', { path: world.root });
      return view.source === 'recorder' ? view : undefined;
    });
    const { findings, acls, znodes } = await world.expectSummary('copied');
    expect(copied).toMatchObject({ findings, acls, znodes });
  }
});

test.each(['apache', 'apache 3.4'] as const)(
  'members with skipACL are reported, and fail the check (%s)',
  async (kind) => {
    const member = await startMember(kind, {
      config,
      flags: ['-Dzookeeper.skipACL=yes'],
      admin: kind === 'apache',
    });
    const adminServer = `http://127.0.0.1:${member.adminPort}/commands`;
    // A new JVM's first answer can take longer than the console waits.
    if (kind === 'apache')
      expect(await (await fetch(`${adminServer}/system_properties`)).text()).toContain('skipACL');
    const host = startServices([
      cluster('anonymous', [member.port]),
      cluster('owner', [member.port], { digest: logins.alice }),
      ...(kind === 'apache' ? [cluster('admin', [member.port], { digest: logins.alice, adminServer })] : []),
    ]);
    const client = connectTo(member.port);
    onTestFinished(async () => {
      client.close();
      await host.stop();
      await member.stop();
    });
    await client.create(
      '/app',
      null,
      [{ scheme: 'digest', id: digestOf(logins.alice), perms: 31 }],
      'persistent',
    );
    expect(await isAllowed(client.setData('/app', null, -1))).toBe(true);
    const enforcement = async (id: string) => (await scanAcls(id, { path: '/app' })).enforcement;
    expect([await enforcement('anonymous'), await enforcement('owner')]).toEqual(['skipped', 'unknown']);
    if (kind === 'apache') expect(await enforcement('admin')).toBe('skipped');
    expect(await checked('anonymous', '/app', 'nothing')).toMatchObject({
      state: 'failing',
      findings: [{ text: expect.stringContaining('skipACL') }],
    });
  },
);
