import { expect, test } from 'vitest';
import { acceptTurnsMax, laneBudgetMs, TurnScheduler, type Task } from '@/server/runtime/turn-scheduler';
import { Random } from '../../sim/random';

/** An event loop whose time passes only in tasks. */
class Loop {
  nowMs = 0;
  readonly ran: number[] = [];
  readonly due: (() => void)[] = [];
  readonly scheduler = new TurnScheduler({ wallMs: () => 0, monotonicMs: () => this.nowMs }, (callback) =>
    this.due.push(callback),
  );

  task(id: number, ms: number): Task {
    return () => {
      this.nowMs += ms;
      this.ran.push(id);
    };
  }

  turn(): void {
    for (const callback of this.due.splice(0)) callback();
  }
}

test('a task within the budget runs at once, and needs no further turn', () => {
  const loop = new Loop();
  loop.scheduler.lane().run(loop.task(1, 0.1));
  expect([loop.ran, loop.due]).toEqual([[1], []]);
});

test.each([1, 2, 3])('every task runs once and in order, in short turns (seed %i)', (seed) => {
  const loop = new Loop();
  const random = new Random(seed);
  const lane = loop.scheduler.lane();
  let count = 0;
  while (count < 5_000 || loop.due.length > 0) {
    const beganMs = loop.nowMs;
    const arrivals = count >= 5_000 ? 0 : random.int(0, random.chance(0.01) ? 1_000 : 3);
    for (let at = 0; at < arrivals; at += 1) lane.run(loop.task(count++, random.next() / 2));
    loop.turn();
    expect(loop.nowMs - beganMs).toBeLessThan(2 * (laneBudgetMs + 0.5));
  }
  expect(loop.ran).toEqual([...Array(count).keys()]);
});

test('a full lane does not delay another one', () => {
  const loop = new Loop();
  const full = loop.scheduler.lane();
  const other = loop.scheduler.lane();
  for (let at = 0; at < 1_000; at += 1) full.run(loop.task(0, 1));
  other.queue(loop.task(1, 1));
  loop.turn();
  expect(loop.ran).toEqual([0, 0, 0, 0, 1]);
});

test('new connections get many polls in a row, but cannot starve the lanes', () => {
  const loop = new Loop();
  loop.scheduler.lane().queue(loop.task(1, 1));
  for (let poll = 0; poll <= acceptTurnsMax; poll += 1) {
    expect(loop.ran).toEqual([]);
    loop.scheduler.accepted();
    loop.turn();
  }
  expect(loop.ran).toEqual([1]);
});

test.each([300, 3_000])('a round of %i endless tasks takes about 100 ms', (count) => {
  const loop = new Loop();
  const lane = loop.scheduler.lane();
  const endless: Task = (deadlineMs) => {
    loop.nowMs = deadlineMs;
    lane.queue(endless);
  };
  for (let at = 0; at < count; at += 1) lane.queue(endless);
  lane.queue(loop.task(1, 0));
  while (loop.ran.length === 0) loop.turn();
  expect(loop.nowMs).toBeLessThan(110);
});

test('work that Node does later counts with its estimate', () => {
  const loop = new Loop();
  const lane = loop.scheduler.lane(laneBudgetMs / 4);
  for (let at = 0; at < 100; at += 1) lane.run(loop.task(at, 0));
  expect(loop.ran).toHaveLength(4);
});

test('steps are spread over several turns', () => {
  const loop = new Loop();
  function* steps() {
    for (let at = 0; at < 10; at += 1) yield loop.task(at, 1)(0);
  }
  loop.scheduler.lane().runSteps(steps());
  expect(loop.ran).toHaveLength(2);
  while (loop.due.length > 0) loop.turn();
  expect(loop.ran).toHaveLength(10);
});
