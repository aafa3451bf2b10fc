import type { Planted, Tree } from '../../lens-tree';
import { logEntry, replicaOf, tableOf } from '../clickhouse';
import { broker, kafkaOf, topicOf } from '../kafka';
import { held, merged, persistent, times, type Break, type Generated, type Picker } from './parts';

export function kafka(pick: Picker): Generated {
  const ids = times(3 + pick(3)).map((index) => index + 1);
  const partitions = times(ids.length + pick(5)).map((id) => [
    ids[id % ids.length]!,
    ids[(id + 1) % ids.length]!,
  ]);
  const tree = kafkaOf(ids, [topicOf('orders', { partitions })]);
  const id = pick(partitions.length);
  const [leader = 0, follower = 0] = partitions[id]!;
  const path = `/brokers/topics/orders/partitions/${id}/state`;
  const state = (more: object) => ({
    [path]: { data: { ...((tree[path] as Planted).data as object), ...more } },
  });
  const led = partitions.flatMap(([first], index) => (first === leader ? [`orders-${index}`] : []));
  const stranger = ids.find((one) => !partitions[id]!.includes(one));
  const request = { partitions: [{ topic: 'orders', partition: id, replicas: [leader, 77] }] };
  return {
    tree,
    breaks: {
      'leader to broker': {
        change: { [`/brokers/ids/${leader}`]: undefined },
        names: ['no leader', ...led],
        facts: { offline: String(led.length) },
      },
      'partition to state': {
        change: { [path]: undefined },
        names: [`no leader: orders-${id}`],
        facts: { offline: '1' },
      },
      'leader to replicas': {
        change: state({ leader: stranger }),
        names: [`orders-${id}`, 'not one of its replicas'],
      },
      'state to epoch': { change: state({ controller_epoch: 9 }), names: [`orders-${id}`, 'epoch 9'] },
      'controller to broker': {
        change: { '/controller': held({ brokerid: 77 }) },
        names: ['no controller', '77'],
        facts: { controller: 'none' },
      },
      'controller to session': {
        change: persistent(tree, '/controller'),
        names: ['controller', 'persistent'],
        facts: { controller: 'none' },
      },
      'broker to session': {
        change: persistent(tree, `/brokers/ids/${leader}`),
        names: [`broker ${leader}`, 'persistent'],
      },
      'broker to address': {
        change: { [`/brokers/ids/${follower}`]: broker(leader, 9n) },
        names: [`broker ${follower}`, 'same address'],
      },
      'reassignment to broker': {
        change: { '/admin/reassign_partitions': { data: request } },
        names: ['broker 77'],
      },
    },
  };
}

export function clickhouse(pick: Picker): Generated {
  const root = '/clickhouse/tables/01/hits';
  const names = times(2 + pick(4)).map((index) => `r${index}`);
  const index = pick(names.length);
  const name = names[index] ?? '';
  const other = names[(index + 1) % names.length] ?? '';
  const at = `${root}/replicas/${name}`;
  const otherAt = `${root}/replicas/${other}`;
  const part = `${otherAt}/parts/all_1_9_2`;
  const queue = {
    [`${at}/queue/queue-0000000001`]: { data: logEntry(`get\nall_4_4_0`), at: Date.UTC(2026, 0, 15, 12) },
  };
  const tree = tableOf(
    root,
    names.map((one) => replicaOf(root, one)),
    { ...queue, [part]: null },
  );
  const quorum = `version: 1\npart_name: all_2_2_0\nrequired_number_of_replicas: ${names.length + 1}\n`;
  return {
    tree,
    breaks: {
      'task to part': { change: { [part]: undefined }, names: [name, 'No replica has the part all_4_4_0'] },
      'part to active replica': {
        change: { [`${otherAt}/is_active`]: undefined },
        names: ['all_4_4_0', `Start ${other}`],
      },
      'replica to address': {
        change: { [`${at}/host`]: tree[`${otherAt}/host`] },
        names: [name, other, 'same address'],
      },
      'replica to session': {
        change: persistent(tree, `${at}/is_active`),
        names: [name, 'persistent'],
        facts: { replicas: `${names.length - 1} of ${names.length}` },
      },
      'replica to columns': {
        change: { [`${otherAt}/columns`]: 'columns format version: 1\n' },
        names: [other, 'columns differ'],
      },
      'pointer to log': { change: { [`${at}/log_pointer`]: '90' }, names: [name, 'beyond the end'] },
      'quorum to replicas': { change: { [`${root}/quorum/status`]: quorum }, names: ['all_2_2_0', 'quorum'] },
    },
  };
}

