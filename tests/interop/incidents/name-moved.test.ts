import dns from 'node:dns';
import type { LookupFunction } from 'node:net';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { openAcl } from '@/lib/protocol/data';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { cluster, startServices, type ServicesHost } from '../../support/console-host';
import { MixedEnsemble } from '../../support/ensemble-members';
import { linesOf, untilFirst } from '../../support/first-lines';
import { until } from '../../support/wait';

/** A member's host name starts to resolve to an address where nothing listens, while all members keep running. */

const leadsTo = new Map<string, string>();
const systemLookup = dns.lookup as LookupFunction;

let ensemble: MixedEnsemble;
let host: ServicesHost;
beforeAll(async () => {
  // A fake resolver for the members' names.
  vi.spyOn(dns, 'lookup').mockImplementation(((hostname, options, callback) => {
    const address = leadsTo.get(hostname);
    if (address === undefined) systemLookup(hostname, options, callback);
    else setImmediate(() => callback(null, [{ address, family: 4 }]));
  }) as LookupFunction as typeof dns.lookup);
  ensemble = await MixedEnsemble.start({ kinds: ['apache', 'apache', 'apache'] });
  const members = ensemble.members.map(({ port }, index) => ({ host: `zk${index + 1}.shop`, port }));
  for (const member of members) leadsTo.set(member.host, '127.0.0.1');
  host = startServices([{ ...cluster('shop', []), members }]);
});
afterAll(async () => {
  await host?.stop();
  await ensemble?.stop();
  vi.restoreAllMocks();
});

test.each([
  ['members', 'The other members report that it is in sync. Clients may be unable to reach it, too.'],
  ['session', 'The console’s existing session still works, but new connections fail.'],
])(
  'reports both addresses, blames DNS, and says that the member works (known from the %s)',
  async (known, proof) => {
    expect(await linesOf('shop')).toEqual([]);
    const client = clusterSession({ ...cluster('shop', []) }).use();
    await client.exists('/');
    // The session picks its member at random. For that member, the session is the better evidence that it works.
    const moved = [await ensemble.leader(), ...ensemble.members].find(
      ({ port }) => client.status.member!.endsWith(`:${port}`) === (known === 'session'),
    )!;
    const name = `zk${ensemble.members.indexOf(moved) + 1}.shop`;
    const movedAt = Date.now();
    leadsTo.set(name, '127.0.0.99');
    const { problem, english, chinese } = await until('it is known to work', async () => {
      const line = await untilFirst('shop', 'outOfReach');
      return line.problem.words?.['known'] === known ? line : undefined;
    });
    expect(english).toContain(
      `${name}:${moved.port} does not answer the console, although it is ${known === 'session' ? 'working' : 'part of the quorum'}: ${name} now resolves to 127.0.0.99 instead of ` +
        `127.0.0.1, and nothing answers there. ${proof} Check the member’s address, and the network path from the console to its client port. Its host name does not resolve to a working address. Check DNS.`,
    );
    expect(chinese).toContain(`${name} 的解析结果从 127.0.0.1 变成了 127.0.0.99`);
    expect(problem.since).toBeGreaterThanOrEqual(movedAt);
    await client.create(`/${known}`, null, openAcl, 'ephemeral');
    leadsTo.set(name, '127.0.0.1');
    await until('all is well', async () => ((await linesOf('shop')).length === 0 ? true : undefined));
  },
);
