import { joinPath } from '@/lib/protocol/path';
import { isName } from '../values';
import {
  defaultRootOf,
  servicesOf,
  type Applications,
  type DubboInstance,
  type Instances,
} from './applications';
import { readDefinitions } from './definitions';
import { parameterOf, type Entry } from './entries';
import { hostAndPortOf } from './instance';

/** Finds the instances that may provide an interface, and pairs them with the providers that are registered by interface. */

export interface Candidate {
  readonly instance: DubboInstance;
  /** The providers that the same process has registered by interface. */
  readonly twins: readonly Entry[];
  /** Whether the mapping names its application. */
  readonly isMapped: boolean;
  /** The default registry maps the interface to it too. So it belongs there, unless a consumer ignores the group. */
  readonly isForeign: boolean;
}

/** The applications that a znode names as the providers of an interface. They may be outdated. */
export interface Declaration {
  readonly path: string;
  readonly applications: readonly string[];
}

export interface Supply extends Omit<Instances, 'instances'> {
  /** The mapping, the consumers' `provided-by` and the definitions, in that order. */
  readonly declared: readonly Declaration[];
  readonly candidates: readonly Candidate[];
}

export interface SupplyQuery {
  readonly name: string;
  readonly encoded: string;
  readonly providers: readonly Entry[];
  /** The applications that consumers name with `provided-by`. */
  readonly named: readonly string[];
  /** Whether anyone asks for the interface. */
  readonly isWanted: boolean;
}

async function readAll(applications: Applications, query: SupplyQuery): Promise<Supply> {
  const { reader, root } = applications;
  const { name, encoded, providers, named, isWanted } = query;
  const mapped = await applications.mappedTo(name);
  const isUnmapped = mapped?.length === 0 && providers.length === 0 && isWanted && root !== '/';
  const publishers = isUnmapped
    ? (await readDefinitions(reader, root, encoded)).map((one) => one.application)
    : [];
  const names = new Set([...(mapped ?? []), ...named.filter(isName), ...publishers]);
  const found = await Promise.all([...names].map((one) => applications.instancesOf(one)));
  const instances = found.flatMap((one) => one.instances);
  const isShared = ({ isElsewhere, folder }: DubboInstance): boolean =>
    isElsewhere && folder === servicesOf(root);
  const taken = instances.some(isShared) ? await applications.whole.mappedTo(name, defaultRootOf(root)) : [];
  const byAddress = Map.groupBy(instances.length === 0 ? [] : providers, hostAndPortOf);
  return {
    declared: [
      { path: joinPath(root, `mapping/${name}`), applications: mapped ?? [] },
      { path: joinPath(root, encoded), applications: [...new Set(named.filter(isName))] },
      { path: joinPath(root, `metadata/${encoded}`), applications: [...new Set(publishers)] },
    ],
    candidates: instances.map((instance) => {
      const near = [...new Set(instance.addresses)].flatMap((address) => byAddress.get(address) ?? []);
      const twins = near.filter((one) =>
        ['', instance.application].includes(parameterOf(one, 'application')),
      );
      const isForeign =
        twins.length === 0 && isShared(instance) && taken?.includes(instance.application) === true;
      return { instance, twins, isMapped: mapped?.includes(instance.application) === true, isForeign };
    }),
    sources: found.flatMap(({ sources }) => sources),
    isPartial: mapped === undefined || found.some(({ isPartial }) => isPartial),
  };
}

/** A team's role rarely covers the instances. It learns that there are none besides its providers, and nothing else of them. */
export async function readSupply(applications: Applications, query: SupplyQuery): Promise<Supply> {
  const all = await readAll(applications.whole, query);
  if (applications.whole === applications) return all;
  const own = all.candidates.filter(({ isForeign }) => !isForeign);
  if (own.some(({ twins }) => twins.length === 0)) return readAll(applications, query);
  return {
    ...all,
    candidates: own.map((one) => ({ ...one, instance: { ...one.instance, services: null } })),
  };
}
