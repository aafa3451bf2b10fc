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
