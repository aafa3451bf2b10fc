import type { Tree } from '../lens-tree';
import { held } from './generated/parts';

/** Znodes in the form that Dubbo 3.3 writes. */

const urlAt = (root: string, name: string, list: string, url: string): Tree => ({
  [`${root}/${name}/${list}/${encodeURIComponent(url)}`]: held('10.9.9.9'),
});

export const providerOf = (name: string, query: string, address = '10.0.0.1:20880', root = '/dubbo'): Tree =>
  urlAt(root, name, 'providers', `dubbo://${address}/${name}?application=stock&side=provider&${query}`);

/** A consumer also creates `providers`, with its own address as the value. */
export const consumerOf = (name: string, query: string, host = '10.0.1.1', root = '/dubbo'): Tree => ({
  [`${root}/${name}/providers`]: '10.9.9.9',
  ...urlAt(
    root,
    name,
    'consumers',
    `consumer://${host}/${name}?${query}&application=cart&side=consumer&release=3.3.6`,
  ),
});

export function instanceIn(folder: string, name: string, address: string, more: object = {}): Tree {
  const id = `${address}:20880`;
  const metadata = {
    'dubbo.endpoints': '[{"port":20880,"protocol":"dubbo"}]',
    'dubbo.metadata.revision': 'f0',
    ...more,
  };
  const payload = { '@class': 'org.apache.dubbo.registry.zookeeper.ZookeeperInstance', id, name, metadata };
  return {
    [`${folder}/${name}/${id}`]: held({ name, id, address, port: 20880, payload, registrationTimeUTC: 1 }),
  };
}
