import type { JuteReader } from '@/lib/jute/reader';
import { JuteWriter } from '@/lib/jute/writer';
import { type Acl, createdStat, openAcl, type Stat } from '@/lib/protocol/data';
import { errorCodes, isKeeperError, KeeperError } from '@/lib/protocol/errors';
import { readMultiReply, writeMultiRequest, type MultiOp, type MultiResult } from '@/lib/protocol/multi';
import { ops } from '@/lib/protocol/ops';
import * as proto from '@/lib/protocol/proto';
import { MultiError } from './faults';
import type { Watching, WatchKind } from './watch-registry';
import type { Knows, RequestShape } from './request-shape';
import { SessionClient, type Answered } from './session-client';

const configPath = '/zookeeper/config';

/** ZooKeeper's operations as promises. Paths are relative to the chroot. */
export class OperationsClient extends SessionClient {
  // --- reading ----------------------------------------------------------------------------------------------------

  /** Reads a znode's data and Stat. `watch` sets a one-time watch if the znode exists. */
  async getData(
    path: string,
    watch: Watching = false,
  ): Promise<Answered<{ data: Buffer | null; stat: Stat }>> {
    const wire = this.toWire(path);
    return this.watching(wire, watch, {
      op: ops.getData,
      path,
      body: proto.getDataRequest.encode({ path: wire, watch: watch !== false }),
      read: (body) => proto.getDataResponse.read(body),
      onAnswer: (err) => {
        if (err === 0) this.watches.add('data', wire, watch);
      },
    });
  }

  /** Reads the ensemble's configuration, ignoring the chroot. `watch` sets a one-time watch. */
  async getConfig(watch: Watching = false): Promise<Answered<{ data: Buffer | null; stat: Stat }>> {
    return this.watching(configPath, watch, {
      op: ops.getData,
      path: configPath,
      body: proto.getDataRequest.encode({ path: configPath, watch: watch !== false }),
      read: (body) => proto.getDataResponse.read(body),
      onAnswer: (err) => {
        if (err === 0) this.watches.add('data', configPath, watch);
      },
    });
  }

  /** Whether a znode exists, ignoring the chroot. It reads neither the value nor the Stat. */
  async existsOnServer(path: string): Promise<boolean> {
    const body = proto.existsRequest.encode({ path, watch: false });
    try {
      return (await this.request({ op: ops.exists, path, body, read: () => true })).value;
    } catch (error) {
      if (isKeeperError(error, 'NONODE')) return false;
      // Since 3.8.4 and 3.9.2, `exists` needs READ.
      if (isKeeperError(error, 'NOAUTH')) return true;
      throw error;
    }
  }

  /** Returns the Stat, or null if the znode does not exist. `watch` sets a one-time watch in both cases. */
  async exists(path: string, watch: Watching = false): Promise<Answered<Stat | null>> {
    const wire = this.toWire(path);
    const onAnswer = (err: number) => {
      if (err === 0) this.watches.add('data', wire, watch);
      if (err === errorCodes.NONODE) this.watches.add('exist', wire, watch);
    };
    const request: RequestShape<Stat | null> = {
      op: ops.exists,
      path,
      body: proto.existsRequest.encode({ path: wire, watch: watch !== false }),
      read: (body) => {
        const { stat } = proto.existsResponse.read(body);
        this.onStat(path, stat, null);
        return stat;
      },
      onAnswer,
    };
    try {
      return await this.watching(wire, watch, request);
    } catch (error) {
      if (!isKeeperError(error, 'NONODE')) throw error;
      return this.answered(null, this.status.member ?? '', this.lastZxid);
    }
  }

  async getChildren(
    path: string,
    watch: Watching = false,
  ): Promise<Answered<{ children: string[]; stat: Stat }>> {
    return this.listChildren(path, watch, true);
  }

  /** Sets a one-time watch, and returns the names. A refusal is not reported to `onRefused`, because no read has failed. */
  async watchChildren(path: string, watch: Watching): Promise<string[]> {
    return (await this.listChildren(path, watch, false)).value.children;
  }

