import 'server-only';
import type { NodeImage } from '@/lib/api/changes';
import type { DifferenceGroup } from '@/lib/api/watch-differences';
import type { WatchFilter } from '@/lib/api/watch-modes';
import { registeredName } from '@/lib/api/applications/registered-name';
import type { ClusterSettings } from '@/lib/config/settings';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { isDescendant, parentPath } from '@/lib/protocol/path';
import { imageValueOf } from '../../changes/decoded-values';
import {
  applicationsOf,
  byApplication,
  foldersToRead,
  type Application,
  type Registered,
} from './applications';
import { arrange, type Group } from './arrange';
import type { NetChanges, NetZnode } from './net-changes';
import { isDubboMetadata, isFolderOf, urlRegistration, valueRegistration } from './registration';
import { Siblings } from './siblings';
import { hasSameAcl, statesOf, type States } from './states';

/** Arranges a comparison by application. The page, the top bar and the messages all show this one answer. */

export interface Summary {
  /** Excludes consumers, and applications that registered again without any difference. */
  readonly applications: readonly Application[];
  readonly znodes: readonly NetZnode[];
  readonly groups: readonly (Group & { readonly applications?: readonly Application[] })[];
  /** The number of rows that count as differences. Collapsed groups, such as `same` and `passing`, do not. */
  readonly count: number;
}

/** What a summary needs of its comparison. */
export interface Judged {
  readonly net: NetChanges;
  readonly position: number;
  /** In lower case, and empty without a search. */
  readonly wanted: string;
  judgedAs(verdict: 'different' | 'same'): NetZnode[];
}

const decodedAtOnce = 200;
const valueBytesMax = 48_000;

export const isBulk = ({ kind }: DifferenceGroup): boolean => kind === 'created' || kind === 'deleted';

const textOf = (image: NodeImage | null): string | null =>
  image === null || image.dataOmitted !== null || image.dataLength > valueBytesMax
    ? null
    : String(imageValueOf(image) ?? '');

function fromValues(states: States): Registered | null {
  const { znode, before, after } = states;
  const { path, existed, exists, wasDeleted } = znode;
  // Above its limit, a watch does not know the Stat of a deleted znode.
  const isEphemeral = znode.isEphemeral || (!exists && before === null);
  const was = existed ? valueRegistration(path, isEphemeral, textOf(before)) : null;
  const is = exists ? valueRegistration(path, isEphemeral, textOf(after)) : null;
  if ((existed && was === null) || (exists && is === null)) return null;
  // A write to an existing registration is listed as a changed value, unless its decoded parameters show the change.
  const isWritten = existed && exists && !wasDeleted;
  const isDecoded = was?.unit === 'instances' && was.parameters !== null && is?.parameters !== null;
  return isWritten && !(isDecoded && hasSameAcl(states)) ? null : { znode, before: was, after: is };
}

function fromName(znode: NetZnode): Registered | null {
  const { path, existed, exists, wasDeleted } = znode;
  const found = existed && exists && !wasDeleted ? null : urlRegistration(path);
  return found && { znode, before: existed ? found : null, after: exists ? found : null };
}

const departedOf = ({ departed }: NetChanges): NetZnode[] => [...departed.values()].flat();

function matches(
  { line, addresses, znodes }: Application,
  wanted: string,
  found: ReadonlySet<NetZnode>,
): boolean {
  const texts = [line.name, ...addresses, ...line.departed, ...line.lostServices.map(({ name }) => name)];
  const parameters = line.parameters.map(
    ({ field, before = '', after = '' }) => `${field}: ${before} → ${after}`,
  );
  return (
    [...texts, ...parameters].some((text) => text.toLowerCase().includes(wanted)) ||
    znodes.some((one) => found.has(one))
  );
}

/** Returns the path that a watch can ignore to leave them all out, or else the watch's own. */
function consumersPath(root: string, consumers: readonly Application[]): string {
  const folders = new Set(consumers.flatMap(({ znodes }) => znodes.map(({ path }) => parentPath(path))));
  const patterns = new Set(
    [...folders].map((folder) => folder.replace(/\/[^/]+\/consumers$/, '/*/consumers')),
  );
  const found =
    patterns.size === 1 ? [...patterns, ...folders].find((one) => isDescendant(one, root)) : undefined;
  return found ?? root;
}

