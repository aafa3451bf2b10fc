import type { QuorumConfig, ServerId } from './contract';

/**
 * The voters under which writes may have been committed last (`safeResizeEnabled`). The first list is that of the last
 * leader that is known to have served. Any others are those of later leaders, which may have served.
 */
export type VoterLists = readonly VoterList[];
/** In ascending order, and never empty. */
export type VoterList = readonly ServerId[];

export const votersOf = (config: QuorumConfig): VoterList => [...config.voters].sort((a, b) => a - b);

export const isSameList = (a: VoterList, b: VoterList): boolean => a.join() === b.join();

/** Returns the lists with `own` as the last one, and the first one still first. */
export function withList([first, ...later]: VoterLists, own: VoterList): VoterLists {
  if (first === undefined) return [own];
  const between = later.filter((list) => !isSameList(list, own) && !isSameList(list, first));
  return between.length === 0 && isSameList(first, own) ? [own] : [first, ...between, own];
}

/**
 * Whether these servers are a majority of the list, or exactly half of it with its lowest id. Any two such sets have a
 * server in common, so one of them has every committed write and no second leader can be established. The half lets two
 * members shrink to one.
 */
export function isDecisive(list: VoterList, serverIds: ReadonlySet<ServerId>): boolean {
  const twice = list.filter((id) => serverIds.has(id)).length * 2;
  return twice > list.length || (twice === list.length && serverIds.has(list[0]!));
}

/** A comment line, which Apache's server and earlier releases skip in the text of a config. */
export const formatVoterLists = (lists: VoterLists): string => `# voters=${lists.join(' ')}`;

/** Returns null if the text has no valid line. */
export function findVoterLists(text: string): VoterLists | null {
  const lists = /^# voters=([\d, ]{1,10000})$/m.exec(text)?.[1]!.split(' ');
  if (lists?.every((list) => /^\d{1,3}(,\d{1,3})*$/.test(list)) !== true) return null;
  return lists.map((list) => [...new Set(list.split(',').map(Number))].sort((a, b) => a - b));
}

export const nameServers = (ids: readonly ServerId[]): string =>
  `${ids.length === 1 ? 'server' : 'servers'} ${ids.toSorted((a, b) => a - b).join(', ')}`;