  private listChildren(
    path: string,
    watch: Watching,
    reportsRefusal: boolean,
  ): Promise<Answered<{ children: string[]; stat: Stat }>> {
    const wire = this.toWire(path);
    return this.watching(wire, watch, {
      op: ops.getChildren2,
      path,
      reportsRefusal,
      body: proto.getChildren2Request.encode({ path: wire, watch: watch !== false }),
      read: (body) => {
        const answer = proto.getChildren2Response.read(body);
        this.onStat(path, answer.stat, body.bytes.length);
        return answer;
      },
      onAnswer: (err) => {
        if (err === 0) this.watches.add('child', wire, watch);
      },
    });
  }

  private watching<T>(wire: string, watch: Watching, shape: RequestShape<T>): Promise<Answered<T>> {
    const asked = this.request(shape);
    return watch === false ? asked : this.watches.track(wire, asked);
  }

  /** Reads a znode's ACL. ClickHouse Keeper's empty list is returned as the open ACL, which is valid for `create`. */
  async getACL(path: string): Promise<Answered<{ acl: Acl[]; stat: Stat }>> {
    return this.call(ops.getACL, proto.getAclRequest, { path }, (body) => {
      const { acl, stat } = proto.getAclResponse.read(body);
      this.onStat(path, stat, null);
      return { acl: acl.length === 0 ? [...openAcl] : acl, stat };
    });
  }

  /** Waits until this member has caught up with the leader's state at the time of the call. */
  async sync(path: string): Promise<Answered<void>> {
    return this.call(ops.sync, proto.syncRequest, { path }, () => undefined);
  }

  /** Returns the identities under which this session is authenticated (3.7+). */
  async whoAmI(): Promise<Answered<{ scheme: string; id: string }[]>> {
    return this.request({
      op: ops.whoAmI,
      path: '/',
      body: null,
      read: (body) =>
        proto.whoAmIResponse
          .read(body)
          .clientInfo.map((info) => ({ scheme: info.authScheme, id: info.user })),
    });
  }

  /** Returns this session's ephemeral znodes whose paths start with the prefix (3.6+). */
  async getEphemerals(prefix: string): Promise<Answered<string[]>> {
    return this.call(
      ops.getEphemerals,
      proto.getEphemeralsRequest,
      { prefixPath: this.toWire(prefix) },
      // The server matches a text prefix, so the chroot /app also matches /application.
      (body) =>
        proto.getEphemeralsResponse
          .read(body)
          .ephemerals.filter((path) => this.isBelowChroot(path))
          .map((path) => this.fromWire(path)),
    );
  }

  /** Returns the number of a znode's descendants (3.6+). */
  async getAllChildrenNumber(path: string): Promise<Answered<number>> {
    return this.call(
      ops.getAllChildrenNumber,
      proto.getAllChildrenNumberRequest,
      { path },
      (body) => proto.getAllChildrenNumberResponse.read(body).totalNumber,
    );
  }

  // --- writing ----------------------------------------------------------------------------------------------------

  /**
   * Creates a znode, and returns its path and Stat. `ttlMs` applies only to the TTL modes. If the member does not
   * support `create2`, the Stat is read with a second request.
   */
  async create(
    path: string,
    data: Uint8Array | null,
    acl: readonly Acl[],
    mode: proto.CreateMode,
    ttlMs = 0,
  ): Promise<Answered<{ path: string; stat: Stat }>> {
    const fields = {
      path,
      data: data === null ? null : Buffer.from(data),
      acl: [...acl],
      flags: proto.createFlags[mode],
    };
    const read = (body: JuteReader) => {
      const created = proto.create2Response.read(body);
      return { path: this.fromWire(created.path), stat: created.stat };
    };
    if (mode === 'persistentWithTtl' || mode === 'persistentSequentialWithTtl') {
      return this.call(ops.createTTL, proto.createTtlRequest, { ...fields, ttl: BigInt(ttlMs) }, read);
    }
    if (mode === 'container') return this.call(ops.createContainer, proto.createRequest, fields, read);
    const body = proto.createRequest.encode({ ...fields, path: this.toWire(path) });
    const withoutStat = {
      op: ops.create,
      body,
      read: (reply: JuteReader) => ({
        path: this.fromWire(proto.createResponse.read(reply).path),
        stat: null,
      }),
    };
    const created = await this.request<{ path: string; stat: Stat | null }>({
      op: ops.create2,
      path,
      body,
      read,
      replace: (knows) => (knows(ops.create2) === 'has' ? null : withoutStat),
    });
    const { value } = created;
    const stat = value.stat ?? (await this.statOfNew(value.path, created.zxid, fields.data, mode));
    return { ...created, value: { path: value.path, stat } };
  }

