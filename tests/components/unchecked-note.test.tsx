import { expect, test } from 'vitest';
import { ProblemRow } from '@/components/ui/problem-row';
import { renderedText } from '../support/dom/render';

test('an unchecked problem says since when and why, in both languages', () => {
  const unchecked = { since: Date.now(), why: { en: 'a mask hides /kafka', zh: '/kafka 已脱敏' } };
  const row = (
    <ProblemRow tone="warn" title="No leader" unchecked={unchecked} isOpen={false} onToggle={() => undefined}>
      {null}
    </ProblemRow>
  );
  expect(renderedText(row)).toMatch(/Unchecked since .*\d\d:\d\d.*, because a mask hides \/kafka/);
  expect(renderedText(row, 'zh-CN')).toMatch(/起无法确认是否恢复：\/kafka 已脱敏/);
});
