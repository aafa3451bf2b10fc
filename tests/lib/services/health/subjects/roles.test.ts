import { expect, test } from 'vitest';
import { permissionsOfRoles } from '@/lib/access/roles';
import { consoleViewer, type Viewer } from '@/lib/access/viewer';
import { visibilityOf } from '@/lib/access/visibility';
import type { Problem } from '@/lib/api/problems';
import { readReport } from '@/lib/lenses/read-report';
import { Reading } from '@/lib/lenses/reading';
import { problemWithin } from '@/lib/services/health/diagnosis/shown-problems';
import { systemFindingsWithin } from '@/lib/services/health/diagnosis/facts/system-facts';
import { sentences } from '../../../../support/lens-tree';
import { kafkaOf, topicOf } from '../../../../support/lens-trees/kafka';
import { loginWith } from '../../../../support/people';
import { consumerOf, interfaceOf, merged, registryOf } from './registry';
import { problemsFrom, Rounds, textsOf } from './rounds';

function viewerOf(...paths: string[]): Viewer {
  const reach = permissionsOfRoles(
    loginWith([{ name: 'team', who: ['*'], on: { paths }, can: ['read'] }]).roles,
  );
  return { reach, permissionsIn: () => reach, readsAll: false };
}

const api = interfaceOf('order-service');
const shop = (isStopped: boolean) =>
  registryOf(
    { name: 'order-service', interfaces: 33, consumers: 7, isStopped },
    { name: 'pay-service', isStopped },
  );

async function outage({ wasSeen = true } = {}): Promise<Rounds> {
  const rounds = new Rounds();
  if (wasSeen) await rounds.read(shop(false));
  await rounds.settle(shop(true));
  return rounds;
}

const within = (problems: readonly Problem[], viewer: Viewer): Problem[] =>
  problems.flatMap((one) => problemWithin(one, viewer) ?? []);

/** A current problem is diagnosed from the role's findings, and a past one was stored from all. Both must agree. */
function seenBy({ findings }: Rounds, viewer: Viewer): Problem[] {
  const current = within(problemsFrom(systemFindingsWithin(findings, viewer)), viewer);
  expect(textsOf(within(problemsFrom(findings), viewer))).toEqual(textsOf(current));
  return current;
}

test('a team sees the whole problem of its application, and nothing of others', async () => {
  const seen = seenBy(await outage(), viewerOf('/dubbo/mall.order*/**'));
  expect(textsOf(seen)).toEqual({
    'dubbo order-service': 'order-service has no provider. 7 consumers need its 33 interfaces',
  });
  expect(seen).toMatchObject([{ isDown: true, affected: 7, application: 'order-service', value: 1 }]);
  expect(JSON.stringify(seen)).not.toMatch(/pay|\/services|mapping/);
});

test.for([`/dubbo/${api}/**`, '/services/order-*/**'])(
  'a role on %s learns the verdict, and no figure',
  async (path) => {
    const seen = seenBy(await outage(), viewerOf(path));
    expect(textsOf(seen)).toEqual({ 'dubbo order-service': 'order-service has no provider' });
    expect(seen[0]).not.toHaveProperty('affected');
    expect(JSON.stringify(seen)).not.toMatch(/pay|Api[1-9]|33|7 /);
  },
);

test('a role on other znodes sees nothing', async () => {
  expect(seenBy(await outage(), viewerOf('/dubbo/mall.stock*/**', '/dubbo/mapping/**', '/dubbo'))).toEqual(
    [],
  );
});

test('a name that only the mapping has needs permission for the mapping', async () => {
  const rounds = await outage({ wasSeen: false });
  const team = viewerOf('/dubbo/mall.order*/**');
  const seen = seenBy(rounds, team);
  expect(Object.values(textsOf(seen))).toEqual([`${api} has no provider`]);
  expect(JSON.stringify(seen)).not.toContain('order-service');
  expect(seenBy(rounds, viewerOf('/dubbo/mall.order*/**', '/dubbo/mapping/mall.order*'))).toMatchObject([
    { target: 'order-service', affected: 7 },
  ]);
});

test.for([
  [true, 'order-service has no provider. 7 consumers need mall.order.Api0'],
  [false, 'mall.order.Api0 has no provider'],
] as const)('Applications follows the same rule (providers were seen: %s)', async ([wasSeen, text]) => {
  const { lens, path, reading, report } = (await outage({ wasSeen })).roots.find(
    (root) => root.path === '/dubbo',
  )!;
  const options = {
    wasSeen: true,
    owners: report!.owners,
    role: visibilityOf(viewerOf(`/dubbo/${api}/**`).reach),
  };
  const own = await readReport(lens, new Reading(reading!.replay()), path, options);
  expect(sentences(own!)).toEqual([text, 'Your role covers only a part of this application']);
});

test('a team sees that a consumer asks for a missing version of its interface', async () => {
  const rounds = new Rounds();
  await rounds.settle(
    merged(shop(false), consumerOf(api, '2.0.0'), consumerOf(interfaceOf('pay-service'), '3')),
  );
  expect(Object.values(textsOf(seenBy(rounds, viewerOf('/dubbo/mall.order*/**'))))).toEqual([
    `${api}:2.0.0 has no provider. 1 consumer asks for it, and order-service offers 1.0.0`,
  ]);
});

test('a role on a Kafka topic learns that it has a problem, and nothing of the brokers', async () => {
  const offline = (name: string) =>
    topicOf(name, { partitions: [[2]], states: { 0: { leader: -1, isr: [2] } } });
  const rounds = new Rounds();
  await rounds.settle(kafkaOf([1], [offline('orders'), offline('payments')]));
  const seen = seenBy(rounds, viewerOf('/brokers/topics/orders/**'));
  expect(textsOf(seen)).toEqual({ 'kafka topic orders': 'topic orders has a problem' });
  expect(JSON.stringify(seen)).not.toMatch(/payments|broker 2|\.sh/i);
});

test('only the console itself gets all paths', async () => {
  const rounds = await outage();
  expect(seenBy(rounds, consoleViewer)[0]!.paths).toHaveLength(34);
  const [problem] = seenBy(rounds, viewerOf('/**'));
  expect(problem!.paths).toHaveLength(10);
  expect(JSON.stringify(problem).length).toBeLessThan(1_000);
});

test('a problem that release 1.0 stored still needs the whole root', () => {
  const stored: Problem = {
    kind: 'dubbo',
    tone: 'danger',
    member: null,
    since: 1,
    value: 3,
    against: null,
    isCertain: true,
    words: { system: 'Dubbo (/dubbo)', named: 'no', en: `${api} has no provider`, others: '2' },
    origin: { place: { path: '/dubbo', count: 0, watches: null }, client: null },
  };
  expect(Object.values(textsOf(within([stored], viewerOf('/dubbo/**'))))).toEqual([
    `Dubbo (/dubbo): ${api} has no provider`,
  ]);
  expect(within([stored], viewerOf('/dubbo/mall.order*/**'))).toEqual([]);
});
