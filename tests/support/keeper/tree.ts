import { errors, ops, type Reader, Writer } from './frames';

/** The znodes and one-time watches of the simulated ClickHouse Keeper. */

export interface Session {
  /** 0 until the handshake has succeeded. */
  id: bigint;
  send(message: Writer): void;
}

interface AclEntry {
  readonly perms: number;
  readonly scheme: string;
  readonly id: string;
}

interface Znode {
  data: Buffer;
  acl: readonly AclEntry[];
  readonly czxid: bigint;
  mzxid: bigint;
  pzxid: bigint;
  readonly ctime: bigint;
  mtime: bigint;
  version: number;
  cversion: number;
  aversion: number;
  readonly owner: bigint;
  sequence: number;
  readonly children: Set<string>;
}

export interface Outcome {
  readonly error: number;
  readonly body?: Writer;
  /** Triggers the watches. A multi calls it only if all its operations succeed. */
  readonly notify?: () => void;
}

type Watches = Map<string, Set<Session>>;

const events = { created: 1, deleted: 2, dataChanged: 3, childrenChanged: 4 } as const;
const now = (): bigint => BigInt(Date.now());
const parentOf = (path: string): string => path.slice(0, path.lastIndexOf('/')) || '/';
const nameOf = (path: string): string => path.slice(path.lastIndexOf('/') + 1);
const isSystem = (path: string): boolean => path === '/keeper' || path.startsWith('/keeper/');
const conflicts = (expected: number, actual: number): boolean => expected !== -1 && expected !== actual;

function newZnode(data: Buffer, zxid = 0n, owner = 0n, acl: readonly AclEntry[] = []): Znode {
  const times = { czxid: zxid, mzxid: zxid, pzxid: zxid, ctime: now(), mtime: now() };
  return {
    data,
    acl,
    ...times,
    version: 0,
    cversion: 0,
    aversion: 0,
    owner,
    sequence: 0,
    children: new Set(),
  };
}

function writeStat(body: Writer, node: Znode): Writer {
  body.long(node.czxid).long(node.mzxid).long(node.ctime).long(node.mtime);
  body.int(node.version).int(node.cversion).int(node.aversion).long(node.owner);
  return body.int(node.data.length).int(node.children.size).long(node.pzxid);
}

/** Keeper stores the open ACL as an empty list. */
function readAcl(request: Reader): AclEntry[] {
  const length = Math.max(0, request.int());
  return Array.from({ length }, () => ({
    perms: request.int(),
    scheme: request.text(),
    id: request.text(),
  })).filter(({ perms, scheme, id }) => !(scheme === 'world' && id === 'anyone' && perms === 31));
}

function trigger(watches: Watches, path: string, type: number): void {
  for (const session of watches.get(path) ?? [])
    session.send(new Writer().int(-1).long(-1n).int(0).int(type).int(3).text(path));
  watches.delete(path);
}

const initialValues = {
  '/keeper': '',
  '/keeper/api_version': '3',
  '/keeper/feature_flags': '',
  '/clickhouse': '',
  '/clickhouse/tables': '',
  '/clickhouse/tables/t1': 'replica',
  '/clickhouse/task_queue': 'x',
};

export class KeeperTree {
  zxid = 34n;
  private nodes = new Map([['/', newZnode(Buffer.alloc(0))]]);
  private readonly dataWatches: Watches = new Map();
  private readonly childWatches: Watches = new Map();

  constructor() {
    for (const [path, value] of Object.entries(initialValues)) this.add(path, newZnode(Buffer.from(value)));
  }

  get size(): number {
    return this.nodes.size;
  }

  removeWatches(session: Session): void {
    for (const watchers of [...this.dataWatches.values(), ...this.childWatches.values()])
      watchers.delete(session);
  }

  /** Returns a function that restores the znodes to their current state. */
  checkpoint(): () => void {
    const saved = new Map(
      [...this.nodes].map(([path, node]) => [path, { ...node, children: new Set(node.children) }]),
    );
    return () => void (this.nodes = saved);
  }

