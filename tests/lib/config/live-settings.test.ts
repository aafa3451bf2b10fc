import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { consoleHost } from '@/lib/config/host';
import { forEachCluster, setConfiguredSettings, setFormClusters } from '@/lib/config/live-settings';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { cluster, startServices } from '../../support/console-host';

const entry = fc.record({
  id: fc.constantFrom('a', 'b', 'c'),
  port: fc.constantFrom(1, 2),
  chroot: fc.constantFrom('', '/app'),
  digest: fc.constantFrom('ann:one', 'ann:two'),
});
const step = fc.record({
  source: fc.constantFrom('file' as const, 'form' as const),
  entries: fc.uniqueArray(entry, { selector: ({ id }) => id }),
});
type Entry = typeof entry extends fc.Arbitrary<infer Value> ? Value : never;

const entryOf = ({ id, members, chroot, credentials }: ClusterSettings) => ({
  id,
  port: members[0]!.port,
  chroot,
  digest: credentials[0]!.secret.reveal(),
});

test('the file wins an ID conflict, and a cluster keeps its state until its address changes', async () => {
  const workOf = perCluster(
    'test work',
    (owner: ClusterSettings) => ({ owner, ends: 0 }),
    (work) => void (work.ends += 1),
  );
  const run = async (steps: readonly { source: 'file' | 'form'; entries: Entry[] }[]) => {
    const host = startServices([]);
    const started = new Map<ClusterSettings, ReturnType<typeof workOf>>();
    forEachCluster((one) => started.set(one, workOf(one)));
    const model = { file: [] as Entry[], form: [] as Entry[] };
    for (const { source, entries } of [
      ...steps,
      { source: 'file', entries: [] },
      { source: 'form', entries: [] },
    ] as const) {
      const before = consoleHost().settings.clusters;
      const clusters = entries.map(({ id, port, ...rest }) => ({ ...cluster(id, [port], rest), source }));
      if (source === 'form') await setFormClusters(clusters);
      else await setConfiguredSettings({ ...consoleHost().settings, clusters });
      model[source] = [...entries];

      const after = consoleHost().settings.clusters;
      const fromForm = model.form.filter(({ id }) => !model.file.some((one) => one.id === id));
      expect(after.map(entryOf)).toEqual([...model.file, ...fromForm]);
      const address = (one: ClusterSettings) => `${one.id} ${one.members[0]!.port} ${one.chroot}`;
      for (const old of before) expect(after.includes(old)).toBe(after.map(address).includes(address(old)));
      expect(after.filter((one) => !started.has(one))).toEqual([]);
      for (const [owner, work] of started) {
        expect(workOf(owner)).toBe(work);
        expect(work.owner).toBe(owner);
        expect(work.ends).toBe(after.includes(owner) ? 0 : 1);
      }
    }
    await host.stop();
  };
  await fc.assert(fc.property(fc.array(step, { maxLength: 8 }), run), { seed: 46, numRuns: 150 });
});
