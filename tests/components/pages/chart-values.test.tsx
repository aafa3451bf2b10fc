import { fireEvent } from '@testing-library/react';
import { beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { MetricsPage } from '@/components/metrics/metrics-page';
import { zoomText } from '@/components/metrics/zoom';
import { hourMs, minuteMs } from '@/lib/base/duration';
import { metricsDatabase } from '@/lib/services/core/databases/database';
import { SampleStore } from '@/lib/services/ensemble/metrics/sample-store';
import { ensembleScene, names, timeOf, zxidOf, type Name } from '../../support/dom/ensemble-scene';
import { axisOf, chartOf, linesOf, tooltipAfter, tooltipAt, tooltipOf } from '../../support/dom/read-chart';
import { all, controlOf, expectShown, textOf, textsOf } from '../../support/dom/read-page';
import type { Figures } from '../../support/dom/scripted-member';

// The console samples an ensemble from 10:00 to 10:08. A figure's hundreds are its key, its tens are the member, and
// its last digit is the minute. So each figure on the page has only one possible source.
const gauges = [
  'znode_count',
  'ephemerals_count',
  'watch_count',
  'num_alive_connections',
  'outstanding_requests',
  'open_file_descriptor_count',
  'avg_latency',
  'max_latency',
] as const;
const sizes = ['approximate_data_size', 'heap_used_bytes', 'heap_max_bytes'] as const;
const rates = ['packets_received', 'packets_sent', 'gc_time_ms', 'gc_runs', 'proposal_count'] as const;
const spans = [
  'readlatency',
  'updatelatency',
  'fsynctime',
  'quorum_ack_latency',
  'commit_propagation_latency',
] as const;
const keys = [...sizes, ...gauges, ...rates, ...spans];
type Key = (typeof keys)[number];

const tens = { zk2: 40, zk5: 10, zk7: 70, zk9: 20 };
const digits = [3, 8, 1, 6, 0, 7, 2, 9, 5];
const minutes = [...digits.keys()];
const lastMinute = 8;
/** zk7 restarts before this sample, so its counters begin again. */
const restartMinute = 4;

/**
 * The level, the size in MiB, the increase per second, or the mean duration. The connections stay the same, because
 * the console estimates them from the previous reading while it opens one of its own.
 */
const figureOf = (key: Key, name: Name, minute: number): number =>
  100 * (keys.indexOf(key) + 1) + tens[name] + digits[key === 'num_alive_connections' ? lastMinute : minute]!;

function script(name: Name, minute: number): Figures {
  const start = name === 'zk7' && minute >= restartMinute ? restartMinute : 0;
  const total = (of: (at: number) => number) =>
    minutes.slice(start, minute + 1).reduce((sum, at) => sum + of(at), 0);
  const requestsIn = (at: number) => tens[name] + at;
  return Object.fromEntries([
    ['zxid', zxidOf(3, 1 + minute)],
    ['uptime', (start === 0 ? hourMs : 20_000) + (minute - start) * minuteMs],
    ...gauges.map((key) => [key, figureOf(key, name, minute)]),
    ...sizes.map((key) => [key, figureOf(key, name, minute) * 2 ** 20]),
    ...rates.map((key) => [key, total((at) => 60 * figureOf(key, name, at))]),
    ...spans.map((key) => [`cnt_${key}`, total(requestsIn)]),
    ...spans.map((key) => [`sum_${key}`, total((at) => requestsIn(at) * figureOf(key, name, at))]),
  ]);
}

/** An earlier run of the console began at 08:40. */
const earlier = (minute: number): number => timeOf(minute - 80);

const { open, addressOf, runUntil } = ensembleScene('values', script);
beforeAll(async () => {
  // That run had the latency probe on, and saw slow intervals between its samples.
  const rows = names.flatMap((name) =>
    digits.slice(0, 8).map((digit, minute) => {
      const ms = tens[name] + digit;
      const sumMs = digits.slice(0, minute + 1).reduce((sum, one) => sum + 10 * (tens[name] + one), 0);
      const probes = { syncProbeMs: 100 + ms, readProbeMs: 200 + ms, networkMs: ms, probeMs: 300 + ms };
      const writes = { updateCount: 10 * minute, updateSumMs: sumMs, updateWorst: 400 + ms };
      return {
        at: earlier(minute),
        member: addressOf(name),
        sample: { znodes: 600 + ms, connections: 500 + ms, ...probes, ...writes },
      };
    }),
  );
  new SampleStore(metricsDatabase()).add('values', rows);
  await runUntil(lastMinute);
});

async function openCharts(query: string): Promise<void> {
  open(`/c/values/metrics?${query}`, <MetricsPage cluster="values" whatChanged={() => null} />);
  await expectShown(() => chartOf('Znodes')?.querySelector('.recharts-line-curve')?.tagName, 'path');
}

const click = async (name: string) => fireEvent.click(await controlOf(name));
const headings = (): string[] => textsOf('main section > header:has(h3)');
const shown = (value: number, unit: string): string => value.toLocaleString('en') + unit;

const charts: readonly (readonly [title: string, key: Key, unit: string, isSummed?: boolean])[] = [
  ['Requests', 'packets_received', '/s', true],
  ['Connections', 'num_alive_connections', '', true],
  ['Outstanding requests', 'outstanding_requests', '', true],
  ['Packets out', 'packets_sent', '/s', true],
  ['Client watches', 'watch_count', '', true],
  ['Open files', 'open_file_descriptor_count', ''],
  ['Log fsync', 'fsynctime', ' ms'],
  ['Quorum ack', 'quorum_ack_latency', ' ms'],
  ['Commit propagation', 'commit_propagation_latency', ' ms'],
  ['Heap', 'heap_used_bytes', ' MiB'],
  ['GC time', 'gc_time_ms', ' ms/s'],
  ['Garbage collections', 'gc_runs', '/s'],
  ['Znodes', 'znode_count', ''],
  ['Ephemeral znodes', 'ephemerals_count', ''],
  ['Data size', 'approximate_data_size', ' MiB'],
];

function headingsAt(minute: number, members: readonly Name[]): string[] {
  const valuesOf = (key: Key) => members.map((name) => figureOf(key, name, minute));
  const most = (key: Key, unit = ' ms') => shown(Math.max(...valuesOf(key)), unit);
  const sum = (key: Key, unit: string) =>
    shown(
      valuesOf(key).reduce((one, other) => one + other),
      unit,
    );
  return [
    `Latency Write ${most('updatelatency')} Read ${most('readlatency')} Avg ${most('avg_latency')} · max ${most('max_latency')}`,
    ...charts.map(
      ([title, key, unit, isSummed]) => `${title} ${isSummed ? `Total ${sum(key, unit)}` : most(key, unit)}`,
    ),
  ];
}

/** Leaves out the charts without a script, the causes of a pinned time, and the hint beside the latency. */
const figures = (): string[] =>
  headings()
    .filter((text) => !/^(Round trip|zk_|\d)|folder/.test(text))
    .map((text) => text.replace(/ Drag .*/, ''));

const valuesAt = (key: Key, unit: string, minute: number, members: readonly Name[] = names): string[] =>
  members.map((name) => `${name} ${shown(figureOf(key, name, minute), unit)}`);

test('each chart has its own key: in the heading, the tooltip, the lines and the table', async () => {
  await openCharts('keys=rate:zk_proposal_count');
  await expectShown(figures, headingsAt(lastMinute, names));
  expect(textsOf('[role=group][aria-label=Members] button')).toEqual(['zk2', 'zk5 leader', 'zk7', 'zk9']);

  for (const [title, key, unit] of [['Write latency', 'updatelatency', ' ms'], ...charts] as const) {
    const values = valuesAt(key, unit, 7);
    const limits = valuesAt('heap_max_bytes', unit, 7).map((text) => text.replace(' ', ' · limit '));
    const lines = title === 'Heap' ? values.flatMap((text, index) => [text, limits[index]]) : values;
    await expectShown(() => [title, ...tooltipAfter(title, 'ArrowLeft')], [title, '10:07:00', ...lines]);
  }
  // The increase across a restart is unknown.
  await expectShown(
    () => tooltipAt('Packets out', '10:04:00'),
    valuesAt('packets_sent', '/s', 4).with(2, 'zk7 –'),
  );

  await expectShown(
    () => [axisOf('Znodes'), axisOf('Packets out'), axisOf('Data size'), axisOf('Write latency')],
    [
      ['0', '200', '400', '600'],
      ['0', '500/s', '1K/s', '1.5K/s'],
      ['0', '100 MiB', '200 MiB'],
      ['0', '500 ms', '1,000 ms', '1,500 ms', '2,000 ms'],
    ],
  );
  const znodes = linesOf('Znodes', 600);
  await expectShown(
    () => znodes.map(({ parts }) => parts),
    names.map((name) => [minutes.map((minute) => figureOf('znode_count', name, minute))]),
  );
  const sent = (some: number[]) => some.map((minute) => figureOf('packets_sent', 'zk7', minute));
  await expectShown(() => linesOf('Packets out', 1_500)[2]!.parts, [sent([1, 2, 3]), sent([5, 6, 7, 8])]);
  const legend = all('[role=group][aria-label=Members] line').map((line) => line.getAttribute('stroke'));
  expect(znodes.map(({ color }) => color)).toEqual(legend);
  expect(new Set(legend).size).toBe(names.length);

  await expectShown(
    () => headings().filter((text) => text.startsWith('zk_')),
    [`zk_proposal_count ${shown(figureOf('proposal_count', 'zk7', 8), '/s')}`],
  );
  await expectShown(() => tooltipAt('zk_proposal_count', '10:07:00'), valuesAt('proposal_count', '/s', 7));

  await click(textsOf('main h2 button').at(-1)!);
  const rows = [
    ['Read latency', 'readlatency', ' ms'],
    ['Write latency, worst interval', 'updatelatency', ' ms'],
    ['Maximum latency since reset', 'max_latency', ' ms'],
    ['Znodes', 'znode_count', ''],
    ['Heap limit', 'heap_max_bytes', ' MiB'],
    ['Requests of clients', 'packets_received', '/s'],
    ['GC time', 'gc_time_ms', ' ms/s'],
  ] as const;
  await expectShown(
    () => all('main table tr').map((row) => textsOf('th, td', row).join(' | ')),
    expect.arrayContaining(
      rows.map(([title, key, unit]) => [title, ...valuesAt(key, unit, lastMinute)].join(' | ')),
    ),
  );
});

test('the legend, the pointer, the tabs and the range choose whose figures are shown, and of when', async () => {
  const width = vi.spyOn(Element.prototype, 'clientWidth', 'get').mockReturnValue(100);
  onTestFinished(() => width.mockRestore());
  Object.assign(Element.prototype, { setPointerCapture: () => undefined });
  await openCharts(`range=5m&to=${earlier(7)}&members=${names.slice(1).map(addressOf).join()}`);
  await click('zk7');
  await expectShown(() => figures().slice(1), ['Connections Now Total 1,440', 'Znodes Now 425']);
  expect(tooltipAfter('Write latency', 'Home')).toEqual([
    '08:42:00',
    'zk5 11 ms – 411 ms 11 ms',
    'zk9 21 ms – 421 ms 21 ms',
  ]);
  expect(tooltipAfter('Round trip', 'End')).toEqual([
    '08:47:00',
    'zk5 19 ms',
    'zk5 · mntr/srvr 319 ms',
    'zk9 29 ms',
    'zk9 · mntr/srvr 329 ms',
  ]);

  const chart = chartOf('Znodes');
  const pointer = { clientX: linesOf('Znodes', 1)[0]!.xs[1], button: 0 };
  fireEvent.pointerMove(chart, pointer);
  expect(tooltipOf(chart)).toEqual(['08:43:00', 'zk5 616', 'zk9 626']);
  fireEvent.pointerDown(chart, pointer);
  fireEvent.pointerUp(chart, pointer);
  await expectShown(figures, [
    'Latency Write 26 ms Read 226 ms Sync 126 ms',
    'Connections Total 1,042',
    'Znodes 626',
  ]);

  await click('Sync 126 ms');
  await expectShown(
    () => chartOf('Sync latency') && tooltipAfter('Sync latency', 'End'),
    ['08:47:00', 'zk5 119 ms', 'zk9 129 ms'],
  );

  fireEvent.click(all('header button', chartOf('Znodes').closest('section')!).at(-1)!);
  await expectShown(
    () => textsOf('[role=dialog] tbody tr'),
    ['zk5 Min 610 Mean 614 Max 619', 'zk9 Min 620 Mean 624 Max 629'],
  );
  await expectShown(() => textsOf('text[text-anchor=middle]', chartOf('Znodes')), ['08:42', '08:44']);
});

test('a longer range begins with the earlier run, and leaves a gap until the present one', async () => {
  // Choosing a range also ends a zoom.
  const zoom = zoomText({ from: earlier(2), to: earlier(7) });
  await openCharts(`range=5m&zoom=${zoom}&members=${addressOf('zk2')}`);
  fireEvent.click(all('main button[aria-haspopup=dialog]').find((one) => textOf(one).startsWith('Range'))!);
  await click('Last 6 h');
  await expectShown(
    () => linesOf('Znodes', 1_000)[0]?.parts,
    [
      digits.slice(0, 8).map((digit) => 640 + digit),
      minutes.map((minute) => figureOf('znode_count', 'zk2', minute)),
    ],
  );
  expect(tooltipAfter('Znodes', 'Home', 'ArrowRight')).toEqual(['08:41:00', 'zk2 648']);
});
