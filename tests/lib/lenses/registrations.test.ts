import { expect, test } from 'vitest';
import type { System } from '@/lib/api/applications/systems';
import { registrationAt } from '@/lib/lenses/registrations';

const url = encodeURIComponent('dubbo://10.0.0.1:20880/com.shop.Stock?application=stock&token=secret');

test.each<[System, string, string | undefined]>([
  ['kafka', 'brokers/ids/3', 'Kafka broker 3'],
  ['kafka', 'controller', undefined],
  ['clickhouse', 'replicas/ch-1/is_active', 'ClickHouse replica ch-1'],
  ['clickhouse', 'temp/abandonable_lock-0000000001', undefined],
  ['hbase', 'rs/region-1.example,16020,1767225600123', 'HBase RegionServer region-1.example'],
  ['solr', 'live_nodes/10.0.0.1:8983_solr', 'Solr 10.0.0.1:8983'],
  ['druid', 'internal-discovery/BROKER/druid-1:8082', 'Druid broker druid-1:8082'],
  ['dubbo', `com.shop.Stock/providers/${url}`, 'Dubbo provider stock'],
  ['curator', 'checkout/6a0f2a2e-8f8e-4c0a-9d53-0d6a3f1f5f10', 'Curator service checkout'],
  ['curator', 'checkout/lock-0000000001', undefined],
])('%s: the owner of %s is %s, below any root', (system, below, name) => {
  for (const [root, path] of [
    ['/', `/${below}`],
    ['/prod/a', `/prod/a/${below}`],
  ] as const)
    expect(registrationAt(new Map([[root, [system]]]), path)?.name.en).toBe(name);
  expect(registrationAt(new Map([['/prod/a', [system]]]), `/prod/ab/${below}`)).toBeNull();
});
