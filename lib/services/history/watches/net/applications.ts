import { applicationOutcomes, type ApplicationDifference } from '@/lib/api/watch-differences';
import type { NetZnode } from './net-changes';
import { changedParameters, isOfRelease } from './parameters';
import type { Registration } from './registration';

/** Sums up changed registrations by application: how many instances it had and has, and which left or joined. Pure. */

/** A side is null if the znode did not exist. */
export interface Registered {
  readonly znode: NetZnode;
  readonly before: Registration | null;
  readonly after: Registration | null;
}

export type Sibling = Pick<Registration, 'application' | 'address' | 'service'>;
/** Returns the registrations of a folder that did not change, or undefined if they were not read. */
export type Unchanged = (folder: string) => readonly Sibling[] | undefined;

export interface Application {
  readonly line: ApplicationDifference;
  readonly znodes: readonly NetZnode[];
  /** All addresses whose registration changed. `line` lists only the first `listedMax`. */
  readonly addresses: readonly string[];
}

const listedMax = 50;

const anyOf = ({ before, after }: Registered): Registration => (after ?? before)!;
const sideOf = (all: readonly Registered[], side: 'before' | 'after'): Registration[] =>
  all.flatMap((one) => one[side] ?? []);
const addressesOf = (all: readonly Sibling[]): Set<string> => new Set(all.map(({ address }) => address));

/** Dubbo's URLs name their application. Other registrations are grouped by folder, because their values may be unknown. */
function applicationKey(one: Registered): string {
  const { unit, registry, application, folder, service } = anyOf(one);
  return service === '' ? folder : [unit, registry, application].join('\0');
}

export const byApplication = (all: readonly Registered[]): Registered[][] => [
  ...Map.groupBy(all, applicationKey).values(),
];

/** Whether each of its services has as many instances as before, whatever the unchanged ones are. */
function isBalanced(own: readonly Registered[]): boolean {
  const countsOf = (all: readonly Registration[]): string => {
    const services = [...Map.groupBy(all, ({ service }) => service)];
    const counts = services.map(([service, ones]) => `${service} ${ones.length} ${addressesOf(ones).size}`);
    return [addressesOf(all).size, ...counts.sort()].join('\n');
  };
  return countsOf(sideOf(own, 'before')) === countsOf(sideOf(own, 'after'));
}

const foldersOf = (own: readonly Registered[]): string[] => [...new Set(own.map((one) => anyOf(one).folder))];

/** Returns the folders whose unchanged registrations the application's line needs. */
export const foldersToRead = (own: readonly Registered[]): string[] =>
  anyOf(own[0]!).unit === 'consumers' || isBalanced(own) ? [] : foldersOf(own);

function outcomeOf(
  growth: number,
  {
    unit,
    left,
    lostServices,
    parameters,
  }: Pick<ApplicationDifference, 'unit' | 'left' | 'lostServices' | 'parameters'>,
): ApplicationDifference['outcome'] {
  if (growth < 0) return 'fewer';
  if (lostServices.length > 0) return 'lostServices';
  // Kafka assigns replicas by broker id, so a broker with another id does not replace the one that left.
  if (unit === 'brokers' && left.length > 0) return 'lostBrokers';
  if (!parameters.every(isOfRelease)) return 'changed';
  return growth > 0 ? 'more' : parameters.length > 0 ? 'newRelease' : 'back';
}

type Counts = ReadonlyMap<string, number>;

const countsByService = (all: readonly Sibling[]): Counts =>
  new Map(
    [...Map.groupBy(all, ({ service }) => service)].map(([service, ones]) => [
      service,
      addressesOf(ones).size,
    ]),
  );

interface Context {
  readonly unchanged: Unchanged;
  /** The registrations that came and went, by `applicationKey`. */
  readonly departed: ReadonlyMap<string, readonly Registered[]>;
  /** Whether any application provides the service in this folder now. */
  readonly isProvided: (folder: string, service: string) => boolean;
}

