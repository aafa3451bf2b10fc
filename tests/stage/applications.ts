import type { Random } from '../sim/random';
import { startedAt } from '../support/company-data';
import { dubboName, interfaceName, methodNames, springName } from './names';
import type { Sizes } from './sizes';

/** Generates which applications exist, where they run, and which interfaces they provide and consume. */

/**
 * Dubbo 2.7 registers by `interface`. Dubbo 3.3 registers at both levels (`all`), or only by application (`instance`).
 * The names are those of Dubbo's `register-mode`.
 */
const registerModes = ['all', 'interface', 'instance'] as const;
export type Registration = (typeof registerModes)[number] | 'spring';

export interface DubboInterface {
  readonly name: string;
  readonly methods: readonly string[];
  readonly version: string;
  readonly group: string | null;
}

export interface Instance {
  /** The host whose session owns its ephemerals. */
  readonly host: string;
  /** The address that it registers: that of its host, or of a pod. */
  readonly address: string;
  readonly port: number;
  readonly pid: number;
  readonly startedAt: number;
}

export interface Application {
  readonly name: string;
  readonly registration: Registration;
  readonly provides: DubboInterface[];
  readonly consumes: DubboInterface[];
  readonly instances: readonly Instance[];
}

const instanceCounts = [2, 2, 2, 3, 3, 3, 4, 4, 6] as const;

/** Prefers the first items, as a few applications and interfaces are much larger than the rest. */
export const pickSkewed = <Item>(random: Random, items: readonly Item[]): Item =>
  items[Math.floor(items.length * random.next() ** 2)]!;

function instancesOn(random: Random, hosts: readonly string[], port: number, count: number): Instance[] {
  const chosen = random.shuffled(hosts).slice(0, count);
  return chosen.map((host) => ({
    host,
    address: host,
    port,
    pid: random.int(1_000, 60_000),
    startedAt: startedAt - random.int(0, 30 * 86_400_000),
  }));
}

function addInterface(random: Random, { name, provides }: Application): void {
  provides.push({
    name: interfaceName(name, provides.length),
    methods: random.shuffled(methodNames).slice(0, random.int(2, 10)).sort(),
    version: random.pick(['1.0.0', '1.0.0', '1.0.0', '2.0.0']),
    group: random.chance(0.2) ? 'core' : null,
  });
}

/** Adds consumers until they have exactly `urls` URLs. Each instance of a consumer registers one. */
function addConsumers(random: Random, applications: readonly Application[], urls: number): void {
  const offers = applications.flatMap((provider) => provider.provides.map((one) => ({ provider, one })));
  let left = urls;
  const consume = ({ provider, one }: (typeof offers)[number]): boolean => {
    const consumer = random.pick(applications);
    const rest = left - consumer.instances.length;
    // Dubbo 2.7 cannot find a provider that registers only by application.
    const canFind = consumer.registration !== 'interface' || provider.registration !== 'instance';
    // No application has a single instance, so none could register a single last URL.
    const fits = rest === 0 || rest > 1;
    if (consumer === provider || !canFind || !fits || consumer.consumes.includes(one)) return false;
    consumer.consumes.push(one);
    left = rest;
    return true;
  };
  // Without a consumer, an interface that is registered by application has no znode in the registry. The first
  // interface of every application has one too, so that stopping any application is a problem.
  const needed = offers.filter(
    ({ provider, one }) => provider.registration === 'instance' || one === provider.provides[0],
  );
  for (const offer of needed) {
    if (left === 0) throw new RangeError(`${urls} URLs are too few for the consumers.`);
    while (!consume(offer));
  }
  const byPopularity = random.shuffled(offers);
  while (left > 0) consume(pickSkewed(random, byPopularity));
}

export function dubboApplications(
  random: Random,
  hosts: readonly string[],
  sizes: Pick<Sizes, 'applications' | 'interfaces' | 'urls'>,
): Application[] {
  const applications = Array.from({ length: sizes.applications }, (_, index): Application => {
    // The first two have three and two instances, with which any number of URLs can be reached.
    const count = [3, 2][index] ?? random.pick(instanceCounts);
    return {
      name: dubboName(index),
      registration: registerModes[index % registerModes.length]!,
      provides: [],
      consumes: [],
      instances: instancesOn(random, hosts, 20_880 + index, count),
    };
  });
  for (const application of applications) addInterface(random, application);
  for (let count = applications.length; count < sizes.interfaces; count += 1)
    addInterface(random, random.chance(0.7) ? random.pick(applications) : pickSkewed(random, applications));
  const providerUrls = applications
    .filter(({ registration }) => registration !== 'instance')
    .reduce((sum, { provides, instances }) => sum + provides.length * instances.length, 0);
  addConsumers(random, applications, sizes.urls - providerUrls);
  return applications;
}

export function springApplications(random: Random, hosts: readonly string[], count: number): Application[] {
  return Array.from({ length: count }, (_, index) => ({
    name: springName(index),
    registration: 'spring',
    provides: [],
    consumes: [],
    instances: instancesOn(random, hosts, 8_100 + index, random.pick(instanceCounts)),
  }));
}
