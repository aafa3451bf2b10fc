import 'server-only';
import type { LookupAddress } from 'node:dns';
import { isIP } from 'node:net';
import { lookup } from '@/lib/client/lookup';
import { runAfter } from '@/lib/client/run-after';

const lookupMs = 4_000;

/** Returns no addresses if the name does not resolve in time. */
export function addressesOf(host: string): Promise<readonly string[]> {
  if (isIP(host) !== 0) return Promise.resolve([host]);
  return new Promise<readonly string[]>((resolve) => {
    const cancel = runAfter(lookupMs, () => resolve([]));
    lookup(host, { all: true }, (error, answer) => {
      cancel();
      resolve(error === null ? (answer as LookupAddress[]).map(({ address }) => address) : []);
    });
  }).catch(() => []);
}
