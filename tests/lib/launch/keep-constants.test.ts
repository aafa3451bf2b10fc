import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';
import { keepConstants } from '@/lib/launch/keep-constants';

test('a value that is never assigned again becomes a constant, at the same column', async () => {
  const shadow = 'function other(size) {\n  var inner = size = 2;\n}';
  expect(await keepConstants(`var size = 1;\n${shadow}`)).toBe(`const size=1;\n${shadow}`);
});

test('keeps var for every kind of reassignment, however many variables there are', async () => {
  const kinds = ['X = 1', 'X += 1', 'X++', 'X ||= 1', '[X] = [1]', '({ X } = { X: 1 })', 'for (X of [1]);'];
  const lines = Array.from({ length: 70 }, (_, index) =>
    `var X = 0;\n(() => { ${kinds[index % kinds.length]} })();\nsum += X;`.replaceAll('X', `v$${index}`),
  );
  expect(runInNewContext(await keepConstants(`var sum = 0;\n${lines.join('\n')}`))).toBe(70);
});
