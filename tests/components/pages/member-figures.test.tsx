import { fireEvent } from '@testing-library/react';
import { beforeAll, expect, test } from 'vitest';
import { MemberClient } from '@/app/c/[cluster]/members/[member]/member-client';
import { OverviewClient } from '@/app/c/[cluster]/overview/overview-client';
import { MembersPage } from '@/components/members/members-page';
import { hourMs, minuteMs } from '@/lib/base/duration';
import { ensembleScene, names, zxidOf, type Name } from '../../support/dom/ensemble-scene';
import {
  all,
  controlOf,
  expectShown,
  namesOf,
  factsOf,
  tableOf,
  textOf,
  textsOf,
} from '../../support/dom/read-page';
import { tooltipAt } from '../../support/dom/read-chart';
import type { Figures } from '../../support/dom/scripted-member';
import { mntr } from '../../support/four-letter';

// Each column has an order of its own. The latencies are those of the last minute, and were lower before.
const present = {
  zk2: { read: 4, write: 31, fsync: 7, clients: 52, hours: 9, version: '3.9.1', znodes: 1_202 },
  zk5: { read: 6, write: 22, fsync: 14, clients: 13, hours: 3, version: '3.8.4', znodes: 1_205 },
  zk7: { read: 3, write: 44, fsync: 12, clients: 24, hours: 5, version: '3.9.2', znodes: 1_107 },
  zk9: { read: 8, write: 35, fsync: 11, clients: 111, hours: 4, version: '3.8.3', znodes: 1_209 },
};
const lastMinute = 4;

function script(name: Name, minute: number): Figures {
  const { read, write, fsync, clients, hours, version, znodes } = present[name];
  const id = Number(name.slice(2));
  const sumOf = (ms: number) => 100 * (minute < lastMinute ? minute : minute - 1 + ms);
  return {
    // zk7 gets no writes after the first minute.
    zxid: zxidOf(3, 100 + 1_500 * (name === 'zk7' ? Math.min(minute, 1) : minute)),
    version: `${version}-${'c'.repeat(40)}, built on 2024-02-12 22:16 UTC`,
    uptime: hours * hourMs + minute * minuteMs,
    sum_readlatency: sumOf(read),
    cnt_readlatency: 100 * minute,
    sum_updatelatency: sumOf(write),
    cnt_updatelatency: 100 * minute,
    cnt_fsynctime: 1 + minute,
    sum_fsynctime: fsync * (1 + minute),
    avg_fsynctime: fsync,
    max_fsynctime: 90 + id,
    p95_readlatency: 20 + id,
    p95_updatelatency: 70 + id,
    min_latency: 1,
    avg_latency: 10 + id,
    max_latency: 300 + id,
    num_alive_connections: clients,
    outstanding_requests: id,
    packets_received: 6_000 * id * minute,
    packets_sent: 70_000 + id,
    znode_count: znodes - lastMinute + minute,
    ephemerals_count: 40 + id,
    watch_count: 600 + id,
    approximate_data_size: id * 2 ** 20,
    open_file_descriptor_count: 80 + id,
    max_file_descriptor_count: 4_000 + id,
    ...(name === 'zk5' && {
      leader_uptime: 2 * hourMs + minute * minuteMs,
      ...Object.fromEntries(
        [2, 7].flatMap((follower) => [
          [`cnt_${follower}_ack_latency`, 1],
          [`avg_${follower}_ack_latency`, follower + 0.5],
          [`p99_${follower}_ack_latency`, follower + 50],
          [`cnt_${follower}_learner_handler_qp_size`, 1],
          [`avg_${follower}_learner_handler_qp_size`, follower + 20],
          [`max_${follower}_learner_handler_qp_size`, follower + 60],
        ]),
      ),
    }),
  };
}

const { open, member, addressOf, runUntil } = ensembleScene('figures', script);
beforeAll(() => runUntil(lastMinute));

const named = (name: Name): string => `${name} ${addressOf(name)}`;
const behind = '3 min behind · 4,500 writes behind';
const heading = (): string => textOf(document.querySelector('main h1')!.parentElement);
const tiles = (): string[] => all('header:has(h2 a)').map(textOf);
const order = (): string => textsOf('[aria-label=Members] td:first-child a').join(' ');

