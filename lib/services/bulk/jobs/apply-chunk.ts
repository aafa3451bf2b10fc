import 'server-only';
import type { ZooKeeperClient } from '@/lib/client/client';
import { aclOf, aclView, hiddenDigest } from '@/lib/protocol/acl';
import { isEphemeral } from '@/lib/protocol/owners';
import { isTemporaryAcl, temporaryAcl, type Restorer } from '@/lib/services/core/acls/temporary-acl';
import { aclHash, type ImageParts } from '@/lib/services/core/journal/image';
import {
  alreadyDone,
  beforeOf,
  changedFailure,
  checkItem,
  notDone,
  prepareItem,
  type AppliedItem,
  type ItemFailure,
  type PendingItem,
  type PreparedItem,
} from './apply';
import type { ItemSender } from './item-sender';
import type { JobItem } from './job-items';
import type { StateReader } from './state-reader';

/**
 * Applies one chunk of a job. It reads the znodes, skips items that are already done or conflict with the plan, and sends
 * the rest with their versions.
 */

export interface ChunkContext {
  readonly reader: StateReader;
  readonly sender: ItemSender;
  /** Reads the znodes that the items copy. */
  readonly readSources?: (items: readonly JobItem[]) => Promise<(ImageParts | null)[]>;
  /** Called before anything is sent. */
  readonly begin: (sending: readonly PendingItem[]) => void;
  /** Whether previous values are stored for undo. If not, a delete reads only the Stat. */
  readonly keepsImages: boolean;
  /** Whether the plan warned that the console cannot read this znode. */
  readonly wasUnreadable?: (path: string) => boolean;
  /** Whether an earlier attempt sent this item, and its reply was lost. */
  readonly wasSent?: (item: JobItem) => boolean;
  /** Needed for items with a temporary ACL. */
  readonly restorer?: Restorer | undefined;
}

/** The ACL of a new znode may hide parts of it from the console. After a lost reply, the other parts must match. */
function isOwnCreate({ item, now, data }: PreparedItem, { wasSent }: ChunkContext): boolean {
  if (item.op !== 'create' || now === null) return false;
  const { acl = [] } = item.args;
  const isTemporary = item.args.temporaryAcl !== undefined && isTemporaryAcl(now.acl ?? [], aclOf(acl));
  if (!isTemporary && wasSent?.(item) !== true) return false;
  const isHidden = now.acl === null || hiddenDigest(now.acl) !== null;
  if (!isTemporary && !isHidden && aclHash(aclView(now.acl)) !== aclHash(acl)) return false;
  if (now.stat === null) return true;
  if (isEphemeral(now.stat.ephemeralOwner) || now.stat.dataLength !== (data?.byteLength ?? 0)) return false;
  return now.data === 'noAuth' || data === null || data.equals(now.data ?? Buffer.alloc(0));
}

function withTemporaryAcl(one: PreparedItem, { restorer }: ChunkContext): PreparedItem {
  const { acl = [], temporaryAcl: purpose } = one.item.args;
  if (purpose === undefined || restorer === undefined) return one;
  return { ...one, temporaryAcl: temporaryAcl(aclOf(acl), restorer, purpose === 'counter') };
}

/** A znode whose Stat became hidden after planning has another ACL, or is another znode. */
function becameHidden({ item, now }: PreparedItem, { wasUnreadable }: ChunkContext): boolean {
  if (item.op !== 'delete' || item.args.czxid === undefined || now?.stat !== null) return false;
  return wasUnreadable?.(item.path) !== true;
}

export async function prepareItems(
  client: ZooKeeperClient,
  items: readonly JobItem[],
  { reader, readSources, keepsImages }: ChunkContext,
): Promise<(PreparedItem | ItemFailure)[]> {
  const paths = items.map(({ path }) => path);
  const { op } = items[0]!;
  const sources = await readSources?.(items);
  const states = await (op === 'create'
    ? reader.readNew(client, paths)
    : op === 'delete'
      ? reader.readToDelete(client, items, keepsImages)
      : reader.read(client, paths, true));
  return items.map((item, at) => prepareItem(item, states[at]!, sources?.[at] ?? null));
}

/** All items must have the same operation and cluster. Throws only errors that concern no single item. */
export async function applyChunk(
  client: ZooKeeperClient,
  items: readonly JobItem[],
  context: ChunkContext,
): Promise<AppliedItem[]> {
  const prepared = await prepareItems(client, items, context);
  const out: AppliedItem[] = [];
  const sending: PreparedItem[] = [];
  prepared.forEach((one, index) => {
    if ('code' in one) {
      out.push({ item: items[index]!, fault: one, how: 'not', before: null, after: null });
      return;
    }
    const verdict = becameHidden(one, context)
      ? changedFailure
      : isOwnCreate(one, context)
        ? 'done'
        : checkItem(one);
    if (verdict === 'send') sending.push(withTemporaryAcl(one, context));
    else if (verdict !== 'done') out.push(notDone(one, verdict));
    else out.push(alreadyDone(one));
  });
  context.begin(sending.map((one) => ({ item: one.item, before: beforeOf(one) })));
  if (sending.length === 0) return out;
  const results = await context.sender.send(client, sending);
  for (const { item, how } of results)
    if (item.op === 'create' && how === 'sent') context.reader.noteCreated(item.path);
  return [...out, ...results];
}
