import { zkCliRows } from './zk-cli-rows';
import { zkDataRows } from './zk-data-rows';
import { zkRollingRows, zkServerRows } from './zk-server-rows';
import { zoodeckRows } from './zoodeck-rows';

export const rows = [...zkCliRows, ...zkDataRows, ...zkServerRows, ...zkRollingRows, ...zoodeckRows];