export class Summarizer {
  readonly siblings: Siblings;
  private readonly decoded = new WeakMap<NetZnode, Registered | null>();
  /** The last result. It is reused while only other znodes change, such as locks. */
  private last: {
    readonly of: readonly Registered[];
    readonly folders: readonly string[];
    readonly all: readonly Application[];
  } | null = null;

  constructor(
    private readonly cluster: ClusterSettings,
    private readonly watch: WatchFilter,
  ) {
    this.siblings = new Siblings(cluster, watch);
  }

  /** Returns null if time ran out. */
  async summaryOf(judged: Judged, endMs: number): Promise<Summary | null> {
    const all = (await this.decode(judged.net, endMs)) ? await this.applications(judged, endMs) : null;
    if (all === null) return null;
    const { watch } = this;
    const different = judged.judgedAs('different');
    const same = judged.judgedAs('same');
    const found = new Set(judged.wanted === '' ? [] : [...different, ...same]);
    const shown = all.filter((one) => matches(one, judged.wanted, found));
    const isOther = (znode: NetZnode): boolean => this.decoded.get(znode) === null;
    const folders = new Set(all.flatMap(({ znodes }) => znodes.map(({ path }) => parentPath(path))));
    const isMetadata = ({ path, existed, exists }: NetZnode): boolean =>
      (isDubboMetadata(path) && !watch.path.includes('/metadata')) ||
      (existed !== exists && isFolderOf(folders, path));
    const others = {
      different: different.filter((one) => isOther(one) && !isMetadata(one)),
      same: same.filter(isOther),
    };
    const { znodes, groups } = arrange(watch.path, others, judged.net.passing);
    const consumers = shown.filter(({ line }) => line.unit === 'consumers');
    const providing = shown.filter(({ line }) => line.unit !== 'consumers');
    const back = providing.filter(({ line }) => line.outcome === 'back');
    const applications = providing.filter(({ line }) => line.outcome !== 'back');
    const metadata = different.filter((one) => isOther(one) && isMetadata(one));
    const empty = { path: watch.path, znodes: [], ids: [] };
    const folded = [
      { ...empty, kind: 'back' as const, count: back.length, applications: back },
      {
        ...empty,
        kind: 'consumers' as const,
        path: consumersPath(watch.path, consumers),
        count: consumers.reduce((sum, { line }) => sum + line.addresses, 0),
        applications: consumers,
      },
      { ...empty, kind: 'metadata' as const, count: metadata.length, znodes: metadata },
    ].filter(({ count }) => count > 0);
    const bulks = groups.filter(isBulk);
    return {
      applications,
      znodes,
      groups: [...bulks, ...folded, ...groups.filter((group) => !isBulk(group))],
      count: applications.length + znodes.length + bulks.length,
    };
  }

  private async decode(net: NetChanges, endMs: number): Promise<boolean> {
    const open = [] as NetZnode[];
    const slice = new TimeSlice();
    for (const znode of [...net.znodes.values(), ...departedOf(net)]) {
      if (this.decoded.has(znode)) continue;
      await slice.yieldIfDue();
      const named = fromName(znode);
      const needsValue =
        named === null &&
        !znode.path.includes('%3A%2F%2F') &&
        (znode.isEphemeral || registeredName(znode.path, true) !== null);
      if (needsValue) open.push(znode);
      else this.decoded.set(znode, named);
    }
    // Neighbours in the history are read together.
    open.sort((one, other) => other.lastId - one.lastId);
    for (let at = 0; at < open.length; at += decodedAtOnce) {
      if (at > 0 && performance.now() > endMs) return false;
      for await (const states of statesOf(this.cluster, open.slice(at, at + decodedAtOnce)))
        this.decoded.set(states.znode, fromValues(states));
    }
    return true;
  }

  private async applications(
    { net, position }: Judged,
    endMs: number,
  ): Promise<readonly Application[] | null> {
    const { last, siblings } = this;
    const registered = [...net.znodes.values()].flatMap((znode) => this.decoded.get(znode) ?? []);
    const gone = departedOf(net).flatMap((znode) => this.decoded.get(znode) ?? []);
    const of = [...registered, ...gone];
    const isSame = last?.of.length === of.length && last.of.every((one, at) => one === of[at]);
    if (isSame && siblings.missing(last.folders).length === 0) return last.all;
    this.last = null;
    const groups = byApplication(registered);
    const folders = groups.flatMap(foldersToRead);
    if (!(await siblings.read(siblings.missing(folders), net, position, endMs))) return null;
    this.last = { of, folders, all: applicationsOf(groups, siblings.of, gone) };
    return this.last.all;
  }
}
