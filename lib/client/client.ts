import type { ACL, Callback, PackageEvent, PackageStat } from 'node-zookeeper-client';
import ExceptionClass, { type Exception } from 'node-zookeeper-client/lib/Exception.js';
import type { Acl, Stat } from '@/lib/protocol/data';
import { joinPath } from '@/lib/protocol/path';
import type { CreateMode } from '@/lib/protocol/proto';
import { BatchReadClient } from './batch-reads';
import { callSafely } from './listeners';
import { PackageClientClass, type Answered } from './session-client';
import type { Watching } from './watch-registry';

type Watcher = (event: PackageEvent) => void;
type Call = (...given: unknown[]) => void;

const noNode = ExceptionClass.NO_NODE;

/** Calls in the style of node-zookeeper-client end with a callback. */
const endsWithCallback = (given: readonly unknown[]): boolean => typeof given.at(-1) === 'function';

/**
 * A ZooKeeper client that extends the one of node-zookeeper-client. Its operations return promises. A call that ends
 * with a callback uses node-zookeeper-client's arguments, results and errors, on the same session.
 */
export class ZooKeeperClient extends BatchReadClient implements AsyncDisposable {
  /** Closes the client at the end of an `await using` block. */
  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  override create(path: string, callback: Callback<[path: string]>): void;
  override create(path: string, data: Buffer | null, callback: Callback<[path: string]>): void;
  override create(
    path: string,
    data: Buffer | null,
    acls: readonly ACL[],
    mode: number,
    callback: Callback<[path: string]>,
  ): void;
  override create(
    path: string,
    data: Uint8Array | null,
    acl: readonly Acl[],
    mode: CreateMode,
    ttlMs?: number,
  ): Promise<Answered<{ path: string; stat: Stat }>>;
  override create(path: string, ...given: unknown[]): unknown {
    if (endsWithCallback(given)) return this.callPackage('create', path, given);
    return super.create(path, ...(given as [Uint8Array | null, Acl[], CreateMode, number?]));
  }

  override getData(path: string, callback: Callback<[data: Buffer, stat: PackageStat]>): void;
  override getData(
    path: string,
    watcher: Watcher | undefined,
    callback: Callback<[data: Buffer, stat: PackageStat]>,
  ): void;
  override getData(path: string, watch?: Watching): Promise<Answered<{ data: Buffer | null; stat: Stat }>>;
  override getData(path: string, ...given: unknown[]): unknown {
    if (endsWithCallback(given)) return this.callPackage('getData', path, given);
    return super.getData(path, ...(given as [Watching?]));
  }

  override exists(path: string, callback: Callback<[stat: PackageStat | null]>): void;
  override exists(
    path: string,
    watcher: Watcher | undefined,
    callback: Callback<[stat: PackageStat | null]>,
  ): void;
  override exists(path: string, watch?: Watching): Promise<Answered<Stat | null>>;
  override exists(path: string, ...given: unknown[]): unknown {
    if (endsWithCallback(given)) return this.callPackage('exists', path, given);
    return super.exists(path, ...(given as [Watching?]));
  }

  override getChildren(path: string, callback: Callback<[children: string[], stat: PackageStat]>): void;
  override getChildren(
    path: string,
    watcher: Watcher | undefined,
    callback: Callback<[children: string[], stat: PackageStat]>,
  ): void;
  override getChildren(path: string, watch?: Watching): Promise<Answered<{ children: string[]; stat: Stat }>>;
  override getChildren(path: string, ...given: unknown[]): unknown {
    if (endsWithCallback(given)) return this.callPackage('getChildren', path, given);
    return super.getChildren(path, ...(given as [Watching?]));
  }

  override getACL(path: string, callback: Callback<[acls: ACL[], stat: PackageStat]>): void;
  override getACL(path: string): Promise<Answered<{ acl: Acl[]; stat: Stat }>>;
  override getACL(path: string, ...given: unknown[]): unknown {
    if (endsWithCallback(given)) return this.callPackage('getACL', path, given);
    return super.getACL(path);
  }

  override setData(path: string, data: Buffer | null, callback: Callback<[stat: PackageStat]>): void;
  override setData(
    path: string,
    data: Buffer | null,
    version: number,
    callback: Callback<[stat: PackageStat]>,
  ): void;
  override setData(path: string, data: Uint8Array | null, version: number): Promise<Answered<Stat>>;
  override setData(path: string, ...given: unknown[]): unknown {
    if (endsWithCallback(given)) return this.callPackage('setData', path, given);
    return super.setData(path, ...(given as [Uint8Array | null, number]));
  }

  override setACL(path: string, acls: readonly ACL[], callback: Callback<[stat: PackageStat]>): void;
  override setACL(
    path: string,
    acls: readonly ACL[],
    version: number,
    callback: Callback<[stat: PackageStat]>,
  ): void;
  override setACL(path: string, acl: readonly Acl[], aversion: number): Promise<Answered<Stat>>;
  override setACL(path: string, ...given: unknown[]): unknown {
    if (endsWithCallback(given)) return this.callPackage('setACL', path, given);
    return super.setACL(path, ...(given as [Acl[], number]));
  }

  /** Lists the whole subtree. node-zookeeper-client's version, which `removeRecursive` uses, stops at the children. */
  override listSubTreeBFS(path: string, callback: Callback<[paths: string[]]>): void {
    this.pathsFrom(path).then(
      (paths) => callSafely(callback, [null, paths], this.report),
      (error: Exception) => callSafely(callback as Callback<[]>, [error], this.report),
    );
  }

  private async pathsFrom(path: string): Promise<string[]> {
    const paths = [path];
    const names = (parent: string): Promise<string[]> =>
      new Promise((resolve, reject) =>
        this.getChildren(parent, (error, children) => {
          if (error === null || error === undefined) resolve(children);
          else if (error.code === noNode && parent !== path) resolve([]);
          else reject(error);
        }),
      );
    // The list grows while it is read.
    for (const parent of paths) for (const name of await names(parent)) paths.push(joinPath(parent, name));
    return paths;
  }

  private callPackage(name: string, path: string, given: readonly unknown[]): void {
    const call = (PackageClientClass.prototype as unknown as Record<string, Call>)[name]!;
    call.call(this, path, ...given);
  }
}
