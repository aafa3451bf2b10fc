import type { Cause } from '../../../support/lens-trees/dubbo-calls';
import { carts, provider3, type Scene, type ServiceSettings, type Setup } from './scene';

// A consumer's version, group, classifier and protocol against those of one provider, for each kind of registration.

type Outcome = Cause | null;
/** The outcomes of Dubbo 2.7, and of Dubbo 3.3 by interface and by application. */
type Outcomes = readonly [Outcome, Outcome, Outcome];
type Pair = readonly [
  name: string,
  offer: ServiceSettings,
  asks: ServiceSettings,
  outcomes: Outcomes,
  otherError?: string,
];

const always = (outcome: Outcome): Outcomes => [outcome, outcome, outcome];

const v1 = { version: '1.0.0' };
const gray = { group: 'gray' };

const pairs: readonly Pair[] = [
  ['nothing set', {}, {}, always(null)],
  ['version equal', v1, v1, always(null)],
  ['version other', v1, { version: '2.0.0' }, always('version')],
  ['version not requested', v1, {}, always('version')],
  ['version not offered', {}, v1, always('version')],
  ['version star', v1, { version: '*' }, always(null)],
  // A consumer that fails with `*` has accepted the provider, which then rejects the `*` in the request.
  ['version star not offered', {}, { version: '*' }, ['version', null, 'version'], 'Fail to decode request'],
  ['version list', v1, { version: '1.0.0,2.0.0' }, ['version', 'version', null]],
  ['version list other', v1, { version: '2.0.0,3.0.0' }, always('version')],
  ['version star offered', { version: '*' }, v1, always('version')],
  ['group equal', gray, gray, always(null)],
  ['group other', gray, { group: 'blue' }, always('group')],
  ['group not requested', gray, {}, always('group')],
  ['group not offered', {}, gray, always('group')],
  ['group star', gray, { group: '*' }, always(null)],
  ['group star not offered', {}, { group: '*' }, ['group', null, null], 'Not found exported service'],
  ['group list', gray, { group: 'blue,gray' }, always(null)],
  ['group list other', gray, { group: 'blue,green' }, always('group')],
  ['group list not offered', {}, { group: 'blue,gray' }, always('group')],
  ['key equal', { ...gray, ...v1 }, { ...gray, ...v1 }, always(null)],
  ['key other version', { ...gray, ...v1 }, { ...gray, version: '2.0.0' }, always('version')],
  ['classifier equal', { classifier: 'eu' }, { classifier: 'eu' }, always(null)],
  ['classifier other', { classifier: 'eu' }, { classifier: 'us' }, ['classifier', null, null]],
  ['classifier not requested', { classifier: 'eu' }, {}, always(null)],
  ['classifier not offered', {}, { classifier: 'eu' }, ['classifier', null, null]],
  ['classifier star', { classifier: 'eu' }, { classifier: '*' }, always(null)],
  ['protocol equal', {}, { protocol: 'dubbo' }, always(null)],
  ['protocol other', {}, { protocol: 'tri' }, always('protocol')],
  ['protocol list', {}, { protocol: 'tri,dubbo' }, always(null)],
  ['protocol list other', {}, { protocol: 'tri,grpc' }, always('protocol')],
  ['protocol star', {}, { protocol: '*' }, always('protocol'), 'No such extension'],
  ['enabled true', { enabled: 'true' }, {}, always(null)],
  ['enabled false', { enabled: 'false' }, {}, always('disabled')],
  ['disabled false', { disabled: 'false' }, {}, always(null)],
  ['disabled true', { disabled: 'true' }, {}, always('disabled')],
  ['weight zero', { weight: '0' }, {}, always(null)],
];

const scenesOf = (
  provider: string,
  outcomesOf: (outcomes: Outcomes) => Scene['outcomes'],
  only = /./,
): Scene[] =>
  pairs
    .filter(([name]) => only.test(name))
    .map(([name, offer, asks, outcomes, otherError]) => ({
      name: `${name}, ${provider}`,
      offers: { [provider]: offer },
      asks,
      outcomes: outcomesOf(outcomes),
      otherError,
    }));

const byInterface = ([cart2, cart3]: Outcomes) => ({ cart2, cart3 });
const byApplication = ([, , cart3]: Outcomes) => ({ cart3 });
/** Dubbo 3 prefers a matching instance to a URL. */
const byBoth = ([cart2, , cart3]: Outcomes) => ({ cart2, cart3 });
const basics = /^(version|group) (equal|other)|^key|abled/;

export const matching: Setup = {
  name: 'matching',
  providers: {
    'by-interface': provider3('interface'),
    'by-both': provider3('all'),
    'by-instance-remote': provider3('instance', 'remote'),
    'by-instance-local': provider3('instance'),
    'by-dubbo2': { release: '2.7.23' },
  },
  consumers: carts,
  scenes: [
    ...scenesOf('by-interface', byInterface),
    ...scenesOf('by-dubbo2', byInterface, basics),
    ...scenesOf('by-both', byBoth),
    ...scenesOf('by-instance-remote', byApplication),
    ...scenesOf('by-instance-local', byApplication, basics),
  ],
};
