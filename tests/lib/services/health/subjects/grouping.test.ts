import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Problem } from '@/lib/api/problems';
import { systems } from '@/lib/api/applications/systems';
import { subjectAt, targetOf } from '@/lib/services/health/lenses/problem-targets';
import { consumerOf, interfaceOf, merged, registryOf } from './registry';
import { Rounds } from './rounds';

const modes = ['all', 'interface', 'instance', 'all'] as const;
const names = modes.map((_, index) => `app${index}-service`);
const state = fc.record({ isStopped: fc.boolean(), isMasked: fc.boolean(), asksTooMuch: fc.boolean() });
const states = fc.array(state, { minLength: names.length, maxLength: names.length });
type State = typeof state extends fc.Arbitrary<infer Value> ? Value : never;

/** A mask on a mapping hides whether the application is down. Only the last application is ever masked. */
function treeOf(all: readonly State[]) {
  const last = names.at(-1)!;
  const masks = [0, 1, 2].map((index) => ({
    [`/dubbo/mapping/${interfaceOf(last, index)}`]: { data: last, isMasked: true },
  }));
  return merged(
    registryOf(
      ...all.map(({ isStopped }, index) => ({ name: names[index]!, mode: modes[index]!, isStopped })),
    ),
    ...all.flatMap(({ asksTooMuch }, index) =>
      asksTooMuch ? [consumerOf(interfaceOf(names[index]!), '9')] : [],
    ),
    ...(all.at(-1)!.isMasked ? masks : []),
  );
}

test('each stopped application is exactly one problem, with one target and one start while it is stopped', async () => {
  const property = fc.asyncProperty(fc.array(states, { maxLength: 6 }), async (steps) => {
    const rounds = new Rounds();
    const healthy = names.map(() => ({ isStopped: false, isMasked: false, asksTooMuch: false }));
    const starts = new Map<string, number>();
    let before: readonly Problem[] = await rounds.settle(treeOf(healthy));
    for (const step of steps) {
      const first = await rounds.read(treeOf(step));
      for (const [index, name] of names.entries())
        if (!step[index]!.isStopped) starts.delete(name);
        else if (!starts.has(name)) starts.set(name, rounds.now);
      const lasting = before.filter(({ target }) => starts.has(target!)).map(({ target }) => target);
      expect(first.map(({ target }) => target)).toEqual(expect.arrayContaining(lasting));
      before = await rounds.read(treeOf(step));
      const down = before.filter(({ isDown }) => isDown).map(({ target, since }) => [target, since] as const);
      expect(new Map(down)).toEqual(starts);
      expect(new Set(before.map(({ target }) => target)).size).toBe(before.length);
      const findings = rounds.roots.flatMap((root) => root.findings).filter(({ tone }) => tone !== 'note');
      expect(before.reduce((sum, { value }) => sum + value, 0)).toBe(findings.length);
    }
  });
  await fc.assert(property, { seed: 133, numRuns: 40 });
});

test('two roots share a target only if they are a Dubbo registry and its instances', () => {
  const roots = [
    '/',
    '/kafka',
    '/dubbo',
    '/services',
    '/hbase',
    '/ledgers',
    '/a/dubbo',
    '/a/services',
    '/a (/b)',
  ];
  for (const system of systems)
    for (const root of roots) {
      const target = targetOf(system, root, { name: 'broker 3' });
      const sharing = roots.filter((other) => subjectAt(system, other, target)?.name === 'broker 3');
      const twin = root.endsWith('/dubbo')
        ? root.replace(/dubbo$/, 'services')
        : root.replace(/services$/, 'dubbo');
      expect(new Set(sharing)).toEqual(new Set(system === 'dubbo' ? [root, twin] : [root]));
      expect(roots.filter((other) => subjectAt(system, other, targetOf(system, root, undefined)))).toEqual([
        root,
      ]);
    }
});
