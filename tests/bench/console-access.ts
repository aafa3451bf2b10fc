import * as childrenRoute from '@/app/api/clusters/[cluster]/children/route';
import * as nodeRoute from '@/app/api/clusters/[cluster]/node/route';
import type { AccessSettings } from '@/lib/config/access-settings';
import { consoleHost } from '@/lib/config/host';
import { openAccess } from '@/lib/config/resolve-access';
import { accounts } from '@/lib/services/core/access/accounts';
import type { RouteHandler } from '@/lib/services/http';
import { cluster, startServices } from '../support/console-host';
import { startMember } from '../support/member';
import { asUser, loginWith } from '../support/people';
import { Writer } from '../support/writer';
import type { Line } from './console-line';
import { percentile } from './median';

/**
 * Measures the cost of permission checks. The same requests alternate between a setup without login and a setup with
 * many roles, where a proxy sends many groups. The console's services run in this process, to avoid noise from a
 * browser or HTTP.
 */

const rolesCount = 100;
const groupsCount = 300;
const rounds = 4_000;
const warmRounds = 1_000;
const children = 1_000;
const moreMaxMs = 0.3;

const guarded = loginWith([
  ...Array.from({ length: rolesCount }, (_, index) => ({
    name: `team ${index}`,
    who: [`group:team-${index}`],
    can: ['read', 'edit'],
    on: { paths: [`/teams/${index}/**`] },
  })),
  { name: 'whole', who: ['user:whole'], can: ['all'] },
  { name: 'part', who: ['user:part'], on: { paths: ['/many/n1', '/many/n2/**'] }, can: ['read'] },
]);
const groups = Array.from({ length: groupsCount }, (_, index) => `company-group-${index}`);

interface ApiCaller {
  readonly access: AccessSettings;
  readonly headers: Readonly<Record<string, string>>;
}

/** Returns each caller's 10th percentile latency, because other programs slow down the rest. The callers take turns. */
async function inTurns(
  handler: RouteHandler,
  path: string,
  callers: readonly ApiCaller[],
): Promise<number[]> {
  const settings = consoleHost().settings as { access: AccessSettings };
  const took: number[][] = callers.map(() => []);
  for (let round = 0; round < warmRounds + rounds; round += 1)
    for (const [index, { access, headers }] of callers.entries()) {
      settings.access = access;
      const request = new Request(`http://127.0.0.1:3000/api?path=${path}`, {
        headers: { host: '127.0.0.1:3000', ...headers },
      });
      const startedAt = performance.now();
      const answer = await handler(request, { params: Promise.resolve({ cluster: 'main' }) });
      const ms = performance.now() - startedAt;
      const text = await answer.text();
      if (!answer.ok) throw new Error(`${path}: ${answer.status} ${text}`);
      if (round >= warmRounds) took[index]!.push(ms);
    }
  return took.map((all) => percentile(all, 0.1));
}

export async function benchAccess(): Promise<Line[]> {
  const member = await startMember('zoodeck');
  const writer = new Writer(member.port);
  await writer.create('/many', 'x');
  for (let index = 0; index < children; index += 1) await writer.create(`/many/n${index}`, 'x');
  const host = startServices([cluster('main', [member.port])], undefined, guarded);
  try {
    const token = accounts().tokens.add({ name: 't', owner: 'whole', groups, limits: null, ends: null });
    const callers: ApiCaller[] = [
      { access: openAccess, headers: {} },
      { access: guarded, headers: asUser('whole', ...groups) },
      { access: guarded, headers: { authorization: `Bearer ${token}` } },
      { access: guarded, headers: asUser('part', ...groups) },
    ];
    const lines: Line[] = [];
    for (const [what, handler, path] of [
      ['a value', nodeRoute.GET, '/many/n1'],
      [`${children.toLocaleString('en')} children`, childrenRoute.GET, '/many'],
    ] as const) {
      const all = await inTurns(handler, path, callers);
      const [without, ...others] = all as [number, ...number[]];
      lines.push({
        what: `reading ${what}: without login → by a proxy with ${groupsCount} groups → by a token → seen in part`,
        value: `${all.map((ms) => ms.toFixed(2)).join(' → ')} ms`,
        limit: `${moreMaxMs} ms more`,
        good: Math.max(...others) - without <= moreMaxMs,
      });
    }
    return lines;
  } finally {
    await host.stop();
    await member.stop();
  }
}
