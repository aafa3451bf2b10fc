import type { Tree } from '../../lens-tree';
import { proto } from '../proto';
import { held, merged, persistent, times, type Generated, type Picker } from './parts';

export function pulsar(pick: Picker): Generated {
  const count = 2 + pick(3);
  const leader = pick(count);
  const ledger = 1 + pick(9_000);
  const owner = (leader + 1) % count;
  const brokerAt = (index: number) => `/loadbalance/brokers/b${index}:8080`;
  const bundle = '/namespace/shop/eu/0x00000000_0xffffffff';
  const ledgerAt = `/ledgers/00/0000/L${String(ledger).padStart(4, '0')}`;
  const info = (id: number) => [...proto({ 1: proto({ 1: id, 2: 1, 3: 10, 4: 1_768_000_000_000 }) })];
  const tree: Tree = {
    ...merged(
      times(count).map((index) => ({
        [brokerAt(index)]: held({ pulsarServiceUrl: `pulsar://b${index}:6650` }),
      })),
    ),
    '/loadbalance/leader': held({ serviceUrl: `http://b${leader}:8080` }),
    [bundle]: held({ nativeUrl: `pulsar://b${owner}:6650`, disabled: false }),
    '/managed-ledgers/shop/eu/persistent/orders': new Uint8Array([...info(0), ...info(ledger)]),
    '/ledgers/00/0000/L0000': null,
    [ledgerAt]: null,
  };
  return {
    tree,
    breaks: {
      'leader to broker': {
        change: { [brokerAt(leader)]: undefined },
        names: ['no leader', `b${leader}:8080`],
        facts: { leader: 'none' },
      },
      'bundle to broker': { change: { [brokerAt(owner)]: undefined }, names: ['shop/eu', `b${owner}:6650`] },
      'bundle to session': { change: persistent(tree, bundle), names: ['shop/eu', 'persistent'] },
      'topic to ledger': { change: { [ledgerAt]: undefined }, names: ['orders', `ledger ${ledger}`] },
    },
  };
}

export function bookkeeper(pick: Picker): Generated {
  const names = times(2 + pick(4)).map((index) => `bk${index}:3181`);
  const name = names[pick(names.length)]!;
  const cookie = (one: string, id: string) => ({
    [`/ledgers/cookies/${one}`]: `5\nbookieHost: "${one}"\ninstanceId: "${id}"\n`,
  });
  const auditor = '/ledgers/underreplication/auditorelection';
  const tree: Tree = {
    '/ledgers/LAYOUT': '2\n',
    '/ledgers/INSTANCEID': 'first',
    ...merged(names.map((one) => ({ ...cookie(one, 'first'), [`/ledgers/available/${one}`]: held(null) }))),
    [auditor]: null,
    [`${auditor}/V_0000000000`]: held(null),
  };
  return {
    tree,
    breaks: {
      'cookie to instance id': { change: cookie(name, 'second'), names: [name, 'instance id'] },
      'bookie to cookie': { change: { [`/ledgers/cookies/${name}`]: undefined }, names: [name, 'no cookie'] },
      'bookie to session': {
        change: persistent(tree, `/ledgers/available/${name}`),
        names: [name, 'persistent'],
      },
      'election to auditor': { change: { [`${auditor}/V_0000000000`]: undefined }, names: ['no auditor'] },
    },
  };
}

export function nifi(pick: Picker): Generated {
  const count = 2 + pick(3);
  const at = (role: string, index: number) => `/nifi/leaders/${role}/_c_${9 - index}-lock-000000000${index}`;
  const entries = (role: string) =>
    times(count).map((index) => ({ [at(role, index)]: held(`n${index}:11443`, index) }));
  const tree = merged([...entries('Cluster Coordinator'), ...entries('Primary Node')]);
  return {
    tree,
    breaks: {
      'leader to session': {
        change: persistent(tree, at('Primary Node', 0)),
        names: ['n0:11443', 'persistent'],
        facts: { primary: 'none' },
      },
      'node to address': {
        change: { [at('Cluster Coordinator', count - 1)]: held('n0:11443', 7) },
        names: ['same address, n0:11443'],
      },
    },
  };
}

export function druid(pick: Picker): Generated {
  const hosts = times(2 + pick(3)).map((index) => `m${index}:8081`);
  const latch = (index: number) => `/druid/coordinator/_COORDINATOR/latch-000000000${index}`;
  const server = (host: string) => `/druid/internal-discovery/COORDINATOR/${host}`;
  const tree = merged(
    hosts.map((host, index) => ({
      [latch(index)]: held(`http://${host}`, index),
      [server(host)]: held(null, index),
    })),
  );
  const facts = { coordinator: 'none' };
  return {
    tree,
    breaks: {
      'leader to announcement': {
        change: { [server('m0:8081')]: undefined },
        names: ['m0:8081 is not announced'],
        facts,
      },
      'leader to session': { change: persistent(tree, latch(0)), names: ['m0:8081', 'persistent'], facts },
      'server to election': {
        change: Object.fromEntries(hosts.map((_, index) => [latch(index), undefined])),
        names: ['m0:8081', 'not taking part'],
        facts,
      },
    },
  };
}

export function flink(pick: Picker): Generated {
  const jobs = times(1 + pick(3)).map((index) => String(index).repeat(32));
  const components = ['dispatcher', 'resource_manager', ...jobs.map((id) => `job-${id}`)];
  const name = components[pick(components.length)]!;
  const latch = '/flink/a/leader/latch/latch-0000000000';
  const info = `/flink/a/leader/${name}/connection_info`;
  const tree = merged([
    { [latch]: held(null), '/flink/a/leader/latch/latch-0000000001': held(null, 1) },
    ...jobs.map((id) => ({ [`/flink/a/jobgraphs/${id}`]: null })),
    ...components.map((one) => ({
      [`/flink/a/leader/${one}`]: null,
      [`/flink/a/leader/${one}/connection_info`]: held(null),
    })),
  ]);
  return {
    tree,
    breaks: {
      'component to address': {
        change: { [info]: undefined },
        names: [name.replace('job-', 'Flink job '), 'no address'],
      },
      'address to leader': {
        change: { [info]: held(null, 1) },
        names: [name.replace('job-', 'Flink job '), 'no address'],
      },
      'leader to session': { change: persistent(tree, latch), names: ['JobManager', 'persistent'] },
    },
  };
}
