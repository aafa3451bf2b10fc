import { dayMs } from '@/lib/base/duration';
import type { Stat } from '@/lib/protocol/data';
import { containerOwner } from '@/lib/protocol/owners';
import { isWithin, joinPath, parentPath } from '@/lib/protocol/path';

/** A tree that changes at random and records when each znode or its list of children last changed. */

export interface ModelZnode {
  readonly path: string;
  readonly stat: { -readonly [Key in keyof Stat]: Stat[Key] };
  readonly readable: true;
  changedAt: number;
}

export class UsageModel {
  readonly znodes = new Map<string, ModelZnode>();
  now = 1_700_000_000_000;
  private zxid = 1n << 32n;

  constructor(readonly below: (limit: number) => number) {
    this.put('/', 0n);
  }

  private put(path: string, ephemeralOwner: bigint): void {
    const zxid = this.zxid;
    const time = BigInt(this.now);
    const versions = { version: 0, cversion: 0, aversion: 0 };
    const dataLength = this.below(4) === 0 ? this.below(5_000) : this.below(3) * 10;
    const stat = { czxid: zxid, mzxid: zxid, pzxid: zxid, ctime: time, mtime: time, ...versions };
    this.znodes.set(path, {
      path,
      readable: true,
      changedAt: this.now,
      stat: { ...stat, ephemeralOwner, dataLength, numChildren: 0 },
    });
  }

  private changeChildren(path: string, by: number): void {
    const parent = this.znodes.get(path)!;
    parent.stat.numChildren += by;
    parent.stat.pzxid = this.zxid;
    parent.changedAt = this.now;
  }

  change(steps: number): this {
    for (let step = 0; step < steps; step += 1) {
      this.zxid += 1n;
      this.now += this.below(dayMs);
      const all = [...this.znodes.values()];
      // Old znodes are chosen more often, which makes some parents wide.
      const one = all[this.below(this.below(2) === 0 ? all.length : Math.min(4, all.length))]!;
      const choice = this.below(10);
      if (choice < 2 && one.stat.numChildren === 0 && one.path !== '/') {
        this.znodes.delete(one.path);
        this.changeChildren(parentPath(one.path), -1);
      } else if (choice === 2 || one.stat.ephemeralOwner > 0n) {
        Object.assign(one.stat, { mzxid: this.zxid, mtime: BigInt(this.now), dataLength: this.below(900) });
        one.changedAt = this.now;
      } else {
        const name = `${['n', 'é', '节'][this.below(3)]}${this.zxid & 0xffffn}`;
        this.put(joinPath(one.path, name), [7n, containerOwner][this.below(12)] ?? 0n);
        this.changeChildren(one.path, 1);
      }
    }
    return this;
  }

  within(path: string): ModelZnode[] {
    return [...this.znodes.values()].filter((one) => isWithin(one.path, path));
  }

  childrenOf(path: string): ModelZnode[] {
    return this.within(path).filter((one) => one.path !== path && parentPath(one.path) === path);
  }

  /** Parents come first, but the order is not depth first. */
  walk(path: string): ModelZnode[] {
    const order: ModelZnode[] = [];
    for (const waiting = [this.znodes.get(path)!]; waiting.length > 0;) {
      const [next] = waiting.splice(-1 - this.below(Math.min(5, waiting.length)), 1);
      order.push(next!);
      if (next!.stat.numChildren > 0) waiting.push(...this.childrenOf(next!.path));
    }
    return order;
  }
}

export function sizeOf(znodes: readonly ModelZnode[]) {
  return {
    znodes: znodes.length,
    bytes: znodes.reduce((sum, { stat }) => sum + stat.dataLength, 0),
    ephemerals: znodes.filter(({ stat }) => stat.ephemeralOwner > 0n).length,
  };
}
