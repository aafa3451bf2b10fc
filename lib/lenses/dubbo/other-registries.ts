import { ifRead } from '../unread';
import type { Applications } from './applications';
import { parameterOf, type Entry } from './entries';
import { referenceOf } from './matching';
import { isUnmet, readInterface, type Demand, type Interface } from './read-interface';

/** A consumer can subscribe to several registries. It then has a znode in each, and needs a provider in only one. */

/** One reference of one process has the same timestamp in all its registries. */
const identityOf = (consumer: Entry): string =>
  JSON.stringify([
    consumer.address,
    parameterOf(consumer, 'application'),
    parameterOf(consumer, 'timestamp'),
    referenceOf(consumer),
  ]);

function split(demand: Demand, others: ReadonlySet<string>): Demand[] {
  const moved = demand.consumers.filter((one) => others.has(identityOf(one)));
  if (!isUnmet(demand) || moved.length === 0) return [demand];
  const verdict = {
    reason: 'otherRegistry',
    addresses: [],
    applications: [],
    differences: [],
    ignoresDefaults: false,
    route: null,
  } as const;
  const parts = [
    { ...demand, consumers: demand.consumers.filter((one) => !others.has(identityOf(one))) },
    { ...demand, consumers: moved, verdict },
  ];
  return parts.filter(({ consumers }) => consumers.length > 0);
}

/** Takes back the verdict on the consumers that a neighbouring registry may serve. A role learns only that fact. */
export async function withOtherRegistries(
  applications: Applications,
  encoded: string,
  own: Interface,
): Promise<Interface> {
  if (!own.demands.some(isUnmet)) return own;
  const others = new Set<string>();
  for (const neighbour of applications.whole.neighbours()) {
    const there = await ifRead(() => readInterface(neighbour, encoded), null);
    const unmet = new Set(there?.demands.filter(isUnmet).flatMap(({ consumers }) => consumers));
    for (const consumer of there?.consumers ?? []) if (!unmet.has(consumer)) others.add(identityOf(consumer));
  }
  return { ...own, demands: own.demands.flatMap((demand) => split(demand, others)) };
}
