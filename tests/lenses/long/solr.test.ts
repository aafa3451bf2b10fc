import path from 'node:path';
import { expect, test } from 'vitest';
import { startChild, type Child } from '../../support/child';
import { plant } from '../../support/plant';
import { until } from '../../support/wait';
import { printed, Stage } from './stage';

const root = '/solr';
const configSet = {
  '/solr/configs/shop/solrconfig.xml':
    '<config><luceneMatchVersion>9.0</luceneMatchVersion><schemaFactory class="ClassicIndexSchemaFactory"/><updateHandler><updateLog/></updateHandler></config>',
  '/solr/configs/shop/schema.xml':
    '<schema name="shop" version="1.7"><fieldType name="s" class="solr.StrField"/><fieldType name="l" class="solr.LongPointField"/><field name="id" type="s"/><field name="_version_" type="l"/><uniqueKey>id</uniqueKey></schema>',
};

async function ask(address: string, init?: RequestInit): Promise<void> {
  const answer = await fetch(`http://127.0.0.1:8983/solr/${address}`, init);
  expect(answer.status, await answer.text()).toBe(200);
}

async function isElectionOpen({ client }: Stage, isPerReplica: boolean): Promise<true | undefined> {
  const orders = `${root}/collections/orders`;
  const { children } = (await client.getChildren(`${orders}/leader_elect/shard1/election`)).value;
  const { data } = (await client.getData(`${orders}/state.json`)).value;
  const { replicas } = JSON.parse(String(data)).orders.shards.shard1;
  const isMarked = Object.values<{ leader?: string; state: string }>(replicas).some(
    ({ leader, state }) => leader === 'true' && state === 'active',
  );
  return (children.length > 0 && (isPerReplica || !isMarked)) || undefined;
}

test.each([false, true])(
  'reports a shard whose only running replica has stale data (per-replica states: %s)',
  async (isPerReplica) => {
    const stage = await Stage.set('solr');
    const app = await stage.compile('SolrNode');
    await plant(stage.client, configSet);
    const node = async (port: number): Promise<Child> => {
      const cloud = `<str name="host">127.0.0.1</str><int name="hostPort">${port}</int><str name="hostContext">solr</str>`;
      const file = await stage.file(`${port}/solr.xml`, `<solr><solrcloud>${cloud}</solrcloud></solr>`);
      const child = stage.start(`-DzkHost=${stage.connect}${root}`, app, path.dirname(file), String(port));
      await printed(child, 'node started');
      return child;
    };
    const [first, second] = await Promise.all([node(8983), node(8984)]);
    await ask(
      `admin/collections?action=CREATE&name=orders&numShards=1&replicationFactor=2&collection.configName=shop&perReplicaState=${isPerReplica}`,
    );
    await stage.shows(root, [], { nodes: '2', collections: '1' });
    if (!isPerReplica) stage.record('healthy');

    const away = (port: number): string => `Solr node 127.0.0.1:${port} is down. It has 1 replica`;
    await second.kill();
    await stage.shows(root, [away(8984)], { overseer: '127.0.0.1:8983' });
    await ask('orders/update', {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: '[{"id":"1"}]',
    });
    await first.kill();
    await node(8984);
    const showsStaleShard = () =>
      stage.shows(
        root,
        ['Collection orders has no leader for shard1: no running replica has the newest data', away(8983)],
        { overseer: '127.0.0.1:8984' },
      );
    await showsStaleShard();
    // The node is live before its replica joins the election and clears the dead leader's mark. The command needs both.
    await until('the replica waits in the election', () => isElectionOpen(stage, isPerReplica));
    const { findings } = await showsStaleShard();
    if (!isPerReplica) stage.record('broken');
    // Per-replica states still mark the dead replica as an active leader, so Solr would refuse the command.
    if (isPerReplica) return void expect(findings[0]!.command).toBeNull();
    // The command makes the replica eligible to lead. Solr still waits for leaderVoteWait before the election.
    const force = startChild('sh', ['-c', `exec ${findings[0]!.command!.line}`], { env: { no_proxy: '*' } });
    await stage.shows(root, ['Collection orders has no leader for shard1', away(8983)]);
    await force.kill();
  },
);
