import { expect, test } from 'vitest';
import { FloodGuard } from '@/lib/services/history/recorder/watching/flood-guard';
import { ReportedZnodes } from '@/lib/services/history/recorder/watching/reported';
import { Roots } from '@/lib/services/history/recorder/watching/roots';

/** Runs the queue for 100 seconds, with two new znodes of /busy in each millisecond, and one of /quiet in each second. */
function flood(paths: readonly string[], isUnlimited = false) {
  const [roots, waiting] = [new Roots(), new ReportedZnodes()];
  for (const path of paths)
    Object.assign(roots.add({ path, depth: Infinity, isUnlimited }), { isLoaded: true, isRecursive: true });
  const guard = new FloodGuard(roots, waiting);
  const result = { reads: 0, quietReads: 0, quietWaitMs: 0, compared: [] as string[] };
  for (let ms = 0; ms < 100_000; ms += 10) {
    const busy = Array.from({ length: 20 }, (_, n) => `/busy/${ms + n}-${n}`);
    for (const path of ms % 1_000 === 0 ? [`/quiet/${ms}`, ...busy] : busy) {
      if (guard.ignores(path)) continue;
      waiting.add({ type: 'NodeCreated', path, zxid: null }, ms);
      guard.relieve(() => ({ fromMs: ms, zxid: 0n }), ms);
    }
    const batch = guard.mayRead(ms) ? waiting.next(64, ms) : [];
    guard.charge(batch, ms);
    for (const path of batch) {
      const { lastMs } = waiting.take(path)()!;
      result.reads += 1;
      if (!path.startsWith('/quiet')) continue;
      result.quietReads += 1;
      result.quietWaitMs = Math.max(result.quietWaitMs, ms - lastMs);
    }
    for (const root of roots.all.filter((one) => guard.isDue(one, ms))) {
      root.lapse = null;
      result.compared.push(root.path);
    }
  }
  return result;
}

test.each([[['/busy', '/quiet']], [['/', '/busy', '/quiet']]])(
  'a flood in %j is read at a limited pace, and the quiet watch stays prompt',
  (paths) => {
    const { reads, quietReads, quietWaitMs, compared } = flood(paths);
    expect(reads).toBeLessThanOrEqual(120_064);
    expect(quietReads).toBe(100);
    expect(quietWaitMs).toBeLessThan(2_000);
    expect(new Set(compared)).toEqual(new Set(paths.slice(0, -1)));
    expect(compared.length).toBeLessThanOrEqual(3 * (paths.length - 1));
  },
);

test('the recorder’s own subtrees are never set aside', () => {
  expect(flood(['/'], true)).toMatchObject({ reads: 200_100, compared: [] });
});
