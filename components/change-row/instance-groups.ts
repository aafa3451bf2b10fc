import { pauseMaxMs } from '@/lib/api/change-groups';
import type { ChangeRow } from '@/lib/api/changes';
import { groupBy } from '@/lib/base/group-by';
import { registeredName } from '@/lib/api/applications/registered-name';
import { urlOfName } from '@/lib/base/url-names';
import { nodeName, parentPath } from '@/lib/protocol/path';
import { kindOfEvent, type ChangeItem } from './change-item';

/** Finds the znodes with which one instance joins or leaves, such as one for each of its Dubbo interfaces. Pure. */

export interface InstanceMove {
  /** Empty if the registration names none. */
  readonly application: string;
  readonly address: string;
  readonly hasJoined: boolean;
}

export interface InstanceGroup {
  readonly instance: InstanceMove;
  /** Newest first. */
  readonly items: [ChangeItem, ...ChangeItem[]];
}

interface Registration extends InstanceMove {
  readonly item: ChangeItem;
  readonly path: string;
  /** Whether this console made the change, and for whom. */
  readonly origin: string;
  /** The client's address, because one process can have several sessions. Watches learn it only for some changes. */
  readonly client?: string | null;
}

function namesOf(path: string, isEphemeral: boolean): ChangeRow['instance'] {
  const address = registeredName(path, isEphemeral)?.name;
  if (address === undefined) return undefined;
  const url = urlOfName(nodeName(path));
  if (url === null) return { application: nodeName(parentPath(path)), address };
  return { application: url.parameters.find(([key]) => key === 'application')?.[1] ?? '', address };
}

export function registrationOf(item: ChangeItem): Registration | null {
  if (item.kind === 'gap') return null;
  if (item.kind === 'seen') {
    const { kind, path, stat } = item.row.event;
    const isEphemeral = ((stat ?? item.row.before)?.ephemeralOwner ?? '0x0') !== '0x0';
    const names = ['create', 'delete'].includes(kindOfEvent[kind] ?? '') && namesOf(path, isEphemeral);
    return names ? { ...names, item, path, hasJoined: kind === 'created', origin: 'watch' } : null;
  }
  const { kind, path, outcome, undoneBy, instance, recorded, client, name, reason, job, undoes } =
    item.change;
  if ((kind !== 'create' && kind !== 'delete') || outcome !== 'done' || undoneBy !== null) return null;
  const names = instance ?? namesOf(path, recorded?.ephemeral === true || recorded?.sessionEnded === true);
  const origin = JSON.stringify([!recorded, recorded?.own, name, reason, job, undoes !== null]);
  return names ? { ...names, item, path, hasJoined: kind === 'create', origin, client } : null;
}

const hostOf = (address: string): string => address.replace(/:\d+$/, '');

/** Splits the registrations of one application on one host by port. Consumers have none, and join the only provider. */
function instancesOf(all: readonly Registration[]): Registration[][] {
  const addresses = new Set(all.map(({ address }) => address).filter((one) => one !== hostOf(one)));
  const [only] = addresses.size === 1 ? addresses : [];
  const named = all.map((one) => ({ ...one, address: only ?? one.address }));
  return [...groupBy(named, ({ address }) => address).values()];
}

interface Burst {
  /** By parent, address and version. A restart changes the timestamp in a URL, but none of these. */
  readonly registrations: Map<string, Registration>;
  at: number;
  client: string | null;
}

/** Returns the registrations of one application on one host that came or went at about the same time. */
function burstsOf(items: readonly ChangeItem[]): Registration[][] {
  const all = new Map<string, Burst[]>();
  for (const one of items.flatMap((item) => registrationOf(item) ?? [])) {
    const { application, address, hasJoined, origin, path, client = null, item } = one;
    const key = JSON.stringify([application, hostOf(address), hasJoined, origin]);
    const bursts = all.get(key) ?? [];
    all.set(key, bursts);
    const place = `${parentPath(path)} ${address} ${registeredName(path, true)?.variant}`;
    let burst = bursts.findLast((known) => client === null || (known.client ?? client) === client);
    if (burst === undefined || burst.at - item.at > pauseMaxMs.instance || burst.registrations.has(place)) {
      burst = { registrations: new Map(), at: item.at, client };
      bursts.push(burst);
    }
    burst.registrations.set(place, one);
    burst.at = item.at;
    burst.client ??= client;
  }
  return [...all.values()].flat().map(({ registrations }) => [...registrations.values()]);
}

/** Takes items newest first. Returns the group of each item that is in one. */
export function instanceGroupsOf(items: readonly ChangeItem[]): Map<ChangeItem, InstanceGroup> {
  const found = new Map<ChangeItem, InstanceGroup>();
  for (const [first, ...others] of burstsOf(items).flatMap(instancesOf)) {
    if (first === undefined || others.length === 0) continue;
    const { application, address, hasJoined } = first;
    const group: InstanceGroup = {
      instance: { application, address, hasJoined },
      items: [first.item, ...others.map(({ item }) => item)],
    };
    for (const item of group.items) found.set(item, group);
  }
  return found;
}
