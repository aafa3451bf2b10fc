import 'server-only';
import type { Db } from '@/lib/store/sqlite/driver';
import { openOrWait } from '@/lib/store/sqlite/open-or-wait';
import type { Schema } from '@/lib/store/sqlite/read-only';
import { watchDatabase } from '../disk/disk-state';
import { reassignClusterRows, keepClusterRowsAssigned } from './ensembles';

/** Opens a database with rows of clusters. On a full disk it has its stored rows, and only reads until there is room. */
export function openConsoleDatabase(file: string, schema: Schema): Db {
  const setUp = (connection: Db): void => {
    schema.setUp?.(connection);
    reassignClusterRows(connection);
  };
  const db = openOrWait(file, { ...schema, setUp, canShrink: true });
  keepClusterRowsAssigned(db);
  watchDatabase(db);
  return db;
}
