import type { ComponentProps } from 'react';
import { expect, test } from 'vitest';
import { FinishFacts } from '@/components/jobs/finish-facts';
import { renderedText } from '../../support/dom/render';

type View = ComponentProps<typeof FinishFacts>['view'];

const textOf = (locale: 'en' | 'zh-CN', view: View): string =>
  renderedText(<FinishFacts view={view} isAhead />, locale);

const ops = { create: 9, set: 0, acl: 0, delete: 0 };

test('the review names each step and each counter that stays too low, in both languages', () => {
  const view: View = {
    ops: { ...ops, counter: 1, finalAcl: 1 },
    counterCount: 2,
    counters: ['/far', '/lock'],
    counterGaps: [
      { path: '/far', next: 5_000_000, why: 'limit', breaksOrder: true },
      { path: '/lock', next: 7, why: 'acl', breaksOrder: false },
    ],
    counterSteps: { numbers: 1_200, listed: [{ path: '/queue', next: 1_207 }] },
    temporaryAcls: { listed: ['/frozen'], opensToAnyone: true },
  };
  expect(textOf('en', view)).toMatch(
    /1 znode stays too low: too many numbers to skip \/far .*NodeExists.* reuse old numbers .* \/lock .* to 1,207 \/queue .* \/frozen Until then, anyone/,
  );
  expect(textOf('zh-CN', view)).toMatch(
    /编号过多 \/far .*NodeExists.* \/lock .* 到 1,207 \/queue .* \/frozen 在此之前，任何人/,
  );
});

test('a plan of an earlier release still lists its counters', () => {
  expect(textOf('en', { ops, counterCount: 1, counters: ['/old'] })).toContain('stays too low: /old');
});
