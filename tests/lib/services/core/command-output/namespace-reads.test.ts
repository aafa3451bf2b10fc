import { expect, test } from 'vitest';
import {
  namespaceReadsFromJson,
  parseNamespaceReads,
} from '@/lib/services/core/command-output/namespace-reads';

const reports = new Map([['reports', { count: 10, bytes: 10_000_800, most: 1_000_080 }]]);

test('parses per-namespace reads from mntr and from the AdminServer’s monitor', () => {
  const lines = ['cnt_reports', 'sum_reports', 'max_reports'].map(
    (key, index) => `zk_${key}_read_per_namespace\t${[10, 10_000_800, 1_000_080][index]}`,
  );
  expect(parseNamespaceReads(`zk_version\t3.8.0\n${lines.join('\n')}\nzk_cnt_readlatency\t10\n`)).toEqual(
    reports,
  );
  const monitor = {
    cnt_reports_read_per_namespace: 10,
    sum_reports_read_per_namespace: '10000800',
    max_reports_read_per_namespace: 1_000_080,
    cnt_reports_write_per_namespace: 3,
  };
  expect(namespaceReadsFromJson(monitor)).toEqual(reports);
});

test('parses per-namespace reads from PrometheusMetricsProvider, which has no maximum', () => {
  const text =
    'zk_read_per_namespace_count{key="reports",}\t10.0\nzk_read_per_namespace_sum{key="reports",}\t1.00008E7\n';
  expect(parseNamespaceReads(text)).toEqual(
    new Map([['reports', { count: 10, bytes: 10_000_800, most: 0 }]]),
  );
});
