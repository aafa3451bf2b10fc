/** Types for the parts of node-zookeeper-client that this project uses. The package has none of its own. */

declare module 'node-zookeeper-client' {
  import type { EventEmitter } from 'node:events';
  import type ExceptionClass from 'node-zookeeper-client/lib/Exception.js';
  import type { Exception } from 'node-zookeeper-client/lib/Exception.js';
  import type ConnectionManager from 'node-zookeeper-client/lib/ConnectionManager.js';

  /** The results are those described in the package's manual. */
  type Callback<Results extends unknown[] = unknown[]> = (
    error: Exception | null | undefined,
    ...results: Results
  ) => void;

  /** The package's form of a Stat: 64-bit numbers are 8-byte buffers. */
  export interface PackageStat {
    readonly czxid: Buffer;
    readonly mzxid: Buffer;
    readonly ctime: Buffer;
    readonly mtime: Buffer;
    readonly version: number;
    readonly cversion: number;
    readonly aversion: number;
    readonly ephemeralOwner: Buffer;
    readonly dataLength: number;
    readonly numChildren: number;
    readonly pzxid: Buffer;
  }

  export interface PackageEvent {
    readonly type: number;
    readonly name: string;
    readonly path: string;
    getType(): number;
    getName(): string;
    getPath(): string;
  }

  export interface Id {
    readonly scheme: string;
    readonly id: string;
  }
  export interface ACL {
    readonly permission: number;
    readonly id: Id;
  }

  export interface Transaction {
    create(path: string, data?: Buffer | null, acls?: readonly ACL[], mode?: number): this;
    setData(path: string, data: Buffer | null, version?: number): this;
    check(path: string, version?: number): this;
    remove(path: string, version?: number): this;
    commit(callback: Callback<[results: unknown]>): void;
  }

  interface State {
    getName(): string;
    getCode(): number;
  }

  interface PackageClient extends EventEmitter {
    state: State;
    getState(): State;
    getSessionId(): Buffer;
    getSessionPassword(): Buffer;
    getSessionTimeout(): number;
    remove(path: string, callback: Callback<[]>): void;
    remove(path: string, version: number, callback: Callback<[]>): void;
    removeRecursive(path: string, callback: Callback<[]>): void;
    removeRecursive(path: string, version: number, callback: Callback<[]>): void;
    listSubTreeBFS(path: string, callback: Callback<[paths: string[]]>): void;
    /** After the path come data, ACLs and a mode in any order, then the callback. */
    mkdirp(path: string, ...dataAclsModeCallback: unknown[]): void;
    transaction(): Transaction;
    options: { retries: number };
    connectionManager: ConnectionManager;
    connect(): void;
    close(): unknown;
    addAuthInfo(scheme: string, auth: Buffer): void;
    onConnectionManagerState(state: number): void;
  }

  /** Creates a client. Call `connect()` to open the connection. */
  export function createClient(connectionString: string, options?: object): PackageClient;
  export const ACL: {
    new (permission: number, id: Id): ACL;
    readonly OPEN_ACL_UNSAFE: readonly ACL[];
    readonly CREATOR_ALL_ACL: readonly ACL[];
    readonly READ_ACL_UNSAFE: readonly ACL[];
  };
  export const Id: {
    new (scheme: string, id: string): Id;
    readonly ANYONE_ID_UNSAFE: Id;
    readonly AUTH_IDS: Id;
  };
  export const Permission: Readonly<Record<'READ' | 'WRITE' | 'CREATE' | 'DELETE' | 'ADMIN' | 'ALL', number>>;
  export const CreateMode: Readonly<
    Record<'PERSISTENT' | 'PERSISTENT_SEQUENTIAL' | 'EPHEMERAL' | 'EPHEMERAL_SEQUENTIAL', number>
  >;
  export const State: Readonly<
    Record<
      | 'DISCONNECTED'
      | 'SYNC_CONNECTED'
      | 'AUTH_FAILED'
      | 'CONNECTED_READ_ONLY'
      | 'SASL_AUTHENTICATED'
      | 'EXPIRED',
      State
    >
  >;
  export const Event: Readonly<
    Record<'NODE_CREATED' | 'NODE_DELETED' | 'NODE_DATA_CHANGED' | 'NODE_CHILDREN_CHANGED', number>
  >;
  export const Exception: typeof ExceptionClass;
}

