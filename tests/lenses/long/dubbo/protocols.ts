import type { Cause } from '../../../support/lens-trees/dubbo-calls';
import { both, carts, provider3, type Provider, type Scene, type ServiceSettings, type Setup } from './scene';

// Applications with two protocols. Only one port names the instance.

const protocols = ['tri:50051', 'dubbo:20880'];
const v1 = { version: '1.0.0' };

function scenesOf(provider: string, hasUrls: boolean): Scene[] {
  const scene = (
    name: string,
    offer: ServiceSettings,
    asks: ServiceSettings,
    outcomes: Scene['outcomes'],
  ): Scene => ({
    name: `${name}, ${provider}`,
    offers: { [provider]: { ...v1, ...offer } },
    asks: { ...v1, ...asks },
    outcomes: hasUrls ? outcomes : { cart3: outcomes.cart3 ?? null },
  });
  const tri = { protocol: 'tri' };
  const dubbo = { protocol: 'dubbo' };
  const v2 = { version: '2.0.0' };
  return [
    scene('any protocol', {}, {}, both(null)),
    scene('any protocol other version', {}, v2, both('version')),
    scene('dubbo of two', {}, dubbo, both(null)),
    // Dubbo 2.7 has no library for tri.
    scene('tri of two', {}, tri, { cart2: 'protocol', cart3: null }),
    scene('only tri', tri, {}, { cart2: 'protocol', cart3: null }),
    scene('only tri other version', tri, v2, both('version')),
    scene('only tri dubbo requested', tri, dubbo, both('protocol')),
    scene('only dubbo', dubbo, {}, both(null)),
    scene('only dubbo other version', dubbo, v2, both('version')),
    scene('only dubbo tri requested', dubbo, tri, both('protocol')),
  ];
}

const sharingPort = (provider: Provider): Provider => ({
  ...provider,
  properties: { ...provider.properties, 'dubbo.protocol.ext-protocol': 'tri' },
});

/** The extra protocol is only in an instance's metadata. A URL's `ext.protocol` does not satisfy a consumer. */
const sharedPortScenes = (provider: string, tri: Cause | null): Scene[] =>
  Object.entries<Cause | null>({ dubbo: null, tri, grpc: 'protocol' }).map(([protocol, cart3]) => ({
    name: `${protocol} requested, ${provider}`,
    offers: { [provider]: {} },
    asks: { protocol },
    outcomes: { cart3 },
  }));

export const twoProtocols: Setup = {
  name: 'protocols',
  providers: {
    'by-both': { ...provider3('all'), protocols },
    'by-instance-local': { ...provider3('instance'), protocols: protocols.toReversed() },
    'by-instance-remote': { ...provider3('instance', 'remote'), protocols },
    'one-port-interface': sharingPort(provider3('interface')),
    'one-port-both': sharingPort(provider3('all')),
    'one-port-instance': sharingPort(provider3('instance', 'remote')),
  },
  consumers: carts,
  scenes: [
    ...scenesOf('by-both', true),
    ...scenesOf('by-instance-local', false),
    ...scenesOf('by-instance-remote', false),
    ...sharedPortScenes('one-port-interface', 'protocol'),
    ...sharedPortScenes('one-port-both', null),
    ...sharedPortScenes('one-port-instance', null),
  ],
};
