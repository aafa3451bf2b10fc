import { readdirSync } from 'node:fs';
import path from 'node:path';
import type { RouteHandler } from '@/lib/services/http';

/** All routes, discovered on disk, with a valid body for each. */

const methods = ['GET', 'POST', 'PUT', 'PATCH', 'DELETE'] as const;
const node = { path: '/a' };
const backup = {
  name: 'nightly',
  paths: ['/a'],
  when: 'daily at 02:30',
  timeZone: 'UTC',
  folder: 'backups',
  keep: 3,
};
const mainTree = { kind: 'tree', cluster: 'main', path: '/a' };
const check = { name: 'a', path: '/a', expect: { exists: true } };
const saved = { name: 'staging', left: mainTree, right: mainTree };
/** Its secret is missing, so it is never saved or dialled. */
const formCluster = { connect: '127.0.0.1:1', auth: [{ scheme: 'digest' }] };
/** A valid body for each route; null for a route without a body. */
export const bodies: Readonly<Record<string, unknown>> = {
  'POST clusters/[cluster]/node': { ...node, data: null, mode: 'persistent', acl: null },
  'POST clusters/[cluster]/stats': { ...node, names: [] },
  'POST clusters/[cluster]/values': { paths: ['/a'] },
  'POST clusters/[cluster]/sample': null,
  'DELETE clusters/[cluster]/sample': null,
  'POST clusters/[cluster]/living': null,
  'DELETE clusters/[cluster]/living': null,
  'POST clusters/[cluster]/guide': { scene: 'leader' },
  'PUT clusters/[cluster]/guide': null,
  'DELETE clusters/[cluster]/guide': null,
  'POST clusters/[cluster]/digest': { user: 'u', password: 'p' },
  'PUT clusters/[cluster]/events/[stream]': { watches: [] },
  'PUT clusters/[cluster]/recorder': { on: false },
  'PUT clusters/[cluster]/recovery-retention': { hours: 48, bytes: 2 ** 30 },
  'POST clusters/[cluster]/recovery-builds': { at: '0x100000007' },
  'DELETE clusters/[cluster]/recovery-builds/[id]': null,
  'POST clusters/[cluster]/readers': null,
  'POST clusters/[cluster]/advice': { writes: [{ op: 'set', path: '/a' }] },
  'POST clusters/[cluster]/acl/lockout': {
    path: '/a',
    acl: [{ scheme: 'world', id: 'anyone', permissions: ['READ'] }],
  },
  'PUT clusters/[cluster]/acl': {
    ...node,
    acl: [{ scheme: 'world', id: 'anyone', permissions: ['READ'] }],
    aversion: 0,
  },
  'POST clusters/[cluster]/reconfig': { joining: [], leaving: ['1'], version: '0' },
  'PUT clusters/[cluster]/quota': {
    ...node,
    limits: { count: 1, bytes: null, countHard: null, bytesHard: null },
    version: null,
  },
  'PUT clusters/[cluster]/data': { ...node, data: null, version: 0 },
  'POST clusters/[cluster]/jobs': { kind: 'deleteTree', paths: ['/a'] },
  'POST clusters/[cluster]/jobs/[id]': {},
  'DELETE clusters/[cluster]/jobs/[id]': null,
  'POST clusters/[cluster]/jobs/[id]/effects': null,
  'POST clusters/[cluster]/jobs/[id]/approval': { decision: 'refuse' },
  'POST clusters/[cluster]/exports': { paths: ['/a'] },
  'DELETE clusters/[cluster]/exports/[id]': null,
  'POST clusters/[cluster]/uploads': null,
  'PUT clusters/[cluster]/uploads/[id]': null,
  'DELETE clusters/[cluster]/uploads/[id]': null,
  'POST clusters/[cluster]/lock-scans': node,
  'DELETE clusters/[cluster]/lock-scans/[id]': null,
  'POST clusters/[cluster]/ensemble': null,
  'POST clusters/[cluster]/kerberos': null,
  'POST clusters/[cluster]/logs': { member: '127.0.0.1:1', text: '' },
  'POST clusters/[cluster]/backups': backup,
  'PUT clusters/[cluster]/backups/[id]': backup,
  'POST clusters/[cluster]/backups/[id]': {},
  'DELETE clusters/[cluster]/backups/[id]': null,
  'POST clusters/[cluster]/backups/[id]/retention': null,
  'DELETE clusters/[cluster]/backups/[id]/run': null,
  'POST clusters/[cluster]/backups/[id]/files/[name]': {},
  'DELETE clusters/[cluster]/backups/[id]/files/[name]': null,
  'POST clusters/[cluster]/protobuf': { files: [{ name: 'a.proto', data: 'bWVzc2FnZSBBIHt9' }] },
  'PUT clusters/[cluster]/protobuf': { ...node, message: 'A' },
  'DELETE clusters/[cluster]/protobuf': null,
  'PUT clusters/[cluster]/encodings': { ...node, encoding: 'gbk' },
  'POST login': { name: 'ann', password: 'p' },
  'POST logout': null,
  'POST mcp': { jsonrpc: '2.0', id: 1, method: 'tools/list' },
  'POST settings/archive': null,
  'POST settings/archive/takeover': null,
  'POST settings/reload': null,
  'POST settings/storage/deletions': { key: 'unknown', confirm: 'unknown' },
  'PUT me/password': { currentPassword: 'old password', password: 'new password' },
  'POST settings/users': { name: 'unknown', password: 'new password' },
  'PUT settings/users/[name]': { groups: ['sre'] },
  'DELETE settings/users/[name]': null,
  'DELETE settings/watches/[id]': null,
  'POST settings/clusters': formCluster,
  'PUT settings/clusters/[id]': formCluster,
  'DELETE settings/clusters/[id]': null,
  'PUT settings/clusters/[id]/identity': { ensemble: 'unknown', answer: 'same' },
  'POST settings/bundled/start': null,
  'POST settings/bundled/stop': null,
  'PUT settings/snapshot': null,
  'DELETE settings/snapshot': null,
  'POST settings/connection-test': formCluster,
  'POST tokens': { name: 'deploy' },
  'DELETE tokens/[id]': null,
  'POST zstd': { data: 'KLUv/SAAAQAA' },
  'POST clusters/[cluster]/alert-targets/[id]/test': null,
  'POST clusters/[cluster]/silences': { kind: 'slowDisk', member: null, until: 0 },
  'PUT clusters/[cluster]/acknowledged-loss': { lossAt: 1 },
  'DELETE clusters/[cluster]/acknowledged-loss': null,
  'POST clusters/[cluster]/restarts': {},
  'POST clusters/[cluster]/restarts/[id]': {},
  'DELETE clusters/[cluster]/restarts/[id]': null,
  'POST clusters/[cluster]/restarts/[id]/close': null,
  'POST clusters/[cluster]/checks': check,
  'POST clusters/[cluster]/checks/preview': check,
  'PUT clusters/[cluster]/checks/[id]': check,
  'DELETE clusters/[cluster]/checks/[id]': null,
  'POST clusters/[cluster]/notes': { at: 1, text: 'x' },
  'PUT clusters/[cluster]/notes/[id]': { at: 1, text: 'x' },
  'DELETE clusters/[cluster]/notes/[id]': null,
  'POST clusters/[cluster]/notes/[id]': null,
  'POST clusters/[cluster]/client-names': { clients: [{ session: '0x1' }, { address: '127.0.0.1' }] },
  'PUT clusters/[cluster]/client-labels': { range: '127.0.0.0/8', label: 'loopback' },
  'POST clusters/[cluster]/sessions': null,
  'POST clusters/[cluster]/watches': null,
  'POST clusters/[cluster]/sizes': node,
  'DELETE clusters/[cluster]/sizes/[id]': null,
  'POST clusters/[cluster]/acl-scans': node,
  'DELETE clusters/[cluster]/acl-scans/[id]': null,
  'POST clusters/[cluster]/searches': { ...node, text: 'x', places: ['name'] },
  'DELETE clusters/[cluster]/searches/[id]': null,
  'POST clusters/[cluster]/comparisons': {
    left: mainTree,
    right: mainTree,
  },
  'PUT clusters/[cluster]/saved-watches': { watches: [] },
  'DELETE clusters/[cluster]/saved-watches': null,
  'PUT clusters/[cluster]/saved-watches/seen': { upTo: 0 },
  'POST clusters/[cluster]/saved-comparisons': saved,
  'PUT clusters/[cluster]/saved-comparisons/[id]': saved,
  'POST clusters/[cluster]/saved-comparisons/[id]': {},
  'DELETE clusters/[cluster]/saved-comparisons/[id]': null,
  'PUT clusters/[cluster]/comparisons/[id]': {},
  'DELETE clusters/[cluster]/comparisons/[id]': null,
  'POST clusters/[cluster]/changes/[id]/undo': null,
  'POST clusters/[cluster]/commands': { member: '127.0.0.1:1', word: 'srst' },
};
export const api = path.resolve(import.meta.dirname, '../../app/api');
export const routeFiles = readdirSync(api, { recursive: true, encoding: 'utf8' }).filter((name) =>
  name.endsWith('route.ts'),
);
export const routes = (
  await Promise.all(
    routeFiles.map(async (file) => {
      const module = (await import(path.join(api, file))) as Record<string, RouteHandler>;
      const name = path.dirname(file);
      return methods.flatMap((method) => {
        const handler = module[method];
        return handler === undefined ? [] : [{ id: `${method} ${name}`, method, handler }];
      });
    }),
  )
).flat();
export type Route = (typeof routes)[number];

