import { Random } from '../sim/random';
import type { CompanyZnode } from '../support/company-data';
import { dubboApplications, springApplications, type Application, type Instance } from './applications';
import { configZnodes } from './config-znodes';
import { dubboEphemerals, dubboPersistents } from './dubbo-znodes';
import { brokerHost, brokerIds, kafkaTopics, kafkaZnodes, type Topic } from './kafka-znodes';
import { numberedAddress } from './names';
import { jobWorkers, sizesAt, stagingHost, type Sizes } from './sizes';
import { springEphemeral } from './spring-znodes';

/** A healthy company as plain data. The same scale and seed give the same znodes. */
export interface Model {
  readonly sizes: Sizes;
  /** The hosts of the applications. */
  readonly hosts: readonly string[];
  /** Everything that has a session. */
  readonly clients: readonly string[];
  readonly applications: readonly Application[];
  readonly topics: readonly Topic[];
  readonly stagingApplications: readonly Application[];
}

export const stagingRoot = '/staging';
const stagingSizes = { applications: 6, interfaces: 30, urls: 240 };

const addressesIn = (network: string, count: number): string[] =>
  Array.from({ length: count }, (_, index) => numberedAddress(network, index));

export function modelOf(scale = 1, seed = 1): Model {
  const random = new Random(seed);
  const sizes = sizesAt(scale);
  const hosts = addressesIn('10.20', sizes.hosts);
  return {
    sizes,
    hosts,
    clients: [...hosts, ...brokerIds(sizes.brokers).map(brokerHost), ...jobWorkers, stagingHost],
    applications: [
      ...dubboApplications(random, hosts, sizes),
      ...springApplications(random, hosts, sizes.springServices),
    ],
    topics: kafkaTopics(random, sizes),
    stagingApplications: dubboApplications(random, addressesIn('10.90', 8), stagingSizes),
  };
}

export const ephemeralsOf = (application: Application, at: Instance): CompanyZnode[] =>
  application.registration === 'spring'
    ? [springEphemeral(application, at)]
    : dubboEphemerals(application, at);

const applicationZnodes = (applications: readonly Application[]): CompanyZnode[] => [
  ...applications.flatMap((application) => [
    ...(application.registration === 'spring' ? [] : dubboPersistents(application)),
    ...application.instances.flatMap((at) => ephemeralsOf(application, at)),
  ]),
  ...configZnodes(applications),
];

/** A parent that is not listed has an empty value. */
export const productionZnodes = ({ applications, topics, sizes }: Model): CompanyZnode[] => [
  ...applicationZnodes(applications),
  ...kafkaZnodes(topics, sizes.brokers),
];

export const stagingZnodes = ({ stagingApplications }: Model): CompanyZnode[] =>
  applicationZnodes(stagingApplications).map(({ path, value, owner }) => ({
    path: `${stagingRoot}${path}`,
    value,
    ...(owner !== undefined && { owner: stagingHost }),
  }));

/** The providers as the console lists them: each instance once for each interface, at whichever level it registers. */
export const providerCount = ({ applications }: Model): number =>
  applications.reduce((sum, { provides, instances }) => sum + provides.length * instances.length, 0);
