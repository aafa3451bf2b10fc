import { bookkeeper } from './bookkeeper';
import { clickhouse } from './clickhouse';
import { curator, springcloud } from './curator';
import { druid } from './druid';
import { dubbo } from './dubbo';
import { flink } from './flink';
import { hadoop } from './hadoop';
import { hbase } from './hbase';
import { kafka } from './kafka';
import type { Lens } from './lens';
import { nifi } from './nifi';
import { patroni } from './patroni';
import { pulsar } from './pulsar';
import { solr } from './solr';

// A new lens also needs its name in lib/api/applications/systems.ts, components/lenses/system-names.ts and docs/operate/lenses.md,
// a rule that names its clients in registrations.ts, and a row in secret-places.ts if the system keeps credentials. For
// the tests, add a healthy and a broken tree to tests/support/lens-trees/examples.ts (test them with `onlySeen`), each
// reference between its znodes to tests/support/lens-trees/generated, and a large tree to
// tests/lenses/long/large-trees.ts.

/** The pages list the systems in this order. */
export const lenses: readonly Lens[] = [
  clickhouse,
  kafka,
  curator,
  dubbo,
  springcloud,
  solr,
  hbase,
  hadoop,
  patroni,
  pulsar,
  bookkeeper,
  nifi,
  druid,
  flink,
];
