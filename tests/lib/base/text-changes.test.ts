import { expect, test } from 'vitest';
import { changeText, partsOf, withSharedContext } from '@/lib/base/marked-change';
import type { Hunk } from '@/lib/base/sequence-diff';
import { differences, firstChange, markedChange, rowDiff } from '@/lib/base/text-changes';
import { Random } from '../../sim/random';
import { expectLinear } from '../../support/work';

const url = (host: string, zone = 'Asia/Shanghai') =>
  `jdbc:mysql://${host}.mall.internal:3306/order?useUnicode=true&characterEncoding=utf8&serverTimezone=${zone}`;

test.each([
  [url('db-old'), url('db-new'), 'jdbc:mysql://[db-old → db-new].mall.internal:3306/…', 0],
  [url('db-old'), url('db-new', 'UTC'), 'jdbc:mysql://[db-old → db-new].mall.internal:3306/…', 1],
  [url('db'), url('db', 'Europe/Berlin'), '…=utf8&serverTimezone=[Asia/Shanghai → Europe/Berlin]', 0],
  [url('db'), `${url('db')}&useSSL=false`, '…=Asia/Shanghai[+ &useSSL=false]', 0],
  [
    '10.20.1.11:9092,10.20.1.12:9092',
    '10.20.1.11:9092,10.20.1.13:9092',
    '10.20.1.11:9092,[10.20.1.12 → 10.20.1.13]:9092',
    0,
  ],
  [
    'offset for the late readers: -1',
    'offset for the late readers: 1',
    'offset for the late readers: [-1 → 1]',
    0,
  ],
  [
    '订单服务的数据库位于杭州机房，每天凌晨两点备份，保留七天，负责人是张三',
    '订单服务的数据库位于上海机房，每天凌晨两点备份，保留七天，负责人是李四',
    '订单服务的数据库位于[杭州 → 上海]机房，每天凌晨两点备份，保留七天，负责人是…',
    1,
  ],
  [
    'the café is closed on Sundays',
    'the cafés is closed on Sundays',
    'the [café → cafés] is closed on Sundays',
    0,
  ],
  ['db-old:3306', 'db-new:3307', 'db-old:3306 → db-new:3307', 0],
])('the first difference of %j and %j', (before, after, text, more) => {
  const change = firstChange(before, after);
  expect([changeText(change), change.moreInText ?? 0]).toEqual([text, more]);
});

const applied = (before: string, after: string, hunks: readonly Hunk[]): string =>
  hunks.reduceRight(
    (text, [fromA, toA, fromB, toB]) => text.slice(0, fromA) + after.slice(fromB, toB) + text.slice(toA),
    before,
  );

test('the differences are exactly the replaced words, and each excerpt is a part of its value', () => {
  const separators = ['&key=', '", "', '，然后是', ' 😀 ', '://'];
  for (let seed = 1; seed <= 100; seed += 1) {
    const random = new Random(seed);
    const words = Array.from({ length: random.int(8, 40) }, (_, at) => {
      const old = random.pick([`word${at}`, `10.0.${at}.1`, String.fromCodePoint(0x6000 + at)]);
      const now = random.pick([`other${at}`, `10.9.${at}.1`, String.fromCodePoint(0x7000 + at)]);
      return { old, now: random.int(0, 4) === 0 ? now : old, next: random.pick(separators) };
    });
    const before = words.map(({ old, next }) => old + next).join('');
    const after = words.map(({ now, next }) => now + next).join('');
    const replaced = words.filter(({ old, now }) => old !== now).map(({ old, now }) => [old, now]);
    const all = differences(before, after);
    const changes = all.map((_, index) => markedChange(before, after, all, index));
    expect(
      changes.map(partsOf).map(({ removed, added }) => [removed, added]),
      `seed ${seed}`,
    ).toEqual(replaced);
    expect(firstChange(before, after).moreInText ?? 0).toBe(Math.max(0, replaced.length - 1));
    const shared = changes.map((change) => withSharedContext(change, random.pick(changes)));
    for (const change of [...changes, ...shared]) {
      expect(before).toContain(change.before!.replaceAll('…', ''));
      expect(after).toContain(change.after!.replaceAll('…', ''));
      expect(`${change.before}${change.after}`).not.toMatch(/\p{Surrogate}/u);
    }
  }
});

test('applying the differences of any texts gives the new one, also when the budget is used up', () => {
  for (let seed = 1; seed <= 200; seed += 1) {
    const random = new Random(seed);
    const text = () =>
      Array.from({ length: random.int(0, seed % 50 === 0 ? 5_000 : 30) }, () =>
        random.pick(['a', '-', '1.', ' ', '\n', '\r\n', '😀', '机', `${random.int(0, 99)}`]),
      ).join('');
    const start = text();
    const before = start + text();
    const after = start + text();
    const all = differences(before, after, rowDiff());
    expect(applied(before, after, all), `seed ${seed}`).toBe(after);
    for (const [fromA, toA, fromB, toB] of all)
      expect(before.slice(fromA, toA)).not.toBe(after.slice(fromB, toB));
  }
});

test('a row of a rewritten value begins at its first difference, and its work is linear', () => {
  const value = (size: number, word: string) => `${'same '.repeat(100)}${`${word} `.repeat(size)}`;
  expect(partsOf(firstChange(value(5_000, 'a'), value(5_000, 'b'))).added).toMatch(/^b b .*…$/);
  expectLinear(2_000, (size) => () => firstChange(value(size, 'a'), value(size, 'b')));
});
