import type { SampleActivity, SampleRole } from '@/lib/api/sample';
import type { ZooKeeperClient } from '@/lib/client/client';
import { candidate } from './roles/candidate';
import { customer } from './roles/customer';
import { service } from './roles/service';
import { subscriber } from './roles/subscriber';
import { visitor } from './roles/visitor';
import { worker } from './roles/worker';

/** The sample clients. Each role is a standalone program that also serves as an example. */

/** Runs until its client is closed or something fails. */
type Play = (
  client: ZooKeeperClient,
  name: string,
  say: (doing: SampleActivity, detail?: string) => void,
) => Promise<never>;

interface Role {
  readonly play: Play;
  readonly recipe: string;
  /** The znode that shows its activity, relative to the clients' root. */
  readonly path: string;
  readonly count: number;
}

export interface SampleClientSpec extends Omit<Role, 'count'> {
  readonly name: string;
  readonly role: SampleRole;
}

/**
 * Together 15 sessions. Visitors read 20 times a second and customers write twice; the others make a few requests a second.
 * Together the clients send about 36 requests a second, 3 of them writes.
 */
const roles: Readonly<Record<SampleRole, Role>> = {
  worker: { play: worker, recipe: 'Lock', path: '/locks/nightly-report', count: 3 },
  candidate: { play: candidate, recipe: 'LeaderElection', path: '/election', count: 3 },
  service: { play: service, recipe: 'registerInstance', path: '/services/checkout', count: 3 },
  subscriber: { play: subscriber, recipe: 'Configuration', path: '/configuration', count: 2 },
  customer: { play: customer, recipe: 'OrderedIds', path: '/order-numbers', count: 2 },
  visitor: { play: visitor, recipe: 'Configuration', path: '/configuration', count: 2 },
};

export const sampleClientSpecs: readonly SampleClientSpec[] = Object.entries(roles).flatMap(
  ([role, { count, ...rest }]) =>
    Array.from({ length: count }, (_, index) => ({
      ...rest,
      name: `${role}-${index + 1}`,
      role: role as SampleRole,
    })),
);
