import * as fc from 'fast-check';
import { expect, onTestFinished, test } from 'vitest';
import { timelineResponse } from '@/lib/api/timeline';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { metricsDatabase, openDatabase } from '@/lib/services/core/databases/database';
import { EventStore } from '@/lib/services/core/databases/events';
import { journalDatabase } from '@/lib/services/core/databases/journal-database';
import { settleInheritedOutages } from '@/lib/services/core/probes/leaders/inherited-outages';
import { advanceMemberRow, firstRow } from '@/lib/services/core/probes/readings/member-row';
import { clusterProber } from '@/lib/services/core/probes/prober';
import { unread } from '@/lib/services/core/probes/readings/reading';
import { outageEntriesOf } from '@/lib/services/health/timeline/outage-entries';
import { readTimeline } from '@/lib/services/health/timeline/timeline';
import { cluster, startServices } from '../../../../support/console-host';
import { startInProcess } from '../../../../support/in-process';
import { removeDir, tempDir } from '../../../../support/temp';

/** Outages that were open when the console stopped observing. */

const everything = { from: 0, to: Number.MAX_SAFE_INTEGER, limit: 1_000 };

test('an outage is ongoing only until the member is seen up, and has an end only if one console saw both states', async () => {
  const store = new EventStore(openDatabase(':memory:'));
  let runs = 0;
  const consoles = fc.array(fc.array(fc.boolean(), { maxLength: 4 }), { maxLength: 6 });
  await fc.assert(
    fc.property(consoles, (lives) => {
      const id = `cluster-${(runs += 1)}`;
      const seen: { at: number; up: boolean; isFirst: boolean }[] = [];
      for (const life of lives) {
        const settle = settleInheritedOutages(store, id, ['zk1']);
        let row = firstRow('zk1', 0);
        life.forEach((up, index) => {
          const reading = { ...unread, at: seen.length + 1, up };
          seen.push({ at: reading.at, up, isFirst: index === 0 });
          const next = advanceMemberRow(row, reading);
          settle('zk1', reading);
          row = next.row;
          for (const event of next.events) store.add(id, event);
        });
      }
      const expected = seen.flatMap(({ at, up, isFirst }, index) => {
        if (up || isFirst || !seen[index - 1]!.up) return [];
        const back = seen.slice(index).find((one) => one.up);
        return [[at, back === undefined ? 'ongoing' : back.isFirst ? 'unknown' : back.at]];
      });
      const shown = outageEntriesOf(store.listStored(id, everything).reverse())
        .filter((entry) => entry.kind === 'member' && entry.what === 'away')
        .map(({ at, until, lasts, isEndUnknown }) => [
          at,
          lasts ? 'ongoing' : isEndUnknown ? 'unknown' : until,
        ]);
      expect(shown).toEqual(expected);
    }),
    { seed: 7, numRuns: 300 },
  );
});

async function startScene() {
  const dir = await tempDir('unobserved-ends');
  const server = await startInProcess(dir);
  const settings = cluster('main', [server.port]);
  const host = startServices([settings]);
  let closing: Promise<void> | undefined;
  const stopServer = () => (closing ??= server.close());
  onTestFinished(async () => {
    await host.stop();
    await stopServer();
    await removeDir(dir);
  });
  return { settings, address: `127.0.0.1:${server.port}`, stopServer };
}

function outages() {
  const sources = { metrics: metricsDatabase(), journal: journalDatabase() };
  const { entries } = timelineResponse.parse(readTimeline(sources, 'main', { range: '15m' }, Date.now()));
  return entries.filter(({ kind }) => kind === 'member' || kind === 'console');
}

const unknown = { until: null, lasts: false, isEndUnknown: true };

test('a healthy cluster has no ongoing outage from an earlier console, also of a member that it no longer lists', async () => {
  const { settings, address } = await startScene();
  const store = new EventStore(metricsDatabase());
  const at = Date.now() - 60_000;
  const left = [
    { at, kind: 'memberDown', member: address, from: 'standalone', to: null },
    { at: at - 1, kind: 'memberDown', member: 'former:2181', from: 'follower', to: null },
    { at: at - 2, kind: 'sessionLost', member: null, from: 'refused', to: null },
  ] as const;
  for (const event of left) store.add('main', event);
  expect(outages().map(({ lasts }) => lasts)).toEqual([true, true, true]);
  await clusterProber(settings).refresh(0);
  expect(outages()).toMatchObject([unknown, unknown, unknown]);
  expect(store.list('main', everything)).toEqual(left);
});

test('a lost session that is then closed is not ongoing', async () => {
  const { settings, stopServer } = await startScene();
  clusterProber(settings);
  const session = clusterSession(settings);
  await session.use().getData('/');
  await stopServer();
  const lost = () => outages().find(({ kind }) => kind === 'console');
  await expect.poll(lost).toMatchObject({ lasts: true });
  await session.end();
  expect(lost()).toMatchObject(unknown);
});
