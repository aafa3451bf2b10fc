import { releases } from '../../support/releases.ts';

/** The installations that the everyday tasks run against, and what the console can do on each. docs/reference/members.md has the same table. */

export const versions = {
  '3.4.10': releases['ZooKeeper 3.4'],
  '3.4.14': releases['ZooKeeper 3.4.14'],
  '3.5': releases['ZooKeeper 3.5'],
  '3.6': releases['ZooKeeper 3.6'],
  '3.7': releases['ZooKeeper 3.7'],
  '3.9': releases['ZooKeeper 3.9'],
};

/** What the console cannot do on some installations. It must then say so. Everything else must work. */
export const limits = {
  closedRoot: 'the root cannot be listed',
  partlyMonitored: 'the other members are not monitored, so agreement and tolerance are unchecked',
  sharedAddress: 'no roles or rates by member, so agreement and tolerance are unchecked',
  subtreeWatch: 'the terminal needs the recorder to watch a subtree',
  noIpRange: 'no `ip` ranges in ACLs',
  noWatchList: 'no list of watches',
  noSessions: 'no list of sessions, and no client of a lock',
  someSessions: 'clients of other members are unknown',
  recorderWatches: 'the recorder uses fallback mode',
  onlySrvr: 'the terminal’s only four-letter word is `srvr`',
} as const;
export type Limit = keyof typeof limits;

/** Each has three members. */
export interface Installation {
  readonly name: string;
  readonly release: keyof typeof versions;
  /** `stock` keeps the release's list of four-letter words. Since 3.5, that is only `srvr`. */
  readonly words: 'stock' | 'all';
  readonly hasAdminServer?: true;
  /** All members have the same host. */
  readonly isOneHost?: true;
  /** Only the members resolve the names in their server list. */
  readonly hasPrivateNames?: true;
  /** The console knows one address, which leads to a follower or to each member in turn. */
  readonly through?: 'forward' | 'balancer';
  readonly hasClosedRoot?: true;
  readonly limits: readonly Limit[];
}

const stock = { words: 'stock', hasAdminServer: true } as const;

export const installations: readonly Installation[] = [
  {
    name: 'stock 3.4.10 on one host',
    release: '3.4.10',
    words: 'stock',
    isOneHost: true,
    limits: ['subtreeWatch', 'noIpRange', 'noWatchList'],
  },
  {
    name: 'stock 3.4.14',
    release: '3.4.14',
    words: 'stock',
    limits: ['subtreeWatch', 'noIpRange', 'noWatchList'],
  },
  { name: 'stock 3.5', release: '3.5', ...stock, limits: ['subtreeWatch', 'onlySrvr'] },
  { name: 'stock 3.6', release: '3.6', ...stock, limits: ['onlySrvr'] },
  { name: '3.7 with all words', release: '3.7', words: 'all', limits: [] },
  { name: 'stock 3.9', release: '3.9', ...stock, limits: ['onlySrvr'] },
  { name: 'only srvr', release: '3.9', words: 'stock', limits: ['noSessions', 'noWatchList', 'onlySrvr'] },
  {
    name: 'a port-forward to one member',
    release: '3.9',
    words: 'all',
    hasPrivateNames: true,
    through: 'forward',
    limits: ['partlyMonitored', 'someSessions', 'recorderWatches'],
  },
  {
    name: 'a load balancer',
    release: '3.9',
    words: 'all',
    hasPrivateNames: true,
    through: 'balancer',
    limits: ['sharedAddress', 'someSessions', 'recorderWatches'],
  },
  { name: 'private member names', release: '3.9', ...stock, hasPrivateNames: true, limits: ['onlySrvr'] },
  {
    name: 'a root that denies the console',
    release: '3.9',
    words: 'all',
    hasClosedRoot: true,
    limits: ['closedRoot'],
  },
];
