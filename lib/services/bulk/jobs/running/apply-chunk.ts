import 'server-only';
import type { ZooKeeperClient } from '@/lib/client/client';
import { aclOf } from '@/lib/protocol/acl';
import { isTemporaryAcl, temporaryAcl, type Restorer } from '@/lib/services/core/acls/temporary-acl';
import type { ImageParts } from '@/lib/services/core/journal/image';
import {
  alreadyDone,
  changedFailure,
  checkItem,
  dependencyFailure,
  failureForCode,
  notDone,
  prepareItem,
  unsent,
  type CheckedChunk,
  type ItemFailure,
  type PreparedItem,
  type ItemDecision,
} from '../items/apply';
import { FailedPaths } from './failed-paths';
import type { ItemSender, TransactionLog } from './item-sender';
import type { JobItem } from '../items/item';
import type { MoveGuard } from './move-guard';
import type { StateReader } from './state-reader';

/**
 * Applies one chunk of a job. It reads the znodes, skips items that are already done or conflict with the plan, and sends
 * the rest with their versions.
 */

export interface ChunkContext extends TransactionLog {
  readonly reader: StateReader;
  readonly sender: ItemSender;
  /** Reads the znodes that the items copy. */
  readonly readSources?: (items: readonly JobItem[]) => Promise<(ImageParts | null)[]>;
  /** Whether previous values are stored for undo. If not, a delete reads only the Stat. */
  readonly keepsImages: boolean;
  /** Whether the plan warned that the console cannot read this znode. */
  readonly wasUnreadable?: (path: string) => boolean;
  /** Whether the job creates this znode only because its child needs a parent. */
  readonly isImplicitParent?: (path: string) => boolean;
  /** The job may have made changes that it has no record of, so it takes a matching copy for its own. */
  readonly mayHaveRunFurther?: boolean;
  /** Needed for items with a temporary ACL. */
  readonly restorer?: Restorer | undefined;
  /** Set for a copy that takes current values. It says whether to go on without a source. */
  readonly skipsSource?: ((item: JobItem, from: ImageParts | null) => boolean) | undefined;
  /** Whether a copy takes this value as it is when it is read, and not as it was planned. */
  readonly isLive?: (item: JobItem) => boolean;
  /** Set for a move. */
  readonly guard?: MoveGuard | undefined;
}

function withTemporaryAcl(one: PreparedItem, { restorer }: ChunkContext): PreparedItem {
  const { acl = [], temporaryAcl: purpose } = one.item.args;
  if (purpose === undefined || restorer === undefined) return one;
  return { ...one, temporaryAcl: temporaryAcl(aclOf(acl), restorer, purpose === 'counter') };
}

function decisionOf(one: PreparedItem, context: ChunkContext): ItemDecision {
  const { wasUnreadable, isImplicitParent, mayHaveRunFurther } = context;
  const { op, path, args } = one.item;
  // A znode whose Stat became hidden after planning has another ACL, or is another znode.
  if (op === 'delete' && args.czxid !== undefined && one.now?.stat === null && wasUnreadable?.(path) !== true)
    return changedFailure;
  if (op !== 'create' || one.now === null) return checkItem(one);
  // As in a direct create, a parent that exists by now is used as it is.
  if (isImplicitParent?.(path) === true) return 'done';
  if (args.temporaryAcl !== undefined && isTemporaryAcl(one.now.acl ?? [], aclOf(args.acl ?? [])))
    return 'done';
  // A copy never continues in another client's znode, even if that looks the same.
  return args.source !== undefined && mayHaveRunFurther !== true
    ? failureForCode('NODEEXISTS')
    : checkItem(one);
}

function readStates(client: ZooKeeperClient, items: readonly JobItem[], context: ChunkContext) {
  const { reader, keepsImages, guard } = context;
  const paths = items.map(({ path }) => path);
  if (items[0]!.op === 'create') return reader.readNew(client, paths);
  if (items[0]!.op !== 'delete') return reader.read(client, paths, true);
  return reader.readToDelete(
    client,
    items,
    keepsImages ? 'images' : guard === undefined ? 'stats' : 'values',
  );
}

/** All items must have the same operation and cluster. */
export async function checkChunk(
  client: ZooKeeperClient,
  items: readonly JobItem[],
  context: ChunkContext,
): Promise<CheckedChunk> {
  const sources = await context.readSources?.(items);
  const states = await readStates(client, items, context);
  const checked: CheckedChunk = { sending: [], decided: [], sources: new Map() };
  const failed = new FailedPaths();
  const fail = (one: PreparedItem, fault: ItemFailure): void => {
    failed.add(one.item, fault.code);
    checked.decided.push(notDone(one, fault));
  };
  items.forEach((item, at) => {
    const source = sources?.[at] ?? null;
    if (context.skipsSource?.(item, source) === true)
      return void checked.decided.push({ ...unsent(item), how: 'skipped' });
    const one = prepareItem(item, states[at]!, source, context.isLive?.(item));
    if ('code' in one) return fail({ item, now: null, data: null }, one);
    const verdict = decisionOf(one, context);
    const dependency = verdict === 'send' ? failed.dependencyOf(item) : null;
    if (dependency !== null) fail(one, dependencyFailure(dependency));
    else if (verdict === 'done') checked.decided.push(alreadyDone(one));
    else if (verdict !== 'send') fail(one, verdict);
    else {
      checked.sending.push(withTemporaryAcl(one, context));
      if (source !== null) checked.sources.set(item, source);
    }
  });
  return checked;
}

/** Sends checked items, and passes all results to the log. Throws only errors that concern no single item. */
export async function sendChunk(
  client: ZooKeeperClient,
  { sending, decided }: Pick<CheckedChunk, 'sending' | 'decided'>,
  context: ChunkContext,
): Promise<void> {
  const { reader, sender, begin } = context;
  await sender.send(client, sending, {
    begin,
    settle(results) {
      for (const { item, how } of results)
        if (item.op === 'create' && how === 'sent') reader.noteCreated(item.path);
      return context.settle(results);
    },
  });
  await context.settle(decided);
}
