import type { Lens } from '../lens';
import { backlogNames } from '../lists';
import { databaseReport } from './database';
import { ddlReport, queryName } from './ddl';
import { tableReport } from './table';

const hasAll = (names: readonly string[], wanted: readonly string[]): boolean =>
  wanted.every((name) => names.includes(name));

export const clickhouse: Lens = {
  system: 'clickhouse',
  name: 'ClickHouse',
  rootAt: (path, names) =>
    hasAll(names, ['metadata', 'log', 'replicas']) || names.some((name) => /^query-\d{10}$/.test(name))
      ? path
      : null,
  usualNames: ['clickhouse'],
  owns: 'all',
  numbered: queryName,
  async report(reader, root) {
    const names = await backlogNames(reader.withoutRole(), root);
    if (names === null || names.some((name) => name.startsWith(queryName))) return ddlReport(reader, root);
    return names.includes('max_log_ptr') ? databaseReport(reader, root) : tableReport(reader, root);
  },
};
