import net from 'node:net';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { CopyFrames, copyFrame, type CopyRequest } from '@/lib/protocol/tree-copy';
import { formatZxid, parseZxid } from '@/lib/protocol/zxid';
import type { DataTree } from '@/server/tree/data-tree';
import { FrozenTree } from '@/server/tree/frozen-tree';
import { noSlot } from '@/server/tree/node-store';
import { TreeCursor } from '@/server/tree/tree-cursor';

/**
 * Serves a tree to the console (lib/protocol/tree-copy.ts). It applies no ACLs, so the socket must be in a private
 * folder. Each request is a short slice of work, and nothing is sent unasked, so a slow reader holds up nothing.
 */

export interface ServedTree {
  readonly tree: DataTree;
  /** Resolves with whether the tree is exact and contains every transaction up to `zxid`. It may wait briefly. */
  readonly isCurrent: (zxid: bigint) => Promise<boolean>;
  /** Whether the process has more urgent work, for which readings should wait. */
  readonly isBusy?: () => boolean;
  readonly warn: (sentence: string) => void;
}

/** A reading ends with its connection. This limit is for one that its user forgot to close. */
const idleMs = 3_600_000;
const countedPerSlice = 50_000;
/** A busy process still answers this often, so that the console does not take it for hung. */
const busyMsMax = 500;

class Reading {
  private frozen: FrozenTree | null = null;
  private readonly cursors = new Map<number, TreeCursor>();
  /** Requests are answered in order, one per turn of the event loop. Only a count runs beside them. */
  private queue = Promise.resolve();

  constructor(
    private readonly served: ServedTree,
    private readonly socket: net.Socket,
  ) {
    const frames = new CopyFrames<CopyRequest & { id: number }>((request) => {
      const { id } = request;
      const reply = (message: object, ...parts: Uint8Array[]): void =>
        void socket.write(copyFrame({ id, ...message }, ...parts));
      const answered = this.queue
        .then(() => this.yieldTurn())
        .then(() => this.answer(request, reply))
        .catch((error: Error) => reply({ failure: error.message }));
      if (request.type !== 'count') this.queue = answered;
    });
    socket.on('data', (chunk: Buffer) => {
      try {
        frames.push(chunk);
      } catch {
        socket.destroy();
      }
    });
    socket.on('error', () => {}).once('close', () => this.frozen?.close());
    socket.setTimeout(idleMs, () => socket.destroy());
  }

  private async yieldTurn(): Promise<void> {
    const untilMs = performance.now() + busyMsMax;
    do await nextTurn();
    while (this.frozen !== null && this.served.isBusy?.() === true && performance.now() < untilMs);
  }

  private readable(): FrozenTree {
    const { frozen } = this;
    if (frozen === null || frozen.failure !== null) throw new Error(frozen?.failure ?? 'it is not open');
    return frozen;
  }

  private async answer(request: CopyRequest, reply: (message: object, ...parts: Uint8Array[]) => void) {
    switch (request.type) {
      case 'open': {
        const zxid = parseZxid(request.zxid);
        if (zxid === null || !(await this.served.isCurrent(zxid)) || this.socket.destroyed)
          return reply({ zxid: null });
        this.frozen ??= new FrozenTree(this.served.tree);
        return reply({ zxid: formatZxid(this.frozen.zxid) });
      }
      case 'walk':
        this.cursors.set(request.walk, new TreeCursor(this.readable(), request));
        return reply({});
      case 'next': {
        this.readable();
        const cursor = this.cursors.get(request.walk)!;
        if (request.skipped !== null) cursor.skip(request.skipped);
        const { batch, parts } = cursor.next();
        return reply(batch, ...parts);
      }
      case 'end':
        this.cursors.delete(request.walk);
        return reply({});
      case 'count':
        return reply({ count: await this.count(request.paths, request.isDeep) });
    }
  }

  private async count(paths: readonly string[], isDeep: boolean): Promise<number> {
    const frozen = this.readable();
    let count = 0;
    for (const path of paths) {
      const top = frozen.find(path);
      for (let slot = top; slot !== noSlot; slot = isDeep ? frozen.after(slot, top) : noSlot) {
        count += 1;
        if (count % countedPerSlice !== 0) continue;
        await this.yieldTurn();
        this.readable();
      }
    }
    return count;
  }
}

/** Listens on a socket file. Without it the console reads from the members, so a failure is only a warning. */
export function serveTreeCopy(socketPath: string, served: ServedTree): net.Server {
  return net
    .createServer((socket) => new Reading(served, socket))
    .on('error', (error) => served.warn(`The copy of the tree cannot be served: ${error.message}`))
    .listen(socketPath)
    .unref();
}
