import { errors, ops, type Reader, Writer } from './frames';
import type { KeeperTree, Outcome, Session } from './tree';

/** `old` is a release up to 25.11, `new` one from 25.12 on. */
export type KeeperRelease = 'old' | 'new';

/** Keeper closes the connection without a reply if it does not know an operation. */
export class UnknownOperation extends Error {
  constructor(op: number) {
    super(`Operation ${op} is unknown`);
  }
}

const reads: readonly number[] = [ops.exists, ops.getData, ops.getAcl, ops.getChildren, ops.getChildren2];
/** The simulation accepts these, but sets no watch for them. */
const watchOps: readonly number[] = [
  ops.checkWatches,
  ops.removeWatches,
  ops.setWatches,
  ops.setWatches2,
  ops.addWatch,
];
const newOps: readonly number[] = [ops.create2, ...watchOps];
const allOps: readonly number[] = Object.values(ops);

export class Requests {
  constructor(
    private readonly tree: KeeperTree,
    private readonly release: KeeperRelease,
  ) {}

  handle(op: number, request: Reader, session: Session): Outcome {
    this.requireKnown(op);
    if (op === ops.ping) return { error: errors.ok };
    if (op === ops.auth) {
      request.int(); // type
      const scheme = request.text();
      const credentials = request.text();
      return {
        error: scheme === 'digest' && credentials.split(':').length === 2 ? errors.ok : errors.authFailed,
      };
    }
    if (reads.includes(op)) return this.tree.read(op, request, session);
    this.tree.zxid += 1n;
    if (op === ops.sync) return { error: errors.ok, body: new Writer().text(request.text()) };
    if (op === ops.multi) return this.multi(request, session);
    if (watchOps.includes(op))
      return { error: errors.ok, body: op === ops.addWatch ? new Writer().int(0) : undefined };
    return this.tree.write(op, request, session);
  }

  private requireKnown(op: number): void {
    if (!allOps.includes(op) || (this.release === 'old' && newOps.includes(op)))
      throw new UnknownOperation(op);
  }

  private multi(request: Reader, session: Session): Outcome {
    const restore = this.tree.checkpoint();
    const results: (Outcome & { readonly op: number })[] = [];
    for (;;) {
      const op = request.int();
      const isDone = request.bool();
      request.int(); // error
      if (isDone) break;
      try {
        this.requireKnown(op);
      } catch (error) {
        restore();
        throw error;
      }
      results.push({ op, ...this.tree.write(op, request, session) });
    }
    const failed = results.findIndex(({ error }) => error !== errors.ok);
    const body = new Writer();
    for (const [index, result] of results.entries()) {
      const error =
        index < failed ? errors.ok : index === failed ? result.error : errors.runtimeInconsistency;
      if (failed >= 0) body.int(-1).bool(false).int(error).int(error);
      else
        body
          .int(result.op)
          .bool(false)
          .int(0)
          .raw(result.body?.bytes() ?? Buffer.alloc(0));
    }
    body.int(-1).bool(true).int(-1);
    if (failed < 0)
      return { error: errors.ok, body, notify: () => results.forEach((result) => result.notify?.()) };
    restore();
    return { error: errors.ok, body };
  }
}