  /** Returns the Stat of a znode that was just created, even if it has been deleted or recreated since. */
  private async statOfNew(
    path: string,
    zxid: bigint,
    data: Buffer | null,
    mode: proto.CreateMode,
  ): Promise<Stat> {
    const now = await this.exists(path).catch(() => null);
    if (now?.value?.czxid === zxid) return now.value;
    return this.initialStat(zxid, data, proto.createFlags[mode]);
  }

  private initialStat(zxid: bigint, data: Buffer | null, flags: number): Stat {
    const isEphemeral =
      flags === proto.createFlags.ephemeral || flags === proto.createFlags.ephemeralSequential;
    const owner = isEphemeral ? (this.status.sessionId ?? 0n) : 0n;
    return createdStat(zxid, data?.length ?? 0, owner);
  }

  async delete(path: string, version: number): Promise<Answered<void>> {
    return this.call(ops.delete, proto.deleteRequest, { path, version }, () => undefined);
  }

  async setData(path: string, data: Uint8Array | null, version: number): Promise<Answered<Stat>> {
    const bytes = data === null ? null : Buffer.from(data);
    return this.call(
      ops.setData,
      proto.setDataRequest,
      { path, data: bytes, version },
      (body) => proto.setDataResponse.read(body).stat,
    );
  }

  async setACL(path: string, acl: readonly Acl[], aversion: number): Promise<Answered<Stat>> {
    return this.call(
      ops.setACL,
      proto.setAclRequest,
      { path, acl: [...acl], version: aversion },
      (body) => proto.setAclResponse.read(body).stat,
    );
  }

  /**
   * Changes the ensemble's members, and returns the new config. Pass either `joining` (comma-separated `server.N=…`
   * lines) and `leaving` (ids), or `members` to replace all. `version` is the expected config version, or −1 for any.
   */
  async reconfig(change: {
    readonly joining?: string;
    readonly leaving?: string;
    readonly members?: string;
    readonly version?: bigint;
  }): Promise<Answered<{ data: Buffer | null; stat: Stat }>> {
    const { joining = null, leaving = null, members = null, version = -1n } = change;
    const body = {
      joiningServers: joining,
      leavingServers: leaving,
      newMembers: members,
      curConfigId: version,
    };
    return this.request({
      op: ops.reconfig,
      path: configPath,
      body: proto.reconfigRequest.encode(body),
      read: (answer) => proto.getDataResponse.read(answer),
    });
  }

  /** Runs the operations atomically. If one fails, rejects with a MultiError that holds the result of each operation. */
  async multi(operations: readonly MultiOp[]): Promise<Answered<MultiResult[]>> {
    const answered = await this.tryMulti(operations);
    if (answered.value.some(({ op }) => op === 'error')) throw new MultiError(operations, answered.value);
    return answered;
  }

