import { both, carts, provider3, type Scene, type Setup } from './scene';

// Registry groups: each is another root in the same ensemble.

const registry = { group: 'shop' };

const scenes: readonly Scene[] = [
  {
    name: 'URL in shop',
    offers: { 'shop-both': {} },
    outcomes: {
      ...both('registry'),
      'shop-cart2': null,
      'shop-cart3': null,
      'twice-cart2': null,
      'twice-cart3': null,
    },
  },
  { name: 'in neither registry', offers: {}, outcomes: { 'twice-cart2': 'none', 'twice-cart3': 'none' } },
  {
    name: 'URL in dubbo',
    offers: { 'plain-both': {} },
    outcomes: { ...both(null), 'shop-cart2': 'registry', 'shop-cart3': 'registry' },
  },
  {
    name: 'instance in shop',
    offers: { 'shop-instance': {} },
    outcomes: { cart3: 'registry', 'shop-cart3': null, 'shop-cart30': 'registry' },
  },
  {
    name: 'instance in shop provided by',
    offers: { 'shop-instance': {} },
    asks: { 'provided-by': 'shop-instance' },
    outcomes: { cart3: 'registry', 'shop-cart3': null },
  },
  {
    name: 'instance in services provided by',
    offers: { 'plain-both': {} },
    asks: { 'provided-by': 'plain-both' },
    outcomes: { cart3: null, 'shop-cart3': 'registry', 'shop-cart30': null },
  },
  {
    name: 'old instance in shop',
    offers: { 'shop-old': {} },
    outcomes: { cart3: 'registry', 'shop-cart3': 'registry', 'shop-cart30': null },
  },
];

export const groups: Setup = {
  name: 'groups',
  providers: {
    'plain-both': provider3('all'),
    'shop-both': { ...provider3('all'), registry },
    'shop-instance': { ...provider3('instance', 'remote'), registry },
    'shop-old': { ...provider3('instance'), release: '3.0.8', registry },
  },
  consumers: {
    ...carts,
    'shop-cart2': { release: '2.7.23', registry },
    'shop-cart3': { release: '3.3.6', registry },
    'twice-cart2': { release: '2.7.23', secondGroup: 'shop' },
    'twice-cart3': { release: '3.3.6', secondGroup: 'shop' },
    'shop-cart30': { release: '3.0.8', registry },
  },
  scenes,
};
