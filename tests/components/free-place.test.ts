import { expect, test } from 'vitest';
import { costOf, freePlace } from '@/components/ui/free-place';

const toast = { width: 366, height: 60 };
const phone = { width: 390, height: 700 };
const row = (y: number, height: number, weight: number) => ({ box: { x: 0, y, width: 390, height }, weight });

test('a box stays in a free corner', () => {
  expect(freePlace(toast, phone, [row(0, 40, 100)])).toMatchObject({ x: 12, y: 628 });
});

test('a box skips a gap that is too small', () => {
  expect(freePlace(toast, phone, [row(660, 40, 100), row(580, 30, 100)]).y).toBe(514);
});

test('a box moves beside a column of buttons', () => {
  const column = { box: { x: 1200, y: 0, width: 60, height: 720 }, weight: 100 };
  expect(freePlace(toast, { width: 1280, height: 720 }, [column])).toMatchObject({ x: 828, y: 648 });
});

test('on a full page, a box covers the least important element', () => {
  const obstacles = [row(0, 300, 100), row(300, 100, 1), row(400, 300, 100)];
  expect(costOf(freePlace(toast, phone, obstacles), obstacles)).toBe(1);
});
