import { shell } from '../command';
import { say } from '../lens';

/** Extracts the host from a node name such as `10.0.0.1:8983_solr`. */
export const hostOf = (node: string): string => node.replace(/_[^_]*$/, '');

/** No start command is suggested: only the node's own settings have the correct ZooKeeper address (SOLR-13396). */
export const sameZooKeeper = say(
  'Start it with the same ZooKeeper and chroot as before (-z or ZK_HOST). With any other, Solr before 9.3 deletes the node’s indexes.',
  '启动时请沿用原来的 ZooKeeper 和 chroot（-z 或 ZK_HOST），否则 9.3 之前的 Solr 会删除该实例的索引。',
);

export const curl = (url: string): string => shell`curl ${url}`;
