import { expect, test } from 'vitest';
import { type Installation, installations } from '../../../../../../interop/everyday/installations';
import type { Balancing } from '../balancer';
import { calmDay, type Day, type Site } from './calm';
import { faultlessEvents } from './events';

/**
 * `CALM_SEEDS=50` runs each event more often.
 *
 * An ensemble without a fault must never be amber or red, on any installation of the manual.
 */
const seeds = Number(process.env.CALM_SEEDS ?? 1);

const products = {
  '3.4.10': '3.4',
  '3.4.14': '3.4',
  '3.5': '3.5',
  '3.6': '3.8',
  '3.7': '3.8',
  '3.9': '3.9',
} as const;

/** The model has no AdminServer, which reports the same figures as `mntr`. */
function siteOf({ release, words, hasAdminServer, through, hasClosedRoot }: Installation): Site {
  const product = products[release];
  const isOpen = words === 'all' || product === '3.4';
  return {
    product,
    whitelist: isOpen ? null : hasAdminServer ? ['srvr', 'mntr', 'conf'] : ['srvr'],
    through: through === 'balancer' ? 'random' : (through ?? null),
    readsConfig: product !== '3.4' && hasClosedRoot !== true,
  };
}

const behind = (through: Balancing, name: string, whitelist: Site['whitelist']) =>
  [`a ${through} balancer, ${name}`, { product: '3.9', whitelist, through, readsConfig: true }] as const;

const sites: readonly (readonly [string, Site])[] = [
  ...installations.map((one) => [one.name, siteOf(one)] as const),
  behind('random', 'only srvr', ['srvr']),
  behind('random', 'srvr and mntr', ['srvr', 'mntr']),
  behind('sticky', 'only srvr', ['srvr']),
  behind('sticky', 'all words', null),
];

test.each(sites)(
  'an ensemble without a fault is never amber or red: %s',
  async (name, site) => {
    const days: Day[] = [];
    for (const [index, event] of faultlessEvents.entries())
      for (let seed = 1; seed <= seeds; seed += 1)
        days.push(await calmDay(site, event, 1_000 * seed + 37 * index + name.length));
    const sum = (figure: 'seconds' | 'unknownSeconds') => days.reduce((all, day) => all + day[figure], 0);
    console.log(
      `${name}: ${((100 * sum('unknownSeconds')) / sum('seconds')).toFixed(1)} % of the time is unknown.`,
    );
    expect(days.flatMap(({ errors }) => errors)).toEqual([]);
  },
  600_000,
);
