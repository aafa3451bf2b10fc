import { expect, test } from 'vitest';
import { registeredName } from '@/lib/api/applications/registered-name';

const dubbo = (folder: string, url: string): string =>
  `/dubbo/com.acme.Orders/${folder}/${encodeURIComponent(url)}`;

test.each([
  [dubbo('providers', 'dubbo://10.20.3.14:20880/com.acme.Orders?version=1.0'), '10.20.3.14:20880', '1.0'],
  [dubbo('consumers', 'consumer://10.20.3.9/com.acme.Orders?application=shop'), '10.20.3.9', 'shop'],
  ['/services/orders/10.20.3.14:20880', '10.20.3.14:20880', ''],
  ['/services/orders/0f8fad5b-d9cb-469f-a165-70867728950e', '0f8fad5b-d9cb-469f-a165-70867728950e', ''],
  ['/kafka/brokers/ids/2', 'broker 2', ''],
  ['/hbase/rs/rs1.example,16020,1798032664000', 'rs1.example:16020', ''],
  ['/solr/live_nodes/solr1:8983_solr', 'solr1:8983', ''],
  ['/service/pg/members/pg-1', 'pg-1', ''],
])('names the instance of %s', (path, name, variant) => {
  expect(registeredName(path, true)).toEqual({ name, variant });
});

test.each([
  ['/', true],
  ['/kafka/controller', true],
  ['/locks/_c_0f8fad5b-d9cb-469f-a165-70867728950e-lock-0000000001', true],
  ['/election/members/n_0000000001', true],
  [dubbo('configurators', 'override://0.0.0.0/com.acme.Orders?timeout=5'), true],
  ['/config/db.example:5432', false],
])('%s is not a registration', (path, isEphemeral) => {
  expect(registeredName(path, isEphemeral)).toBeNull();
});
