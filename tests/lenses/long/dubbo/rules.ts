import type { Cause } from '../../../support/lens-trees/dubbo-calls';
import { both, carts, provider3, urlZnode, type Scene, type Setup } from './scene';

// Missing providers, rules, the URLs of Dubbo 2.6, and the check at a consumer's start.

type Parameters = Readonly<Record<string, string>>;

const key = { group: 'gray', version: '1.0.0' };
const served = { offers: { stock: key }, asks: key };

const missing: readonly Scene[] = [
  { name: 'registered', ...served, outcomes: both(null) },
  { name: 'never registered', offers: {}, outcomes: both('none') },
  { name: 'never registered with a key', offers: {}, asks: key, outcomes: both('none') },
  { name: 'killed', offers: { killed: key }, asks: key, outcomes: both('none') },
  { name: 'one of two killed', offers: { killed: key, stock: key }, asks: key, outcomes: both(null) },
];

const check = 'true';
const checked: readonly Scene[] = [
  { name: 'check passes', ...served, asks: { ...key, check }, outcomes: both(null) },
  { name: 'check without provider', offers: {}, asks: { check }, outcomes: both('none') },
  {
    name: 'check other key',
    ...served,
    asks: { ...key, version: '2.0.0', check },
    outcomes: both('version'),
  },
  {
    name: 'check other version',
    offers: { stock: {} },
    asks: { version: '2.0.0', check },
    outcomes: both('version'),
  },
  {
    name: 'check other group',
    offers: { stock: {} },
    asks: { group: 'gray', check },
    outcomes: both('group'),
  },
];

/** A rule as Dubbo Admin wrote it before 2.7: a URL in a list of the interface. */
function urlRule(category: string, protocol: string, parameters: Parameters): Scene['rules'] {
  return (service) => {
    const name = urlZnode(`${protocol}://0.0.0.0/${service}`, {
      category,
      dynamic: 'false',
      enabled: 'true',
      ...parameters,
    });
    return { [`/dubbo/${service}/${category}/${name}`]: '' };
  };
}

const override = (parameters: Parameters) => urlRule('configurators', 'override', parameters);

function route(rule: string, parameters: Parameters): Scene['rules'] {
  return urlRule('routers', 'route', {
    force: 'true',
    router: 'condition',
    rule: encodeURIComponent(rule),
    ...parameters,
  });
}

/** A rule as Dubbo Admin writes it since 2.7: YAML in the configuration center. */
function yamlRule(suffix: string, ...lines: string[]): Scene['rules'] {
  return (service) => {
    const name = `${service}:${key.version}:${key.group}`;
    const head = ['configVersion: v2.7', 'scope: service', 'enabled: true'];
    const ruleKey = suffix === 'configurators' ? `${key.group}/${service}:${key.version}` : name;
    return {
      [`/dubbo/config/dubbo/${name}.${suffix}`]: [...head, `key: ${ruleKey}`, ...lines, ''].join('\n'),
    };
  };
}

const configured = (side: 'consumer' | 'provider', parameter: string) =>
  yamlRule(
    'configurators',
    'configs:',
    '  - addresses: [0.0.0.0]',
    `    side: ${side}`,
    '    parameters:',
    `      ${parameter}`,
  );
const conditionRouter = (condition: string) =>
  yamlRule('condition-router', 'force: true', 'conditions:', `  - '${condition}'`);

function ruled(name: string, rules: Scene['rules'], cart2: Cause | null, cart3: Cause | null): Scene {
  return { name, ...served, rules, outcomes: { cart2, cart3 } };
}

const withRules: readonly Scene[] = [
  ruled('override weight zero', override({ ...key, weight: '0' }), null, null),
  ruled('override disabled', override({ ...key, disabled: 'true' }), 'disabled', 'disabled'),
  ruled(
    'override disabled other version',
    override({ ...key, version: '2.0.0', disabled: 'true' }),
    null,
    null,
  ),
  ruled('config weight zero for providers', configured('provider', 'weight: 0'), null, null),
  ruled('config weight zero for consumers', configured('consumer', 'weight: 0'), null, null),
  ruled('config disabled for providers', configured('provider', 'disabled: true'), 'disabled', 'disabled'),
  ruled('config disabled for consumers', configured('consumer', 'disabled: true'), 'disabled', null),
  // Dubbo 3.3 ignores the conditions in `routers`.
  ruled('route false', route('=> false', key), 'route', null),
  ruled('route false other version', route('=> false', { ...key, version: '2.0.0' }), null, null),
  ruled('route false other group', route('=> false', { ...key, group: 'blue' }), null, null),
  ruled('route false without key', route('=> false', {}), null, null),
  ruled('route false star key', route('=> false', { group: '*', version: '*' }), null, null),
  ruled('route false not enabled', route('=> false', { ...key, enabled: 'false' }), null, null),
  ruled('route false other host', route('host = 192.0.2.250 => false', key), null, null),
  {
    name: 'route false nothing set',
    offers: { stock: {} },
    rules: route('=> false', {}),
    outcomes: { cart2: 'route', cart3: null },
  },
  ruled('condition router false', conditionRouter('=> false'), 'route', 'route'),
  ruled('condition router other host', conditionRouter('host = 192.0.2.250 => false'), null, null),
];

/** The provider does not register itself, so consumers see only a URL in the style of Dubbo 2.6. */
function withDefaults(name: string, offer: Parameters, asks: Parameters, outcomes: Scene['outcomes']): Scene {
  const defaults = Object.fromEntries(Object.entries(offer).map(([key, value]) => [`default.${key}`, value]));
  const edits: Scene['edits'] = (service, addressOf) => {
    const parameters = {
      application: 'legacy',
      ...defaults,
      dubbo: '2.0.2',
      interface: service,
      methods: 'call',
      side: 'provider',
    };
    const url = urlZnode(`dubbo://${addressOf('legacy')}:20880/${service}`, parameters);
    return { [`/dubbo/${service}/providers/${url}`]: '' };
  };
  return { name, offers: { legacy: { ...offer, register: 'false' } }, asks, outcomes, edits };
}

const { version, group } = key;
const oldUrls: readonly Scene[] = [
  withDefaults('default version', { version }, { version }, { ...both(null), cart277: 'version' }),
  withDefaults(
    'default version other',
    { version },
    { version: '2.0.0' },
    { ...both('version'), cart277: 'version' },
  ),
  {
    ...withDefaults(
      'default version not requested',
      { version },
      {},
      { ...both('version'), cart277: 'version' },
    ),
    // Dubbo 2.7.7 accepts the provider, which then rejects the request.
    otherError: 'Not found exported service',
  },
  withDefaults('default group', { group }, { group }, { ...both(null), cart277: 'group' }),
  withDefaults('default group other', { group }, { group: 'blue' }, { ...both('group'), cart277: 'group' }),
  withDefaults('no defaults', {}, {}, { ...both(null), cart277: null }),
];

export const rules: Setup = {
  name: 'rules',
  providers: {
    killed: { ...provider3('all'), isKilled: true },
    stock: provider3('interface'),
    legacy: { release: '2.7.23' },
  },
  consumers: { ...carts, cart277: { release: '2.7.7' } },
  scenes: [...missing, ...checked, ...withRules, ...oldUrls],
};
