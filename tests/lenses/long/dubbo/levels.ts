import { both, carts, provider3, type Consumer, type Provider, type Scene, type Setup } from './scene';

// Discovery by application: migration steps, the mapping and revisions.

const revision = 'dubbo.metadata.revision';
const edited = (editInstance: NonNullable<Provider['editInstance']>): Provider => ({
  ...provider3('instance'),
  editInstance,
});

const forced = (step: 'FORCE_INTERFACE' | 'FORCE_APPLICATION'): Consumer => ({
  release: '3.3.6',
  step: `${step} local`,
  properties: { 'dubbo.application.service-discovery.migration': step },
});
const migration = (application: string, step: string) => ({
  [`/dubbo/config/DUBBO_SERVICEDISCOVERY_MIGRATION/${application}.migration`]: `key: ${application}\nstep: ${step}\n`,
});

/** The outcomes of consumers that use interfaces, both levels, and applications. */
function byLevel(interfaces: 'level' | null, applications: 'level' | null): Scene['outcomes'] {
  return {
    cart2: interfaces,
    cart3: null,
    'local-interface': interfaces,
    'ruled-interface': interfaces,
    'local-application': applications,
    'ruled-application': applications,
  };
}

const stock = { stock: {} };
const step = 'migration.step';
const steps: readonly Scene[] = [
  { name: 'instance only', offers: stock, outcomes: byLevel('level', null) },
  { name: 'interface only', offers: { 'by-interface': {} }, outcomes: byLevel(null, 'level') },
  { name: 'both levels', offers: { 'by-both': {} }, outcomes: byLevel(null, null) },
  { name: 'instance only without consumer', offers: stock, outcomes: {} },
  { name: 'instance only local application', offers: stock, outcomes: { 'local-application': null } },
  { name: 'instance only ruled application', offers: stock, outcomes: { 'ruled-application': null } },
  { name: 'instance only default step', offers: stock, outcomes: { cart3: null } },
  {
    name: 'instance only step in URL',
    offers: stock,
    asks: { [step]: 'FORCE_INTERFACE' },
    outcomes: { 'url-step': 'level' },
  },
  {
    name: 'interface only step in URL',
    offers: { 'by-interface': {} },
    asks: { [step]: 'FORCE_INTERFACE' },
    outcomes: { 'url-step': null },
  },
  {
    name: 'each level has one version',
    offers: { stock: { version: '2.0.0' }, 'by-interface': { version: '1.0.0' } },
    asks: { version: '1.0.0' },
    outcomes: both(null),
  },
];

const mapped =
  (names: string | null): Scene['edits'] =>
  (service) => ({ [`/dubbo/mapping/${service}`]: names });
const retired = Array.from({ length: 6 }, (_, index) => `retired-${index + 1}`).join(',');

const mappings: readonly Scene[] = [
  { name: 'mapping deleted', offers: stock, edits: mapped(null), outcomes: { cart3: 'mapping' } },
  {
    name: 'mapping deleted provided by',
    offers: stock,
    asks: { 'provided-by': 'stock' },
    edits: mapped(null),
    outcomes: { cart3: null },
  },
  {
    name: 'mapping deleted both levels',
    offers: { 'by-both': {} },
    edits: mapped(null),
    outcomes: both(null),
  },
  {
    name: 'provided by another',
    offers: stock,
    asks: { 'provided-by': 'retired-1' },
    outcomes: { cart3: 'mapping' },
  },
  { name: 'last of seven runs', offers: stock, edits: mapped(`${retired},stock`), outcomes: { cart3: null } },
  { name: 'none of six runs', offers: {}, edits: mapped(retired), outcomes: { cart3: 'none' } },
  {
    name: 'no longer exported local',
    offers: {},
    edits: mapped('stock'),
    outcomes: { cart3: 'notExported' },
  },
  {
    name: 'no longer exported remote',
    offers: {},
    edits: mapped('remote'),
    outcomes: { cart3: 'notExported' },
  },
  {
    name: 'no longer exported both levels',
    offers: {},
    edits: mapped('by-both'),
    outcomes: { cart3: 'notExported' },
  },
  { name: 'still exported remote', offers: { remote: {} }, outcomes: { cart3: null } },
];

const revisions: readonly Scene[] = [
  { name: 'revision missing', offers: { 'revision-missing': {} }, outcomes: { cart3: 'revision' } },
  { name: 'revision empty', offers: { 'revision-empty': {} }, outcomes: { cart3: 'revision' } },
  { name: 'revision zero', offers: { 'revision-zero': {} }, outcomes: { cart3: 'revision' } },
  {
    name: 'one of two has a revision',
    offers: { 'revision-missing': {}, ...stock },
    outcomes: { cart3: null },
  },
];

export const levels: Setup = {
  name: 'levels',
  providers: {
    stock: provider3('instance'),
    remote: provider3('instance', 'remote'),
    'by-interface': provider3('interface'),
    'by-both': provider3('all'),
    'revision-missing': edited((metadata) => delete metadata[revision]),
    'revision-empty': edited((metadata) => (metadata[revision] = '')),
    'revision-zero': edited((metadata) => (metadata[revision] = '0')),
  },
  consumers: {
    ...carts,
    'local-interface': forced('FORCE_INTERFACE'),
    'local-application': forced('FORCE_APPLICATION'),
    'ruled-interface': { release: '3.3.6', step: 'FORCE_INTERFACE ZooKeeper' },
    'ruled-application': { release: '3.3.6', step: 'FORCE_APPLICATION ZooKeeper' },
    'url-step': { release: '3.3.6' },
  },
  rules: {
    ...migration('ruled-interface', 'FORCE_INTERFACE'),
    ...migration('ruled-application', 'FORCE_APPLICATION'),
  },
  scenes: [...steps, ...mappings, ...revisions],
};