declare module 'node-zookeeper-client/lib/ConnectionManager.js' {
  import type { EventEmitter } from 'node:events';
  import type { Duplex } from 'node:stream';
  import type { PackageEvent } from 'node-zookeeper-client';

  /** `header` is null only for the connect request. `toBuffer` returns the whole frame. */
  export interface OutgoingRequest {
    readonly header: { xid: number; readonly type: number } | null;
    readonly payload: { setChrootPath(path: string): void } | null;
    toBuffer(): Buffer;
  }

  export interface Packet {
    readonly request: OutgoingRequest;
    readonly callback: (error: Error | null, response?: unknown) => void;
  }

  export type Watcher = (event: PackageEvent) => void;

  interface WatcherManager {
    /** Calls each registered watcher for the event once. */
    emit(event: { readonly type: number; readonly path: string }): void;
  }

  /** The package uses only these methods of its arrays of packets. */
  interface Packets {
    push(packet: Packet): void;
    shift(): Packet | undefined;
  }

  interface PacketQueue extends EventEmitter {
    queue: Packets;
    push(packet: Packet): void;
    shift(): Packet | undefined;
  }

  export interface ConnectionStates {
    readonly DISCONNECTED: number;
    readonly CONNECTING: number;
    readonly CONNECTED: number;
    readonly CONNECTED_READ_ONLY: number;
    readonly CLOSING: number;
    readonly CLOSED: number;
    readonly SESSION_EXPIRED: number;
    readonly AUTHENTICATION_FAILED: number;
  }

  export default class ConnectionManager extends EventEmitter {
    static readonly STATES: ConnectionStates;
    constructor(connectionString: string, options: object, stateListener: (state: number) => void);
    servers: { host: string; port: number }[];
    chrootPath: string | undefined;
    nextServerIndex: number;
    state: number;
    xid: number;
    sessionId: Buffer;
    sessionPassword: Buffer;
    sessionTimeout: number;
    pingTimeout: number;
    credentials: { scheme: string; auth: Buffer }[];
    pendingBuffer: Buffer | null;
    packetQueue: PacketQueue;
    watcherManager: WatcherManager;
    pendingQueue: Packets;
    socket: Duplex | undefined;
    updateTimeout(sessionTimeoutMs: number): void;
    /** Called when the reply to a call with a watcher arrives. */
    registerDataWatcher(path: string, watcher: Watcher): void;
    registerChildWatcher(path: string, watcher: Watcher): void;
    registerExistenceWatcher(path: string, watcher: Watcher): void;
    setState(state: number): void;
    connect(): void;
    close(): unknown;
    queue(request: OutgoingRequest, callback?: Packet['callback']): void;
    addAuthInfo(scheme: string, auth: Buffer): void;
    onSocketConnected(): void;
    onSocketData(chunk: Buffer): void;
    onSocketClosed(hadError: boolean): void;
    onSocketError(error: Error): void;
    onPacketQueueReadable(): void;
  }
}

declare module 'node-zookeeper-client/lib/Exception.js' {
  export interface Exception extends Error {
    readonly code: number;
    getCode(): number;
    getName(): string;
    getPath(): string | undefined;
  }

  const Exception: {
    create(code: number, path?: string): Exception;
    readonly CONNECTION_LOSS: number;
    readonly SESSION_EXPIRED: number;
    readonly AUTH_FAILED: number;
    readonly NO_NODE: number;
    readonly SYSTEM_ERROR: number;
  };
  export default Exception;
}
