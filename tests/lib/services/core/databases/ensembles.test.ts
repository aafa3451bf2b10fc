import { expect, test } from 'vitest';
import { planRowMoves, type Ensemble } from '@/lib/services/core/databases/ensembles';

/** Which stored rows belong to which ensemble when a configured cluster ID points to different members. */

const of = (key: string, members: string, chroot = ''): Ensemble => ({
  ...{ key, members: members.split(' '), chroot },
});
const moves = (known: readonly Ensemble[], configured: readonly Ensemble[]) =>
  planRowMoves(known, configured).moves.map(({ from, to }) => `${from} > ${to}`);

test('rows stay with their ID if one member is unchanged or no ensemble was recorded yet', () => {
  expect(moves([], [of('main', 'a b')])).toEqual([]);
  expect(moves([of('main', 'a b c')], [of('main', 'c d')])).toEqual([]);
  expect(planRowMoves([of('main', 'a b c')], [of('main', 'c d')]).known).toEqual([of('main', 'c d')]);
});

test('a different ensemble under the same ID starts empty, and the original gets its rows back', () => {
  const first = planRowMoves([of('main', 'a')], [of('main', 'b')]);
  expect(first.moves).toEqual([{ from: 'main', to: 'main#1' }]);
  const second = planRowMoves(first.known, [of('main', 'c')]);
  expect(second.moves).toEqual([{ from: 'main', to: 'main#2' }]);
  const back = planRowMoves(second.known, [of('main', 'a')]);
  expect(back.moves).toEqual([
    { from: 'main', to: 'main#3' },
    { from: 'main#1', to: 'main' },
  ]);
});

test('an ensemble keeps its rows under a new id, and two that swap their ids swap their rows', () => {
  expect(moves([of('main', 'a')], [of('orders', 'a')])).toEqual(['main > orders']);
  expect(moves([of('x', 'a'), of('y', 'b')], [of('x', 'b'), of('y', 'a')])).toEqual([
    ...['x > x#1', 'y > y#1', 'y#1 > x', 'x#1 > y'],
  ]);
});

test('a different chroot is a different ensemble, and two IDs with the same members stay separate', () => {
  expect(moves([of('main', 'a', '/one')], [of('main', 'a', '/two')])).toEqual(['main > main#1']);
  const known = [of('read', 'a'), of('write', 'a')];
  expect(moves(known, known.toReversed())).toEqual([]);
  expect(moves([of('read', 'a')], known)).toEqual([]);
});
