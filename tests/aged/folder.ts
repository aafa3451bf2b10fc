import { writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Db } from '@/lib/store/sqlite/driver';
import { openDatabase } from '@/lib/store/sqlite/open';
import { freePorts } from '../support/ports';
import { fillAccounts, type AgedTokens } from './fill-accounts';
import { fillChanges } from './fill-changes';
import { fillClusters } from './fill-clusters';
import { fillHistory } from './fill-history';
import { fillMetrics } from './fill-metrics';
import type { Age } from './rows';
import { schemas } from './tables';

/** Writes the data folder of a console that has run for a year, with every table at its retention limit. */

export type AgedFolder = Age & { readonly tokens: AgedTokens };

/** It describes the folder, and has the tokens for its API. */
export const descriptionFile = (dataDir: string): string => path.join(dataDir, 'aged.json');

export function agedConfig({ clusters }: Age): string {
  const roles = [
    { name: 'all', who: ['token:admin'], can: ['all'] },
    { name: 'narrow', who: ['token:narrow'], can: ['read', 'clients', 'audit'], on: { paths: ['/rare/**'] } },
  ];
  const entries = clusters.map((members, index) => ({
    id: `c${index}`,
    connect: members.join(','),
    adminServer: false,
    metricsProvider: false,
  }));
  return JSON.stringify({ login: { users: true }, roles, clusters: entries }, null, 1);
}

async function filled<Result>(
  file: string,
  migrations: readonly string[],
  fill: (db: Db) => Result | Promise<Result>,
): Promise<Result> {
  const db = openDatabase(file, migrations);
  db.exec('PRAGMA journal_mode = MEMORY; PRAGMA synchronous = OFF; PRAGMA cache_size = -200000; BEGIN');
  const result = await fill(db);
  db.exec('COMMIT; PRAGMA journal_mode = WAL; PRAGMA shrink_memory');
  db.close();
  return result;
}

export async function writeAgedFolder(dataDir: string, age: Age): Promise<AgedFolder> {
  const place = (...names: string[]): string => path.join(dataDir, 'console', ...names);
  await filled(place('metrics.db'), schemas.metrics, (db) => fillMetrics(db, age));
  await filled(place('changes.db'), schemas.journal, (db) => {
    fillChanges(db, age);
    fillClusters(db, age);
  });
  const tokens = await filled(place('access.db'), schemas.accounts, (db) => fillAccounts(db, age));
  fillHistory(place('recorder', 'c0', 'changes'), age);
  writeFileSync(descriptionFile(dataDir), JSON.stringify({ ...age, tokens }));
  return { ...age, tokens };
}

/** Returns the members of this many clusters. */
export async function unusedAddresses(clusters: number): Promise<string[][]> {
  const addresses = (await freePorts(clusters * 3)).map((port) => `127.0.0.1:${port}`);
  return Array.from({ length: clusters }, (_, index) => addresses.slice(index * 3, index * 3 + 3));
}
