import { setTimeout } from 'node:timers/promises';
import { expect, onTestFinished, test } from 'vitest';
import { clusterLenses } from '@/lib/services/health/lenses/rounds';
import { connectTo } from '../../support/connect';
import { cluster, startServices } from '../../support/console-host';
import { below } from '../../support/lens-tree';
import { startMember } from '../../support/member';
import { plant } from '../../support/plant';
import { largeTrees } from './large-trees';

// Measures how many reads each lens needs on a large tree, in its first round and in the following minutes. Each
// system is a separate cluster with its own chroot.

const minutes = 5;
const perMinuteMax = 6_000;

test('every lens stays within 100 reads a second', { timeout: 900_000 }, async () => {
  const member = await startMember('zoodeck');
  const client = connectTo(member.port, { sessionTimeoutMs: 40_000 });
  const clusters = Object.keys(largeTrees).map((id) => cluster(id, [member.port], { chroot: `/${id}` }));
  const host = startServices(clusters);
  onTestFinished(async () => {
    await host.stop();
    await client.close();
    await member.stop();
  });
  for (const [system, tree] of Object.entries(largeTrees)) await plant(client, below(`/${system}`, tree()));
  const measured = [];
  for (const one of clusters) {
    const lenses = clusterLenses(one);
    const began = Date.now();
    await lenses.ready(90_000);
    const row = {
      system: one.id,
      roots: lenses.list().length,
      first: lenses.requests,
      ms: Date.now() - began,
    };
    expect(lenses.list().map(({ lens }) => lens.system)).toContain(one.id);
    expect(lenses.list().flatMap(({ fault }) => fault ?? [])).toEqual([]);
    measured.push(
      setTimeout(minutes * 60_000).then(() => ({
        ...row,
        perMinute: Math.round((lenses.requests - row.first) / minutes),
      })),
    );
  }
  const rows = await Promise.all(measured);
  process.stdout.write(`${rows.map((row) => JSON.stringify(row)).join('\n')}\n`);
  // The rate-limit pause after the last round may end after the measurement.
  expect(rows.filter(({ first, perMinute }) => perMinute > perMinuteMax + first / minutes)).toEqual([]);
});