  /**
   * Like `multi`, but also resolves if an operation fails. All results are then errors: 0 before the failed operation,
   * its own code, and -2 after it.
   */
  async tryMulti(operations: readonly MultiOp[]): Promise<Answered<MultiResult[]>> {
    const encode = (asked: readonly MultiOp[]): Uint8Array => {
      const writer = new JuteWriter(4096);
      writeMultiRequest(
        writer,
        asked.map((operation) => ({ ...operation, path: this.toWire(operation.path) })),
      );
      return writer.view();
    };
    const read = (body: JuteReader) => readMultiReply(body).map((result) => this.resultFromWire(result));
    const answered = await this.request({
      op: ops.multi,
      path: operations[0]?.path ?? '/',
      body: encode(operations),
      read,
      replace: (knows) => {
        const adapted = adaptMulti(operations, knows);
        return adapted === operations ? null : { op: ops.multi, body: encode(adapted), read };
      },
    });
    const value = answered.value.map((result, index) => {
      const asked = operations[index];
      if (result.op !== 'create' || asked?.op !== 'create2') return result;
      const stat = this.initialStat(answered.zxid, asked.data, asked.flags);
      return { op: 'create2', path: result.path, stat } as const;
    });
    return { ...answered, value };
  }

  private resultFromWire(result: MultiResult): MultiResult {
    if (result.op !== 'create' && result.op !== 'create2') return result;
    return { ...result, path: this.fromWire(result.path) };
  }

  // --- watching ---------------------------------------------------------------------------------------------------

  /** Sets a persistent watch (3.6+). */
  async addWatch(path: string, mode: keyof typeof proto.watchModes): Promise<void> {
    const wire = this.toWire(path);
    await this.request({
      op: ops.addWatch,
      path,
      body: proto.addWatchRequest.encode({ path: wire, mode: proto.watchModes[mode] }),
      read: () => undefined,
      onAnswer: (err) => {
        if (err !== 0) return;
        this.watches.removeAll(wire);
        this.watches.add(mode, wire);
      },
    });
  }

  /** Removes all of this session's watches on the path. A member that cannot remove them keeps them until they fire. */
  async removeWatches(path: string): Promise<void> {
    const wire = this.toWire(path);
    this.watches.removeAll(wire);
    try {
      await this.call(ops.removeWatches, proto.removeWatchesRequest, { path, type: 3 }, () => undefined);
    } catch (error) {
      if (!isKeeperError(error, 'NOWATCHER') && !isKeeperError(error, 'UNIMPLEMENTED')) throw error;
    }
  }

  /**
   * Removes this session's watches of one kind on the path, and returns their kinds. Rejects with NOWATCHER if there
   * are none. With `locally`, the client removes them even if the request fails.
   */
  async removeWatchesOf(
    path: string,
    kind: keyof typeof proto.watcherTypes,
    locally: boolean,
  ): Promise<WatchKind[]> {
    const wire = this.toWire(path);
    const kinds = this.watches.kindsOn(wire).filter((active) => kindsOf[kind].includes(active));
    if (kinds.length === 0) throw new KeeperError('NOWATCHER', { path });
    const type = proto.watcherTypes[kind];
    try {
      await this.call(ops.removeWatches, proto.removeWatchesRequest, { path, type }, () => undefined);
    } catch (error) {
      if (!locally) throw error;
    }
    this.watches.remove(wire, kinds);
    return kinds;
  }
}

/** Adapts a transaction to the member: replaces `create2` with `create`, and throws for other unsupported operations. */
function adaptMulti(operations: readonly MultiOp[], knows: Knows): readonly MultiOp[] {
  const lacking = operations.find(({ op }) => op !== 'create2' && knows(ops[op]) === 'lacks');
  if (lacking !== undefined) throw new KeeperError('UNIMPLEMENTED', { path: lacking.path });
  if (knows(ops.create2) === 'has' || !operations.some(({ op }) => op === 'create2')) return operations;
  return operations.map((operation) =>
    operation.op === 'create2' ? { ...operation, op: 'create' } : operation,
  );
}

const kindsOf: Readonly<Record<keyof typeof proto.watcherTypes, readonly WatchKind[]>> = {
  any: ['child', 'persistent', 'persistentRecursive', 'data', 'exist'],
  children: ['child'],
  data: ['data', 'exist'],
  persistent: ['persistent'],
  persistentRecursive: ['persistentRecursive'],
};