  read(op: number, request: Reader, session: Session): Outcome {
    const path = request.text();
    const node = this.nodes.get(path);
    const listsChildren = op === ops.getChildren || op === ops.getChildren2;
    if (op !== ops.getAcl && request.bool() && (node !== undefined || op === ops.exists)) {
      const watches = listsChildren ? this.childWatches : this.dataWatches;
      watches.set(path, (watches.get(path) ?? new Set<Session>()).add(session));
    }
    if (node === undefined) return { error: errors.noNode };
    const body = new Writer();
    if (op === ops.getData) body.buffer(node.data);
    if (op === ops.getAcl) {
      body.int(node.acl.length);
      for (const { perms, scheme, id } of node.acl) body.int(perms).text(scheme).text(id);
    }
    if (listsChildren) {
      body.int(node.children.size);
      for (const name of node.children) body.text(name);
    }
    return { error: errors.ok, body: op === ops.getChildren ? body : writeStat(body, node) };
  }

  /** Consumes the whole operation even if it fails, so that a multi can read the next one. */
  write(op: number, request: Reader, session: Session): Outcome {
    const path = request.text();
    if (op === ops.create || op === ops.create2)
      return this.create(path, request, session, op === ops.create2);
    if (op === ops.delete) return this.delete(path, request.int());
    if (op === ops.setData) return this.setData(path, request.buffer(), request.int());
    if (op === ops.setAcl) return this.setAcl(path, readAcl(request), request.int());
    if (op === ops.check) return { error: this.check(path, request.int()) };
    throw new Error(`The simulated Keeper does not implement operation ${op}.`);
  }

  private add(path: string, node: Znode): void {
    this.nodes.set(path, node);
    this.nodes.get(parentOf(path))!.children.add(nameOf(path));
  }

  private check(path: string, version: number): number {
    const node = this.nodes.get(path);
    if (node === undefined) return errors.noNode;
    return conflicts(version, node.version) ? errors.badVersion : errors.ok;
  }

  private create(prefix: string, request: Reader, session: Session, hasStat: boolean): Outcome {
    const data = request.buffer();
    const acl = readAcl(request);
    const flags = request.int();
    if (isSystem(prefix)) return { error: errors.badArguments };
    const parent = this.nodes.get(parentOf(prefix));
    if (parent === undefined) return { error: errors.noNode };
    const path = flags & 2 ? prefix + String(parent.sequence++).padStart(10, '0') : prefix;
    if (this.nodes.has(path)) return { error: errors.nodeExists };
    if (parent.owner !== 0n) return { error: errors.noChildrenForEphemerals };
    const node = newZnode(data, this.zxid, flags & 1 ? session.id : 0n, acl);
    this.add(path, node);
    parent.cversion += 1;
    parent.pzxid = this.zxid;
    const body = new Writer().text(path);
    const notify = () => {
      trigger(this.dataWatches, path, events.created);
      trigger(this.childWatches, parentOf(path), events.childrenChanged);
    };
    return { error: errors.ok, body: hasStat ? writeStat(body, node) : body, notify };
  }

  private delete(path: string, version: number): Outcome {
    const node = this.nodes.get(path);
    if (node === undefined) return { error: errors.noNode };
    if (isSystem(path)) return { error: errors.badArguments };
    if (conflicts(version, node.version)) return { error: errors.badVersion };
    if (node.children.size > 0) return { error: errors.notEmpty };
    const parent = this.nodes.get(parentOf(path))!;
    this.nodes.delete(path);
    parent.children.delete(nameOf(path));
    parent.cversion += 1;
    parent.pzxid = this.zxid;
    const notify = () => {
      trigger(this.dataWatches, path, events.deleted);
      trigger(this.childWatches, path, events.deleted);
      trigger(this.childWatches, parentOf(path), events.childrenChanged);
    };
    return { error: errors.ok, notify };
  }

  private setData(path: string, data: Buffer, version: number): Outcome {
    const error = this.check(path, version);
    if (error !== errors.ok) return { error };
    const node = this.nodes.get(path)!;
    Object.assign(node, { data, version: node.version + 1, mzxid: this.zxid, mtime: now() });
    // Unlike ZooKeeper, Keeper counts a write in the parent.
    if (path !== '/') this.nodes.get(parentOf(path))!.cversion += 1;
    const notify = () => trigger(this.dataWatches, path, events.dataChanged);
    return { error, body: writeStat(new Writer(), node), notify };
  }

  private setAcl(path: string, acl: readonly AclEntry[], version: number): Outcome {
    const node = this.nodes.get(path);
    if (node === undefined) return { error: errors.noNode };
    if (conflicts(version, node.aversion)) return { error: errors.badVersion };
    Object.assign(node, { acl, aversion: node.aversion + 1 });
    return { error: errors.ok, body: writeStat(new Writer(), node) };
  }
}
