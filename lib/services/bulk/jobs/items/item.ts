import type { AclEntry } from '@/lib/api/common';
import type { Substitution } from '@/lib/api/comparisons';
import type { FinishOp, ItemOp, JobOp } from '@/lib/api/jobs';
import type { MisreadField } from '@/lib/api/text-writing';
import type { Acl } from '@/lib/protocol/data';
import type { NodeKind } from '@/lib/protocol/owners';

/** One change of a plan, and its place in the order of the run. Plans are on disk, so that their memory is constant. */

/**
 * Items run in sequence order. Each change has its own range of numbers, and deletes are numbered downwards. A walk finds
 * parents first, but a job must delete children first.
 */
export const stages: Readonly<Record<ItemOp, number>> = {
  create: 0,
  counter: 0,
  finalAcl: 0,
  set: 1,
  acl: 2,
  delete: 3,
};
/** Quotas are set after everything else. */
export const lastStage = 4;
export const stageSize = 2 ** 40;
/** Parents that the run may have to add get negative numbers above this, so that the plan's own items count from 0. */
export const beforeAllItems = -stageSize;

/** This many steps run at the same time. */
export const stepsAtOnce = 16;

/** Items do not store the size of smaller values that they read. */
export const largeReadBytes = 1_024;

export interface ItemArgs {
  /** The expected data version for a set or a delete, or the ACL version for an ACL change. */
  readonly version?: number;
  /** The expected ACL version, for a delete. */
  readonly aversion?: number;
  /** For a delete: the ACL with that version, which saves reading it again for the journal. */
  readonly seenAcl?: readonly Acl[];
  /** For a cleanup by age: these show whether a child was created since the plan, even if it is gone again. */
  readonly cversion?: number;
  readonly numChildren?: number;
  /** These zxids, in hex, identify the intended znode. */
  readonly czxid?: string;
  readonly mzxid?: string;
  /** A planner leaves it out for a create whose source has no ACL. */
  readonly acl?: readonly AclEntry[];
  /** For an ACL change: the znode may end with its session at any time, which is no failure. */
  readonly isEphemeral?: boolean;
  /** The bytes of other or older values that running this item reads. Set above `largeReadBytes`. */
  readonly reads?: number;
  /** The kind of znode to create, or that a delete removes. The default is persistent. */
  readonly kind?: NodeKind;
  /** For a delete: the kind of its parent, if that is known to be a container or a TTL znode. */
  readonly parentKind?: NodeKind;
  /** For a create: `acl` is set by a later step. Until then, the ACL also lets the console restore this. */
  readonly temporaryAcl?: 'children' | 'counter';
  /** For a counter: the number of the next sequential child. */
  readonly next?: number;
  /** For a final ACL: it was sent, so it may be set even if the reply was lost. */
  readonly wasSent?: boolean;
  /** The value comes from a recorder, which is not restricted by ACLs. */
  readonly isRecorded?: boolean;
  /** For a set of a recorded value: the ACL that the znode had at that time. */
  readonly recordedAcl?: readonly AclEntry[];
  /** The id of the change that this item undoes, with all later changes of the znode. */
  readonly undoes?: number;
  /** For a sync: the replacements that rules made in the value. */
  readonly substitutions?: readonly Substitution[];
  /** For a sync or a replacement: the first field that an application will not read as it was typed. */
  readonly misread?: MisreadField;
  /** For a sync, or a restore of a backup: the znode that the value comes from. */
  readonly syncedFrom?: {
    readonly cluster: string;
    readonly path: string;
    /** It was masked when it was read. Only the file of a backup may show that it is a system's credential. */
    readonly isMasked?: boolean;
  };
  /** The znode from which a create reads its value when it runs. */
  readonly source?: {
    readonly cluster: string;
    readonly path: string;
    readonly czxid: string;
    readonly mzxid: string;
    /** Plans of earlier releases lack these two. */
    readonly aversion?: number;
    readonly counter?: number;
    /** The hash of its ACL, if the copy gets another one. */
    readonly aclHash?: string;
    /** It had no value when it was planned. */
    readonly isEmpty?: boolean;
  };
}

export interface NewItem {
  readonly cluster: string;
  readonly op: JobOp;
  readonly path: string;
  readonly args: ItemArgs;
  readonly data?: Buffer | null;
  /** For a create: the znode's sequence counter in the source. Only planning uses it. */
  readonly counter?: number;
  /** For a copy that gets another ACL than its source has. Only planning uses it. */
  readonly sourceAcl?: readonly AclEntry[] | undefined;
  /** For a set: the value that it replaces, if that was read. Only planning uses it. */
  readonly oldData?: Uint8Array | null | undefined;
  /** For a copy: the size of its value. Only planning uses it. */
  readonly bytes?: number;
}

export interface JobItem extends NewItem {
  readonly seq: number;
}

/** An item without its value. */
export interface ItemOutline extends Pick<JobItem, 'seq' | 'cluster' | 'path' | 'args'> {
  readonly op: ItemOp;
  readonly hasData: boolean;
}

export const outlineOf = ({ seq, cluster, op, path, args, data }: JobItem): ItemOutline => ({
  seq,
  cluster,
  op,
  path,
  args,
  hasData: Boolean(data?.length),
});

/** An item that completes the creates before it. */
export interface FinishStep extends Pick<JobItem, 'seq' | 'cluster' | 'path' | 'args'> {
  readonly op: FinishOp;
}

export const isStep = <Item extends { readonly op: ItemOp }>(item: Item): item is Item & { op: FinishOp } =>
  item.op === 'counter' || item.op === 'finalAcl';

export const valueBytesOf = ({ data, bytes = 0 }: NewItem): number => data?.byteLength ?? bytes;