test('the Members page has each member’s own figures, and sorts by each of them', async () => {
  open('/c/figures/members', <MembersPage cluster="figures" />);
  await expectShown(
    () => tableOf('Members').map((cells) => cells.slice(0, -1).join(' | ')),
    [
      'Member | Role | Lag | Read latency | Write latency | fsync | Connections | Uptime | Version',
      `${named('zk2')} | Follower | In sync | Read 4 ms | Write 31 ms | 7 ms | 52 | 9 h | 3.9.1`,
      `${named('zk5')} | Leader | In sync | Read 6 ms | Write 22 ms | 14 ms | 13 | 3 h | 3.8.4`,
      `${named('zk7')} | Follower | ${behind} | Read 3 ms | Write 44 ms | 12 ms | 24 | 5 h | 3.9.2`,
      `${named('zk9')} | Observer | In sync | Read 8 ms | Write 35 ms | 11 ms | 111 | 4 h | 3.8.3`,
    ],
  );
  expect(heading()).toMatch(/^Members 4 of 4 up/);
  await expectShown(
    () => textsOf('[aria-label=Leaders] li'),
    ['zk5 epoch 3 leader for 2 h 4 min elected 08:00:00'],
  );
  await expectShown(
    () => tableOf('Settings').slice(1),
    [
      ['Version', 'version differs', 'zk2 3.9.1', 'zk5 3.8.4', 'zk7 3.9.2', 'zk9 3.8.3'],
      ['Configuration', 'maxClientCnxns differs', 'zk2 200', 'zk5 500', 'zk7 700', 'zk9 900'],
    ],
  );
  expect(all('[aria-label=Members] td:nth-child(7) [title]')[0]!.title).toMatch(
    /^52 from clients, and \d more/,
  );
  expect(all('[aria-label=Members] td:first-child a').map((link) => link.getAttribute('href'))).toEqual(
    names.map((name) => `/c/figures/members/${encodeURIComponent(addressOf(name))}`),
  );

  for (const [column, sorted] of [
    ['Role', 'zk2 zk7 zk5 zk9'],
    ['Lag', 'zk7 zk2 zk5 zk9'],
    ['Read latency', 'zk7 zk2 zk5 zk9'],
    ['Write latency', 'zk5 zk2 zk9 zk7'],
    ['fsync', 'zk2 zk9 zk7 zk5'],
    ['Connections', 'zk5 zk7 zk2 zk9'],
    ['Uptime', 'zk5 zk9 zk7 zk2'],
    ['Version', 'zk9 zk5 zk2 zk7'],
    ['Version', 'zk7 zk2 zk5 zk9'],
  ] as const) {
    fireEvent.click(await controlOf(column));
    await expectShown(order, sorted);
  }
});

test('a member’s page has the figures of that member, and what the leader reports about it', async () => {
  open('/c/figures/members/zk7', <MemberClient cluster="figures" member={addressOf('zk7')} />);
  await expectShown(
    factsOf,
    expect.objectContaining({
      Version: '3.9.2',
      Product: 'Apache ZooKeeper',
      Uptime: '5 h',
      'Open files': '87 of 4,007',
      'Monitored with': 'mntr',
      'Last zxid': zxidOf(3, 1_600),
      'fsync, avg / max': '12 / 97 ms',
      Epoch: '3',
      Lag: behind,
      'Ack, avg / p99': '7.5 / 57 ms',
      'Queue, avg / max': '27 / 67',
      'Client connections': '24 (12%)',
      'Console’s connections': expect.stringMatching(/^[12]$/),
      'Limit per host': '700',
      'Outstanding requests': '7',
      'Packets sent': '70,007',
      Znodes: '1,107',
      'Ephemeral znodes': '47',
      'Client watches': '607',
      Size: '7 MiB',
      Read: '3 ms',
      Write: '44 ms',
      'Since start, avg / max': '17 / 307 ms',
      serverId: '7',
      'maxClientCnxns differs': '700',
    }),
  );
  // The member has also counted the console's requests, some of them after the last reading.
  const real = Number(factsOf()['Packets received']!.replace(',', '')) - 168_000;
  expect(real).toBeGreaterThan(0);
  expect(real).toBeLessThan(Number((await mntr(member('zk7').ownPort)).get('packets_received')));
  expect(heading()).toContain(`zk7 Follower server.7 ${addressOf('zk7')}`);
  await expectShown(tiles, ['Write latency 44 ms', 'Requests 700/s', 'Connections 24', 'Znodes 1,107']);
  expect(textsOf('[data-problem]')).toEqual([expect.stringMatching(/^zk7 is at least 2 min behind/)]);

  fireEvent.click(await controlOf('Latency since start or reset'));
  await expectShown(
    () => textsOf('header:has(h3 a)'),
    [
      'Write latency, p95 77 ms',
      'Read latency, p95 27 ms',
      'Average log fsync 12 ms',
      'Average latency 17 ms',
      'Maximum latency 307 ms',
    ],
  );
});

test('the overview has each member’s role, the sums of the load, and the slowest member’s latency', async () => {
  open('/c/figures/overview', <OverviewClient cluster="figures" />);
  await expectShown(
    () => tableOf('Members').map((cells) => cells.join(' | ')),
    [
      'Member | Role | Lag | Read latency | Write latency | Connections | Uptime | Version',
      `${named('zk2')} | Follower | In sync | Read 4 ms | Write 31 ms | 52 | 9 h | 3.9.1`,
      `${named('zk5')} | Leader | In sync | Read 6 ms | Write 22 ms | 13 | 3 h | 3.8.4`,
      `${named('zk7')} | Follower | ${behind} | Read 3 ms | Write 44 ms | 24 | 5 h | 3.9.2`,
      `${named('zk9')} | Observer | In sync | Read 8 ms | Write 35 ms | 111 | 4 h | 3.8.3`,
    ],
  );
  await expectShown(
    () => namesOf('[aria-label=Ensemble] :is(a, span[aria-hidden][style*=transform])'),
    [
      '3 min behind',
      'zk2, Follower, 52 clients',
      'zk5, Leader, 13 clients',
      'zk7, Follower, 24 clients',
      'zk9, Observer, 111 clients',
    ],
  );
  await expectShown(tiles, ['Write latency 44 ms', 'Requests 2,300/s', 'Connections 200', 'Znodes 1,209']);
  await expectShown(
    () => ['Write latency', 'Requests', 'Connections', 'Znodes'].map((title) => tooltipAt(title, '10:02:00')),
    [['Write 1 ms'], ['Requests 2,300/s'], ['Connections 200'], ['Znodes 1,207']],
  );
  const hints = all('header:has(h2 a) [aria-description]').map((one) => one.getAttribute('aria-description'));
  expect(hints[0]).toMatch(/^The average of .* 10:04:00\.\n.*highest.*\nRead latency: 8 ms/);
  expect(hints[3]).toContain('Size of paths and values: 9 MiB');
});