export const dubboPath = (side: string, name: string, address: string, query: string): string =>
  `/dubbo/${name}/${side}s/${encodeURIComponent(`${side === 'provider' ? 'dubbo' : side}://${address}/${name}?${query}`)}`;

export function dubbo(pick: Picker): Generated {
  const names = times(1 + pick(4)).map((index) => `shop.Service${index}`);
  const version = `1.${pick(9)}`;
  const group = ['', 'eu'][pick(2)]!;
  const prefix = group && `${group}/`;
  const own = `version=${version}&group=${group}`;
  const accepted = [
    own,
    `version=*&group=${group}`,
    `version=${version}&group=*`,
    `${own},us&protocol=dubbo`,
  ];
  const provider = (name: string, more = '') =>
    dubboPath('provider', name, '10.0.0.1:20880', `${own}${more}`);
  const tree = merged(
    names.map((name) => ({
      [provider(name)]: held(null),
      [dubboPath('consumer', name, '10.0.0.2', accepted[pick(accepted.length)]!)]: held(null),
    })),
  );
  const name = names[pick(names.length)]!;
  const asking = (query: string, key: string, offered: string): Break => ({
    change: { [dubboPath('consumer', name, '10.0.0.3', query)]: held(null) },
    names: [`${key} has no provider`, offered],
    facts: { unserved: '1' },
  });
  const route = dubboPath(
    'router',
    name,
    '0.0.0.0',
    `${own}&force=true&rule=${encodeURIComponent('=> host = 10.0.0.7')}`,
  );
  return {
    tree,
    breaks: {
      'consumer to version': asking(`version=7.0&group=${group}`, `${prefix}${name}:7.0`, `offer ${version}`),
      'consumer to group': asking(
        `version=${version}&group=asia`,
        `asia/${name}:${version}`,
        `offer group=${group || '""'}`,
      ),
      'consumer to protocol': asking(`${own}&protocol=tri`, `${prefix}${name}:${version}`, 'protocol=tri'),
      'consumer to enabled provider': {
        change: { [provider(name)]: undefined, [provider(name, '&enabled=false')]: held(null) },
        names: [name, 'disabled'],
        facts: { unserved: '1' },
      },
      'provider to session': {
        change: persistent(tree, provider(name)),
        names: ['10.0.0.1:20880', 'persistent'],
      },
      'route to provider': { change: { [route]: null }, names: [name, '10.0.0.7'] },
    },
  };
}

export const instanceOf = (name: string, id: string, address = '10.0.0.1'): Tree => ({
  [`/services/${name}/${id}`]: held({
    name,
    id,
    address,
    port: 80,
    registrationTimeUTC: 1,
    serviceType: 'DYNAMIC',
  }),
});

export function curator(pick: Picker): Generated {
  const names = times(2 + pick(4)).map((index) => `service${index}`);
  const tree = merged(names.map((name, index) => instanceOf(name, `pod-${index}`, `10.0.0.${index}`)));
  const index = pick(names.length);
  const name = names[index]!;
  return {
    tree,
    breaks: {
      'instance to session': {
        change: persistent(tree, `/services/${name}/pod-${index}`),
        names: [name, 'persistent'],
      },
      'instance to address': {
        change: instanceOf(name, `pod-${index}`, 'localhost'),
        names: [name, 'loopback'],
      },
    },
  };
}
