import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { dayMs, hourMs } from '@/lib/base/duration';
import { firstIdAt } from '@/lib/data/history/change-ids';
import { formatSessionId } from '@/lib/protocol/session-id';
import { root } from '../support/member';
import { busyAddress, firstSession, type Age } from './rows';

/** Every GET route, with the filters that make it read the most from an aged folder. */

/** These have no answer without a browser, or never end. */
const omitted = /\/(events|stream)$|^login\//;

function getRoutes(): string[] {
  const api = path.join(root, 'app/api');
  return readdirSync(api, { recursive: true, encoding: 'utf8' })
    .filter(
      (file) =>
        file.endsWith('route.ts') && /export const GET\b/.test(readFileSync(path.join(api, file), 'utf8')),
    )
    .map((file) => path.dirname(file))
    .filter((route) => !omitted.test(route));
}

function changesQueries({ now }: Age): string[] {
  const filters = [
    'limit=200',
    'path=/hot',
    'path=/rare',
    'path=/rare&below=1',
    'path=/app/service-5&below=1',
    'path=/huge&below=1',
    'job=huge',
    'job=huge&path=/app&below=1',
    'job=huge&path=/hot',
    'job=detailed&limit=200',
    `before=${firstIdAt(now - 360 * dayMs)}`,
    `before=${firstIdAt(now - 29 * dayMs)}&limit=200`,
  ];
  const merged = [
    `client=${busyAddress}`,
    'client=10.1.0.1',
    `session=${formatSessionId(firstSession)}`,
    'zxid=0x100000001',
    'kinds=acl',
    'ephemerals=0&hide=/app',
    `from=${now - 29 * dayMs}&to=${now - 29 * dayMs + hourMs}`,
  ];
  return [...filters, ...[...filters, ...merged].map((one) => `by=all&${one}`), 'by=others', 'by=console'];
}

function queriesByRoute(age: Age): Readonly<Record<string, readonly string[]>> {
  const ranges = ['1h', '24h', '7d', '30d'].map((range) => `range=${range}`);
  const past = `at=${age.now - 29 * dayMs}`;
  return {
    audit: [
      '',
      'text=nowhere',
      'who=nobody',
      'path=/rare',
      'cluster=c1&limit=all&format=csv',
      'limit=all',
      `to=${new Date(age.now - 399 * dayMs).toISOString()}`,
    ],
    changes: changesQueries(age),
    children: ['path=/', `path=/&${past}`],
    client: [`address=${busyAddress}`, 'address=10.9.9.9', `session=${formatSessionId(firstSession)}`],
    jobs: ['', 'path=/planned/child-0000001'],
    'jobs/[id]/items': ['', 'op=create', 'op=delete&limit=200', 'op=counter'],
    load: ranges,
    'metric-changes': ranges,
    metrics: [...ranges, 'range=30d&fit=true', 'range=7d&key=zk_packets_received&keys=true'],
    node: ['path=/zookeeper', `path=/hot&at=${age.now - dayMs}`, `path=/rare&${past}`],
    timeline: ranges,
    'usage/writes': ['range=hour', 'range=day'],
  };
}

/** Returns addresses below `/api`. A route that is not listed above is asked with the root as its path. */
export function agedRequests(age: Age): string[] {
  const queries = queriesByRoute(age);
  const change = firstIdAt(Math.floor((age.now - 365 * dayMs) / 10_000) * 10_000) + 1;
  return getRoutes().flatMap((route) => {
    const name = route.replace('clusters/[cluster]/', '');
    const ids = name.startsWith('jobs/')
      ? ['huge', 'planned']
      : [name.startsWith('changes/') ? change : 'none'];
    return ids.flatMap((id) => {
      const address = route
        .replace('[cluster]', 'c0')
        .replace('[id]', String(id))
        .replace(/\[\w+\]/, String(3 * 2 ** 40));
      return (queries[route === 'metrics' ? '' : name] ?? ['path=/']).map((query) => `/${address}?${query}`);
    });
  });
}
