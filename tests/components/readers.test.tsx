import { expect, test } from 'vitest';
import { ReadersReport } from '@/components/changes/readers';
import type { Coverage, ReadingSource } from '@/lib/api/reading';
import { renderedText } from '../support/dom/render';

const counts = { again: 0, notified: 0, since: 0, gone: 0, unknown: 2 };

const source = { asked: 'wchp', tookMs: 1, bytes: 0, truncated: false, enableWith: null };
const answered = { ...source, member: 'zk1:2181', fault: null };
const refused = { ...source, member: 'zk2:2181', fault: 'zk2:2181 refused wchp' };

function reportOf(
  sources: ReadingSource[] | null,
  beforeSources: ReadingSource[] = [answered],
  locale: 'en' | 'zh-CN' = 'en',
): string {
  const coverage: Coverage = sources?.some(({ fault }) => fault !== null) ? 'failed' : 'complete';
  const after = sources && { at: 2_000, sources, coverage };
  return renderedText(
    <ReadersReport
      cluster="a"
      data={{ path: '/a', before: 1_000, beforeSources, after, counts, readers: [] }}
    />,
    locale,
  );
}

test('shows no count until the watches are loaded after the change', () => {
  expect(reportOf(null)).toContain('The watches have not been loaded since this change');
  expect(reportOf(null)).not.toContain('0 of 0');
  expect(reportOf(null, [], 'zh-CN')).toContain('变更后还未读取过监听列表');
});

test('the count is marked as incomplete if a member did not list its watches, before or after the change', () => {
  const both = [answered, refused];
  for (const report of [reportOf(both), reportOf([answered], both), reportOf(both, both)]) {
    expect(report).toContain('One member did not report everything');
    expect(report.match(/zk2:2181 refused wchp/g)).toHaveLength(1);
    expect(report).toContain('0 of 0 notified sessions');
    expect(report).toContain('The state of 2 other sessions is unknown.');
  }
  expect(reportOf([answered])).not.toContain('did not report');
  const truncated = [{ ...answered, truncated: true }];
  expect(reportOf(truncated, truncated).match(/more than 8 MiB/g)).toHaveLength(1);
});

test('if no member listed its watches, only the reason is shown', () => {
  expect(reportOf([refused])).toContain('zk2:2181 refused wchp');
  expect(reportOf([refused])).not.toContain('0 of 0');
});
