import { expect, test } from 'vitest';
import { ReportedZnodes } from '@/lib/services/history/recorder/watching/reported';
import { Roots } from '@/lib/services/history/recorder/watching/roots';

function queuesOf(paths: readonly string[]) {
  const roots = new Roots();
  for (const path of paths) roots.add({ path, depth: Infinity, isUnlimited: false });
  const waiting = new ReportedZnodes((path) => roots.covering(path));
  const report = (parent: string, count: number): void => {
    for (let n = 0; n < count; n += 1)
      waiting.add({ type: 'NodeCreated', path: `${parent}/${n}`, zxid: null }, 0);
  };
  const read = (): string[] => waiting.next(32, 0).filter((path) => waiting.take(path)() !== null);
  return { roots, waiting, report, read };
}

test.each([[['/busy', '/quiet']], [['/', '/busy', '/quiet']]])(
  'with the roots %j, a quiet znode is in the next batch, in the order of the events',
  (paths) => {
    const { report, read } = queuesOf(paths);
    report('/busy', 5_000);
    report('/quiet', 1);
    expect(read()).toEqual([...Array.from({ length: 31 }, (_, n) => `/busy/${n}`), '/quiet/0']);
  },
);

test('with more queues than fit in a batch, each is served before any is served again', () => {
  const paths = Array.from({ length: 96 }, (_, n) => `/r${n}`);
  const { report, read } = queuesOf(paths);
  for (const path of paths) report(path, 10);
  expect([...read(), ...read(), ...read()]).toEqual(paths.map((path) => `${path}/0`));
});

test('a queue that is dropped leaves the znodes of the others', () => {
  const { roots, waiting, report, read } = queuesOf(['/', '/quiet']);
  report('/busy', 100);
  report('/quiet', 1);
  waiting.drop(roots.all[0]!);
  expect([read(), waiting.size]).toEqual([['/quiet/0'], 0]);
});