export interface Asked {
  readonly headers?: Readonly<Record<string, string>>;
  readonly params?: Readonly<Record<string, string>>;
  readonly query?: string;
  /** Null for none. */
  readonly body?: unknown;
}

export interface Answered {
  readonly status: number;
  readonly code: string | null;
  /** The whole body, or nothing for an endless stream. */
  readonly text: string;
  readonly bytes: Buffer;
}

/** Calls a route as Next would. */
export async function askRoute({ method, handler }: Route, asked: Asked): Promise<Answered> {
  const { headers, params = {}, query = '', body = null } = asked;
  const request = new Request(`http://127.0.0.1:3000/api/x?${query}`, {
    method,
    headers: { host: '127.0.0.1:3000', 'content-type': 'application/json', ...headers },
    body: body === null ? undefined : body instanceof Blob ? body : JSON.stringify(body),
  });
  const response = await handler(request, { params: Promise.resolve(params) });
  const type = response.headers.get('content-type') ?? '';
  if (type.startsWith('text/event-stream')) await response.body?.cancel();
  const bytes = type.startsWith('text/event-stream')
    ? Buffer.alloc(0)
    : Buffer.from(await response.arrayBuffer());
  const text = new TextDecoder().decode(bytes);
  const { error } = (type.startsWith('application/json') ? JSON.parse(text) : {}) as {
    error?: { code: string };
  };
  return { status: response.status, code: error?.code ?? null, text, bytes };
}
