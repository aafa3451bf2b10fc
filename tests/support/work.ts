import { expect } from 'vitest';

/**
 * Counts work instead of timing it: every use of a Map, a Set or a generator, and every element that an array method may
 * visit or move. A plain loop over an array is counted only through what its body calls.
 */

type Cost = (target: { readonly length: number }) => number;
type Methods = Record<string, (...args: unknown[]) => unknown>;

const one: Cost = () => 1;
const whole: Cost = ({ length }) => length;
const counted: readonly (readonly [owner: object, names: string, cost: Cost])[] = [
  [Map.prototype, 'get set has delete', one],
  [Set.prototype, 'add has delete', one],
  [Object.getPrototypeOf(new Map().keys()), 'next', one],
  [Object.getPrototypeOf(new Set().keys()), 'next', one],
  [Object.getPrototypeOf(function* () {}).prototype, 'next', one],
  [Array.prototype, 'shift unshift splice find findIndex indexOf includes filter some every map sort', whole],
];

/** Returns the steps of `run`, which must be synchronous. */
export function workOf(run: () => void): number {
  let steps = 0;
  const restores: (() => void)[] = [];
  for (const [owner, names, cost] of counted)
    for (const name of names.split(' ')) {
      const methods = owner as Methods;
      const original = methods[name]!;
      restores.push(() => (methods[name] = original));
      methods[name] = function (this: unknown, ...args) {
        steps += cost(this as unknown[]);
        return original.apply(this, args);
      };
    }
  try {
    run();
  } finally {
    for (const restore of restores) restore();
  }
  return steps;
}

/** Expects ten times the size to cost less than 15 times the work. `prepare` returns the part to count. */
export function expectLinear(size: number, prepare: (size: number) => () => void): void {
  const small = workOf(prepare(size));
  const large = workOf(prepare(10 * size));
  expect(small, 'the counted work').toBeGreaterThan(0);
  expect(large / small, `${small} steps, and ${large} at ten times the size`).toBeLessThan(15);
}
