import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { spanOf } from '@/components/metrics/timeline/lanes';
import { escapeMarkdown, markdownLink, markdownTable } from '@/components/metrics/timeline/markdown';
import { fieldText, fieldTime } from '@/lib/base/field-time';

describe('a timeline as Markdown', () => {
  test('escapes user text so that it cannot form a link, code, mention or column', () => {
    expect(escapeMarkdown('| `x` [a](http://b) @ops <img> *!*')).toBe(
      '\\| \\`x\\` \\[a\\](http\\://b) \\@ops \\<img\\> \\*\\!\\*',
    );
    expect(escapeMarkdown('17:03:22 zk1:2181 :smile:')).toBe('17:03:22 zk1:2181 \\:smile:');
    expect(escapeMarkdown('first\r\n  second\n\nthird')).toBe('first<br>second<br>third');
    expect(escapeMarkdown('/a\u202eb')).toBe('/aU+202Eb');
  });

  test('every table line has the same number of columns, for any cell content', async () => {
    const cell = fc.string({ unit: 'binary', maxLength: 20 });
    await fc.assert(
      fc.property(fc.array(fc.tuple(cell, cell), { maxLength: 5 }), (rows) => {
        const lines = markdownTable(['a', 'b'], rows).split('\n');
        expect(lines).toHaveLength(rows.length + 2);
        for (const line of lines) expect(line.replace(/\\./gs, '').split('|')).toHaveLength(4);
      }),
      { seed: 5 },
    );
  });

  test('escapes parentheses in a link’s URL', () => {
    expect(markdownLink('main', 'http://c/?a=(b)')).toBe('[main](http://c/?a=%28b%29)');
  });
});

test('the time field uses the displayed zone, including summer time and half-hour offsets', () => {
  for (const zone of ['utc', 'Europe/Berlin', 'Asia/Kolkata', 'America/New_York'])
    for (const at of [Date.UTC(2026, 0, 5, 23, 59, 58), Date.UTC(2026, 6, 5, 0, 30, 1)])
      expect(fieldTime(fieldText(at, zone), zone), zone).toBe(at);
  expect(fieldText(Date.UTC(2026, 0, 5, 23, 30), 'Europe/Berlin')).toBe('2026-01-06T00:30:00');
  expect(fieldTime('', 'utc')).toBeNull();
});

test('an ongoing entry extends to the end of the axis, and an earlier start is clipped', () => {
  const entry = { kind: 'console', fault: null } as const;
  expect(spanOf({ ...entry, at: 150, until: 160, lasts: false }, 100, 200)).toEqual({ left: 50, width: 10 });
  expect(spanOf({ ...entry, at: 50, until: null, lasts: true }, 100, 200)).toEqual({ left: 0, width: 100 });
  expect(spanOf({ ...entry, at: 120, until: null, lasts: false }, 100, 200)).toEqual({ left: 20, width: 0 });
});
