import { registryFilterOf, type RegistryView } from '@/lib/api/applications/registry-filter';
import type { Directory, InterfaceSummary, Registered } from './directory';

/** Filters a registry, and groups it by application or by host. */

export const listedMax = 500;
const relatedMax = 3;

interface Group {
  readonly name: string;
  readonly related: string[];
  readonly relatedTotal: number;
  readonly provides: number;
  readonly consumes: number;
}

export interface Listing {
  readonly view: RegistryView;
  readonly totals: Record<RegistryView, number>;
  readonly interfaces: InterfaceSummary[];
  readonly groups: Group[];
  readonly entries: Registered[];
}

/** Puts 10.0.0.9 before 10.0.0.10. */
const { compare } = new Intl.Collator('en', { numeric: true });

export function distinct(
  field: 'interface' | 'application' | 'host',
  ...lists: readonly (readonly Registered[])[]
): Set<string> {
  const names = new Set<string>();
  for (const list of lists) for (const one of list) names.add(one[field]);
  return names;
}

function groupsOf(
  field: 'application' | 'host',
  providers: readonly Registered[],
  consumers: readonly Registered[],
): Group[] {
  const provided = Map.groupBy(providers, (one) => one[field]);
  const consumed = Map.groupBy(consumers, (one) => one[field]);
  const names = [...new Set([...provided.keys(), ...consumed.keys()])].sort(compare);
  return names.slice(0, listedMax).map((name) => {
    const provides = provided.get(name) ?? [];
    const consumes = consumed.get(name) ?? [];
    const related = [...distinct(field === 'host' ? 'application' : 'host', provides, consumes)].filter(
      Boolean,
    );
    return {
      name,
      related: related.sort(compare).slice(0, relatedMax),
      relatedTotal: related.length,
      provides: distinct('interface', provides).size,
      consumes: distinct('interface', consumes).size,
    };
  });
}

export function listRegistry(directory: Directory, view: RegistryView, filter: string): Listing {
  const matches = registryFilterOf(filter);
  const providers = directory.providers.filter(matches);
  const consumers = directory.consumers.filter(matches);
  const used = distinct('interface', providers, consumers);
  // An interface matches by its name even if nothing is registered for it.
  const interfaces = directory.interfaces.filter(
    ({ name }) => used.has(name) || matches({ interface: name }),
  );
  const field = view === 'applications' ? 'application' : view === 'hosts' ? 'host' : null;
  return {
    view,
    totals: {
      interfaces: interfaces.length,
      applications: distinct('application', providers, consumers).size,
      hosts: distinct('host', providers, consumers).size,
      providers: providers.length,
      consumers: consumers.length,
    },
    interfaces: view === 'interfaces' ? interfaces.slice(0, listedMax) : [],
    groups: field === null ? [] : groupsOf(field, providers, consumers),
    entries: (view === 'providers' ? providers : view === 'consumers' ? consumers : []).slice(0, listedMax),
  };
}
