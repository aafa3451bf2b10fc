import type { ReactNode } from 'react';
import { expect, test } from 'vitest';
import { shownLatency } from '@/components/ui/current-latency';
import { slowestLatency } from '@/lib/api/member-facts/slowest-latency';
import { LatencyValue, unmeasuredReason } from '@/components/ui/latency-value';
import type { CurrentLatency, LatencyFigure } from '@/lib/api/latency';
import { member } from './member-views';
import { renderComponent } from '../support/dom/render';

const none: CurrentLatency = { read: null, write: null, sync: null };
const probe = (ms: number, more: Partial<LatencyFigure> = {}): LatencyFigure => ({
  ms,
  source: 'probe',
  from: 20_000,
  to: 29_800,
  count: 1,
  atLeast: false,
  ...more,
});

function rendered(content: ReactNode): [text: string, hint: string | null] {
  const { container } = renderComponent(content);
  return [container.textContent, container.querySelector('button')!.getAttribute('aria-description')];
}

const writeCell = (latency: Partial<CurrentLatency>) =>
  rendered(<LatencyValue {...shownLatency({ ...none, ...latency }, 'write')} reason="probeOff" />);

test('a figure has its source and period in a hint, and a lower bound is marked', () => {
  expect(writeCell({ write: probe(0, { source: 'member', count: 1_200 }), sync: probe(5) })).toEqual([
    '< 1 ms',
    'The average of 1,200 writes that the member counted in the 10 s until 00:00:29.',
  ]);
  expect(writeCell({ write: probe(9_800, { atLeast: true }) })).toEqual([
    '≥ 9,800 ms',
    'A lower bound: the console’s write probe had no reply yet at 00:00:29.',
  ]);
});

test('only a sync that hangs takes the place of a write, and an unmeasured figure is a dash with the reason', () => {
  expect(writeCell({ sync: probe(211) })[0]).toMatch(/^–No write was measured recently/);
  expect(writeCell({ sync: probe(4_000, { atLeast: true }) })[0]).toBe('(sync) ≥ 4,000 ms');
  expect(writeCell({})[0]).toMatch(/^–Not measured: the latency probe is off/);
  const failing = member('a', 'leader', { latency: { ...none, networkMs: null, probeFault: 'refused' } });
  expect([
    unmeasuredReason('off', [member('a', 'down'), member('b', 'looking')]),
    unmeasuredReason('reads', [failing]),
    unmeasuredReason('reads', [member('a', 'leader')]),
  ]).toEqual(['notServing', 'probeFails', 'notRecently']);
});

test('each kind of request has its own slowest member', () => {
  const members = [
    { ...none, read: probe(9), write: probe(1) },
    undefined,
    { ...none, read: probe(2), write: probe(30) },
  ];
  expect(slowestLatency(members)).toEqual({ read: probe(9), write: probe(30), sync: null });
});
