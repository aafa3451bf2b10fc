import fs from 'node:fs';
import path from 'node:path';
import { ops, type WriteCode } from '@/lib/protocol/ops';
import { makeZxid } from '@/lib/protocol/zxid';
import { snapshotFileName } from '@/server/storage/files';
import type { Txn } from '@/server/tree/txn';
import { temporaryFolder } from '../storage/folders';
import { MemberFolder, type Step } from './histories';

/** The folder of a member that led several epochs, logged more than the ensemble kept, and rejoined by snapshots. */

export interface Term {
  /** Writes the committed transactions of an epoch, and then those that no other member got. */
  readonly kept: (member: MemberFolder) => unknown;
  readonly lost: (member: MemberFolder) => unknown;
  /** Writes the transactions of the next epoch that the member missed. */
  readonly missed: (member: MemberFolder) => unknown;
}

export interface FormerLeader {
  readonly dataDir: string;
  /** The history of the ensemble. */
  readonly steps: readonly Step[];
  /** The logged transactions that were never committed. */
  readonly lost: readonly Step[];
  /** The snapshots that the member received. */
  readonly received: readonly string[];
}

/** Logs nothing from the first request of a session that was never committed, because no client would know it. */
class Branch extends MemberFolder {
  forkZxid: bigint | null = null;
  private readonly unknown = new Set<bigint>();
  private isOver = false;

  protected override commit(type: WriteCode, session: bigint, fields: Partial<Txn>): void {
    this.isOver ||= this.unknown.has(session);
    if (this.forkZxid !== null && type === ops.createSession.code) this.unknown.add(session);
    if (!this.isOver) super.commit(type, session, fields);
  }
}

export async function formerLeader(
  terms: readonly Term[],
  last: Term['kept'],
  { seed = 1, hasDigests = true } = {},
): Promise<FormerLeader> {
  const dataDir = temporaryFolder();
  const folder = path.join(dataDir, 'version-2');
  const copy = (file: string): void => fs.cpSync(file, path.join(folder, path.basename(file)));
  const ensemble = new MemberFolder(temporaryFolder(), seed, hasDigests);
  const lost = [] as Step[];
  const received = [] as string[];
  copy(await ensemble.snapshot());
  for (const [index, term] of terms.entries()) {
    // The same seed and the same steps give the same history up to the fork.
    const branch = new Branch(temporaryFolder(), seed, hasDigests);
    for (const { kept, missed } of terms.slice(0, index)) {
      kept(branch);
      missed(branch.newEpoch());
    }
    term.kept(branch.rollLog());
    branch.forkZxid = branch.steps.at(-1)!.zxid;
    term.lost(branch);
    lost.push(...branch.steps.filter(({ zxid }) => zxid > branch.forkZxid!));
    copy(branch.steps.at(-1)!.log);
    term.kept(ensemble);
    term.missed(ensemble.newEpoch());
    // A new leader's tree has the zxid of its epoch even before the first transaction.
    const file = await ensemble.snapshot();
    const start = makeZxid(BigInt(index + 2), 0n);
    const { zxid } = ensemble.steps.at(-1)!;
    const named = path.join(folder, snapshotFileName(zxid > start ? zxid : start, 'none'));
    fs.cpSync(file, named);
    received.push(named);
  }
  last(ensemble);
  copy(ensemble.steps.at(-1)!.log);
  return { dataDir, steps: ensemble.steps, lost, received };
}

const session = 0x100_0001_0000_0001n;

/** It logged `/config` = `lost` as 0x100000004. With `isOverwritten`, the later snapshot does not show its fate. */
export function lostWrite(isOverwritten: boolean): Promise<FormerLeader> {
  const term: Term = {
    kept(member) {
      member.create('/config', 'first', member.openSession());
      member.set('/config', 'kept', session);
    },
    lost: (member) => member.set('/config', 'lost', session),
    missed(member) {
      member.create('/a', '', session);
      if (isOverwritten) member.set('/config', 'missed', session);
      else member.create('/b', '', session);
    },
  };
  const last = (member: MemberFolder): void => {
    member.set('/config', 'later', session);
    member.set('/config', 'last', member.openSession());
  };
  return formerLeader([term], last);
}