function applicationOf(
  own: readonly Registered[],
  { unchanged, departed, isProvided }: Context,
): Application {
  const before = sideOf(own, 'before');
  const after = sideOf(own, 'after');
  const { unit, application, service } =
    [...after, ...before].find(({ parameters }) => parameters !== null) ?? anyOf(own[0]!);
  const lists = foldersToRead(own).map(unchanged);
  const isCounted = lists.length > 0 && !lists.includes(undefined);
  const stayed = lists
    .flatMap((list) => list ?? [])
    .filter((one) => service === '' || one.application === application);
  const was = addressesOf([...stayed, ...before]);
  const is = addressesOf([...stayed, ...after]);
  const had = countsByService([...stayed, ...before]);
  const has = countsByService([...stayed, ...after]);
  const lostServices = [...Map.groupBy(before, (one) => one.service)].flatMap(([name, [first]]) => {
    const counts = { before: had.get(name)!, after: has.get(name) ?? 0 };
    const isLast = counts.after === 0 && !isProvided(first!.folder, name);
    // An instance that left reduces each of its services by one. Report only a service that lost more than that.
    const isWorse = counts.after - counts.before < Math.min(0, is.size - was.size);
    return name === '' || unit !== 'providers' || !(isLast || isWorse) ? [] : { name, ...counts, isLast };
  });
  const added = was.size === 0 || service === '' ? [] : [...has.keys()].filter((name) => !had.has(name));
  const parameters = [
    ...changedParameters(before, after),
    ...added.map((name) => ({ field: 'interface', after: name, instances: has.get(name)! })),
  ];
  const addresses = [...addressesOf([...before, ...after])].sort((one, other) =>
    one.localeCompare(other, 'en', { numeric: true }),
  );
  const listed = (isWanted: (address: string) => boolean) => addresses.filter(isWanted).slice(0, listedMax);
  const folders = foldersOf(own).sort();
  const left = listed((address) => !is.has(address));
  // Instances that a deployment added may have failed much later. They have no net change, but they date the loss.
  const later = is.size < was.size ? (departed.get(applicationKey(own[0]!)) ?? []) : [];
  const line: ApplicationDifference = {
    name: application,
    unit,
    outcome: outcomeOf(is.size - was.size, { unit, left, lostServices, parameters }),
    at: [...own, ...later].reduce((latest, { znode }) => Math.max(latest, znode.atMs), 0),
    before: isCounted ? was.size : null,
    after: isCounted ? is.size : null,
    left,
    joined: listed((address) => !was.has(address)),
    stayed: listed((address) => was.has(address) && is.has(address)),
    addresses: addresses.length,
    departed: [...addressesOf(sideOf(later, 'before'))]
      .filter((one) => !was.has(one) && !is.has(one))
      .slice(0, listedMax),
    lostServices: lostServices
      .sort((one, other) => Number(other.isLast) - Number(one.isLast))
      .slice(0, listedMax),
    parameters: parameters.slice(0, listedMax),
    folders: folders.slice(0, listedMax),
    folderCount: folders.length,
  };
  return { line, addresses, znodes: own.map(({ znode }) => znode) };
}

const rankOf = ({ line }: Application): number => applicationOutcomes.indexOf(line.outcome);
const isUnserved = ({ line }: Application): number =>
  Number(line.after === 0 || line.lostServices[0]?.isLast === true);

/** Dubbo 3 can register an instance both by interface and by application. Only the more severe of the two rows is kept. */
function withoutTwins(sorted: readonly Application[]): Application[] {
  const keyOf = ({ line, addresses }: Application): string =>
    [line.unit === 'consumers', line.name, ...addresses].join('\0');
  return [...Map.groupBy(sorted, keyOf).values()].flatMap((same) => {
    const isTwin = same.length === 2 && same[0]!.line.unit !== same[1]!.line.unit;
    return isTwin ? [{ ...same[0]!, znodes: same.flatMap(({ znodes }) => znodes) }] : same;
  });
}

/** Takes the result of `byApplication`. Losses come first. */
export function applicationsOf(
  groups: readonly (readonly Registered[])[],
  unchanged: Unchanged,
  gone: readonly Registered[],
): Application[] {
  const departed = Map.groupBy(gone, applicationKey);
  const provided = new Set(
    groups.flatMap((own) => sideOf(own, 'after').map(({ folder, service }) => `${folder}\0${service}`)),
  );
  const isProvided = (folder: string, service: string): boolean =>
    provided.has(`${folder}\0${service}`) ||
    (unchanged(folder)?.some((one) => one.service === service) ?? true);
  const all = groups.map((own) => applicationOf(own, { unchanged, departed, isProvided }));
  const isInstances = ({ line }: Application): number => Number(line.unit === 'instances');
  all.sort(
    (one, other) =>
      isUnserved(other) - isUnserved(one) ||
      rankOf(one) - rankOf(other) ||
      one.line.name.localeCompare(other.line.name, 'en') ||
      isInstances(one) - isInstances(other),
  );
  return withoutTwins(all);
}
