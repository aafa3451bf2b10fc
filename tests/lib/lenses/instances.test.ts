import { expect, test } from 'vitest';
import { dubboInstanceOf } from '@/lib/lenses/dubbo/instance';
import { isRuleFor, overrideOfName, overridesOfValue } from '@/lib/lenses/dubbo/overrides';
import { instanceOfValue } from '@/lib/lenses/value-instance';

const ofUrl = (url: string, parent = '/registry/a.Stock/providers') =>
  dubboInstanceOf(parent, encodeURIComponent(url));
const ofValue = (path: string, value: object) => instanceOfValue(path, JSON.stringify(value));

test.each([
  [
    'dubbo://10.0.0.1:20880/a.Stock?application=shop&default.weight=5&default.group=eu&dubbo=2.5.3&timestamp=7',
    { address: '10.0.0.1:20880', since: 7, fields: { application: 'shop', group: 'eu', weight: '5' } },
  ],
  [
    'tri://[fd00::1]:50051/a.Stock?weight=0&enabled=false&timestamp=1e99',
    { address: '[fd00::1]:50051', since: null, fields: { protocol: 'tri', weight: '0', status: 'disabled' } },
  ],
  ['rest://ann:secret@host:80/a.Stock?side=provider', { kind: 'dubboProvider', address: 'host:80' }],
  ['consumer://10.0.0.2/a.Stock?category=consumers', { kind: 'dubboConsumer', address: '10.0.0.2' }],
])('reads %s', (url, instance) => expect(ofUrl(url)).toMatchObject(instance));

test('rules, and URLs of other programs, are not instances', () => {
  expect(ofUrl('override://0.0.0.0/a.Stock?application=shop&weight=5')).toBeNull();
  expect(ofUrl('dubbo://h:1/a.Stock?category=routers&side=provider')).toBeNull();
  expect(ofUrl('https://example.com/login?application=shop&side=left', '/crawler/seen')).toBeNull();
  expect(ofUrl('https://example.com/?q=1', '/oauth/providers')).toBeNull();
  expect(ofUrl('http://h:1/a.Stock?application=a&dubbo=2&side=provider', '/')).not.toBeNull();
});

test('reads a discovered instance only where its value repeats its path', () => {
  const value = {
    name: 'pay',
    id: 'x',
    address: 'fd00::2',
    port: null,
    sslPort: 8443,
    registrationTimeUTC: 9,
  };
  expect(ofValue('/any/pay/x', { ...value, enabled: false })).toEqual({
    kind: 'discovery',
    address: '[fd00::2]:8443',
    since: 9,
    fields: { id: 'x', sslPort: '8443', status: 'disabled' },
  });
  expect(ofValue('/any/pay/y', value)).toBeNull();
  expect(ofValue('/any/pay/x', { name: 'pay', id: 'x', address: 'h', port: 1 })).toBeNull();
});

test('reads brokers of old and new releases, but no other host with a port', () => {
  const endpoints = ['INTERNAL://k1:9093', 'EXTERNAL://[fd00::3]:9094'];
  const modern = { host: null, port: -1, endpoints, listener_security_protocol_map: {}, rack: 'a' };
  expect(ofValue('/copy/1', modern)).toMatchObject({
    address: 'k1:9093',
    fields: { id: '1', listener: 'INTERNAL', otherListeners: endpoints[1], rack: 'a' },
  });
  const plain = { host: 'k2', port: 9092, version: 1 };
  expect(ofValue('/brokers/ids/2', plain)?.address).toBe('k2:9092');
  expect(ofValue('/shards/2', plain)).toBeNull();
  expect(ofValue('/shards/2', { endpoints })).toBeNull();
});

test('finds the rules that set a weight or disable a provider', () => {
  const ofRule = (url: string) => overrideOfName('/c', encodeURIComponent(url));
  expect(ofRule('override://10.0.0.1:20880/S?weight=5')).toMatchObject({
    address: '10.0.0.1:20880',
    settings: 'weight=5',
  });
  expect(ofRule('override://0.0.0.0/S?disabled=true')).toMatchObject({ address: null });
  expect([
    ofRule('override://0.0.0.0/S?timeout=5'),
    ofRule('override://h:1/S?weight=5&enabled=false'),
  ]).toEqual([null, null]);
  const rule = 'configs:\n  - addresses: [h]\n    parameters:\n      weight: 7\n';
  expect(overridesOfValue('/r', `enabled: true\n${rule}`)).toMatchObject([{ settings: 'weight=7' }]);
  expect(overridesOfValue('/r', `enabled: false\n${rule}`)).toEqual([]);
  expect(overridesOfValue('/r', rule.replace('weight', '# weight'))).toEqual([]);
  const keys = ['a.S::', 'eu*a.S:1.0', 'shop', 'a.Stock::', 'shop2'];
  expect(keys.filter((key) => isRuleFor(`${key}.configurators`, 'a.S', new Set(['shop'])))).toEqual(
    keys.slice(0, 3),
  );
});

const config = (addresses: string, side: string, weight: number) =>
  `- addresses:${addresses}\n  side: ${side}\n  parameters:\n    weight: ${weight}\n`;

test.each([
  [config(' ["10.0.0.1:1", 10.0.0.2:1]', 'provider', 5), ['10.0.0.1:1 weight=5', '10.0.0.2:1 weight=5']],
  [
    config('\n  - 10.0.0.1:1', 'provider', 5) + config(' [0.0.0.0]', 'provider', 9),
    ['10.0.0.1:1 weight=5', 'null weight=9'],
  ],
  [config('\n  - 10.0.0.1:1', 'provider', 5).replaceAll('\n', '\r\n'), ['10.0.0.1:1 weight=5']],
  [config(' [10.0.0.1:1, 10.0.0.*:1]', 'provider', 5), ['null weight=5']],
  [config(' [10.0.0.1:1]', 'consumer', 5), ['null weight=5']],
])('a rule applies to any provider unless it clearly names some: %j', (configs, expected) => {
  const found = overridesOfValue('/r', `scope: application\nconfigs:\n${configs}`);
  expect(found.map(({ address, settings }) => `${address} ${settings}`)).toEqual(expected);
});
