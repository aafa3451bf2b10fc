import type { Random } from '../../../../sim/random';

/** `FIELD_SEEDS=1..20000` runs other seeds. */
const [first = 1, last = first] = (process.env.FIELD_SEEDS ?? '1..200').split('..').map(Number);
export const seeds = Array.from({ length: last - first + 1 }, (_, index) => first + index);

const pieces = [
  ...' \n\t"\'\\#:,-=!&*[]{}|>%@?~._+`中😀\u0085\u00a0\u2028\0',
  ...'word x 12 0 012 1:30 0x 1.10 1e3 true no Off y null 2024-01-01 2024-02-30 --- << x?y'.split(' '),
  'jdbc:mysql://db:3306/shop?ssl=false',
  ': ',
];

export const randomText = (random: Random): string =>
  Array.from({ length: random.int(0, 3) }, () => random.pick(pieces)).join('');
