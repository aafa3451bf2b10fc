import { expect, test } from 'vitest';
import { CheckResultSummary } from '@/components/checks/result';
import { renderedText } from '../support/dom/render';

const findings = [{ path: '/app/a', text: '/app/a is missing' }];

function textOf(wrong: number, linkedZnode: string): string {
  const result = { state: 'failing', at: 0, total: 50, wrong, unread: 0, reads: 1, findings } as const;
  return renderedText(<CheckResultSummary cluster="main" result={result} linkedZnode={linkedZnode} />);
}

test('the znode of a problem gets a link if it may be among those that are only counted', () => {
  expect(textOf(30, '/app/z')).toContain('Open /app/z');
  expect(textOf(30, '/app/a')).not.toContain('Open');
  expect(textOf(1, '/app/z')).not.toContain('Open');
});
