import { joinPath, nodeName, parentPath, isWithin } from '@/lib/protocol/path';
import type { LensReader } from '../lens';
import { readListing } from '../listing';
import { isName, utf8Text } from '../values';
import { readInstanceValues, servicesIn, type InstanceValue, type Services } from './instance-values';
import { listIn } from './matching';

/**
 * Dubbo 3 can register only applications (`register-mode: instance`). Then an interface has no `providers`. `mapping`
 * names its applications. Their instances are in the registry itself if it has a group, and otherwise in `services`.
 */

export const servicesOf = (root: string): string => joinPath(parentPath(root), 'services');
/** The configuration centre stays there if the registry has a group. */
export const defaultRootOf = (root: string): string =>
  root === '/' ? root : joinPath(parentPath(root), 'dubbo');

export interface DubboInstance extends InstanceValue {
  /** Null unless its metadata is in ZooKeeper. By default, consumers get it from the instance itself. */
  readonly services: Services | null;
  /** The parent of its application's znode. */
  readonly folder: string;
  /** Its folder is not the one that the registry's name suggests. Only `rootPath` or an older release leads there. */
  readonly isElsewhere: boolean;
}

export interface Instances {
  readonly instances: readonly DubboInstance[];
  /** The znodes that lead to them. */
  readonly sources: readonly string[];
  /** One of the sources is unread. */
  readonly isPartial: boolean;
}

/** The number of other folders in which instances or consumers are looked for. */
const otherFoldersMax = 20;

/** Other programs also have a folder `mapping`, whose values are documents. */
export const applicationsIn = (text: string): string[] =>
  listIn(text).filter((name) => isName(name) && !/["{}<>\n]/.test(name));

/** Reads each application of a registry once, although it has many interfaces. */
export class Applications {
  private readonly read = new Map<string, Promise<Instances>>();
  private folders: Promise<readonly string[]> | undefined;
  private near: readonly Applications[] | undefined;
  /** Reads without the role. */
  readonly whole: Applications;

  constructor(
    readonly reader: LensReader,
    readonly root: string,
  ) {
    this.whole = reader.withoutRole() === reader ? this : new Applications(reader.withoutRole(), root);
  }

  /** Returns undefined if the mapping is unread. */
  async mappedTo(name: string, root = this.root): Promise<readonly string[] | undefined> {
    if (!isName(name)) return [];
    const [mapping] = await this.reader.someZnodes([joinPath(root, `mapping/${name}`)]);
    return mapping === undefined ? undefined : applicationsIn(utf8Text(mapping));
  }

  /** The possible registries beside this one. Each registry group has its own. */
  neighbours(): readonly Applications[] {
    const { reader, root } = this;
    this.near ??= reader
      .rootsOf('dubbo')
      .filter((one) => one !== root && one !== servicesOf(root) && parentPath(one) === parentPath(root))
      .slice(0, otherFoldersMax)
      .map((one) => new Applications(reader, one));
    return this.near;
  }

  instancesOf(application: string): Promise<Instances> {
    return this.read.getOrInsertComputed(application, () => this.find(application));
  }

  private async find(application: string): Promise<Instances> {
    const sources: string[] = [];
    for (const folder of await this.whole.instanceFolders()) {
      const parent = joinPath(folder, application);
      sources.push(parent);
      const { names, isAll } = await readListing(this.whole.reader, parent);
      const found = isAll && names.length === 0 ? null : await this.readFolder(parent);
      if (found !== null && (found.isPartial || found.instances.length > 0)) return { ...found, sources };
    }
    // The registry is the cluster's chroot, so the instances beside it are out of reach.
    if (this.root === '/') this.reader.noteSkipped('/mapping', 'chroot');
    return { instances: [], sources, isPartial: this.root === '/' };
  }

  instanceFolders(): Promise<readonly string[]> {
    this.folders ??= this.findFolders();
    return this.folders;
  }

  /** `rootPath` moves all instances of a registry, so other folders count only if the usual one is unused. */
  private async findFolders(): Promise<string[]> {
    const { reader, root } = this;
    if (root === '/') return [root];
    const usual = [...new Set([root, servicesOf(root)])];
    const others = reader
      .rootsOf('dubbo')
      .filter((one) => !usual.includes(one) && isWithin(one, parentPath(root)));
    if (others.length === 0 || (await reader.someChildren(servicesOf(root))).length > 0) return usual;
    const near = others.slice(0, otherFoldersMax);
    const mappings = await reader.someStats(near.map((one) => joinPath(one, 'mapping')));
    return [...usual, ...near.filter((_, index) => mappings[index] === null)];
  }

  private async readFolder(parent: string): Promise<Omit<Instances, 'sources'>> {
    const { reader, root } = this;
    const { names, isAll } = await readListing(reader, parent);
    const values = await readInstanceValues(
      reader,
      names.map((name) => joinPath(parent, name)),
    );
    const folder = parentPath(parent);
    const isElsewhere = folder !== root && (folder !== servicesOf(root) || root !== defaultRootOf(root));
    const revisions = [...new Set(values.map(({ revision }) => revision ?? ''))].filter(isName);
    const stored = new Map<string | null, Services | null>();
    for (const revision of revisions) stored.set(revision, await this.servicesAt(nodeName(parent), revision));
    const instances = values.map((one) => ({
      ...one,
      services: stored.get(one.revision) ?? null,
      folder,
      isElsewhere,
    }));
    return { instances, isPartial: !isAll };
  }

  private async servicesAt(application: string, revision: string): Promise<Services | null> {
    for (const root of new Set([this.root, defaultRootOf(this.root)])) {
      const path = joinPath(root, `metadata/${application}/${revision}`);
      // Most installations store none, which is no gap in a role's report.
      if ((await this.whole.reader.someZnodes([path]))[0] === null) continue;
      const [znode] = await this.reader.someZnodes([path]);
      return znode ? servicesIn(znode) : null;
    }
    return null;
  }
}
