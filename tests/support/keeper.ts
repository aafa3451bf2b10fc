import { existsSync } from 'node:fs';
import path from 'node:path';
import { startChild } from './child';
import { fieldCases } from './field-cases.mjs';
import { freePort } from './ports';
import { until } from './wait';

/** A mock of ClickHouse Keeper, based on its source code. It is stored next to the checkout. */
const program = path.join(fieldCases, 'members', 'clickhouse-keeper.mjs');

export const hasKeeper = existsSync(program);

export interface Keeper {
  readonly port: number;
  /** Its log: sessions, and the connections that it closed. */
  readonly log: () => string;
  stop(): Promise<void>;
}

/** `old` is a release up to 25.11, `new` one from 25.12 on. */
export async function startKeeper(
  release: 'old' | 'new',
  quorum: 'leader' | 'noleader' = 'leader',
): Promise<Keeper> {
  const port = await freePort();
  const child = startChild(process.execPath, [program, String(port), release, quorum]);
  await until('it says that it listens', () => child.output() !== '' || undefined);
  return { port, log: child.output, stop: async () => void (await child.stop()) };
}
