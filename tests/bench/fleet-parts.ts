import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import path from 'node:path';
import { startChild, type Child } from '../support/child';
import { root } from '../support/member';
import type { StandIns } from './stand-ins';

/** What the measurements of a console with many clusters have in common. */

/** `settings` apply to each cluster. */
export function configOf({ ensembles }: StandIns, alertsTo: string, settings: object = {}): string {
  const clusters = ensembles.map((ports, index) => ({
    id: `c${index}`,
    connect: ports.map((port) => `127.0.0.1:${port}`).join(','),
    adminServer: false,
    metricsProvider: false,
    ...settings,
  }));
  return JSON.stringify({ alerts: [{ type: 'webhook', url: alertsTo }], clusters }, null, 1);
}

export async function startAlertSink(): Promise<{ readonly url: string; stop(): void }> {
  const sink = createServer((request, response) => request.resume().on('end', () => response.end()));
  await new Promise<void>((resolve) => sink.listen(0, '127.0.0.1', resolve));
  return { url: `http://127.0.0.1:${(sink.address() as AddressInfo).port}/`, stop: () => void sink.close() };
}

/** Its CPU time is the baseline for the machine's speed. */
export function startOnlyAsking({ ensembles }: StandIns): Child {
  const script = path.join(root, 'tests/bench/only-asks.ts');
  return startChild(process.execPath, [script, ...ensembles.flat().map(String)]);
}
