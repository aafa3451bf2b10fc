import { z } from 'zod';
import { encoding } from './encodings';

/** Why a job leaves out a znode, or cannot be undone there. */

export const planSkipReason = z.enum([
  'unreadable',
  'ephemeral',
  'aboveEphemeral',
  /** One of its descendants is not deleted. */
  'aboveStaying',
  'notKept',
  /** Members hide the digests of its ACL from the console (`alice:x`). */
  'aclHidden',
  /** Its ACL would have no entry left, which members reject. */
  'aclEmpty',
  /** Only its ACL is restored, because that hides its value from the console until then. */
  'valueUnreadable',
  /** Only its children are left out, because the console may not list them. */
  'childrenUnreadable',
  /** An ACL hid the old value, and the znode's present ACL would show it. */
  'valueHidden',
  'system',
  'differs',
  /** Its value is masked, and the user who plans the job may not reveal it. */
  'notCompared',
  /** Its value cannot be edited so that the ignored fields stay exactly as they are. */
  'onPurpose',
  /** The right side has no value yet, so it would get the ignored fields of the left side. */
  'ignoredFields',
  /** Its value may have an ignored field, and cannot be parsed. */
  'unparsed',
  /** A substitution rule cannot be applied to its value exactly. */
  'substitution',
  /** Applying the rules to its value exceeds a limit of the parser. */
  'parserLimit',
  /** Its value is not plain text, or would no longer be. */
  'binary',
  /** Its value may contain the text of a rule, but cannot be decoded. */
  'undecodable',
  /** The encoding of its value lacks a character of the new text. */
  'encoding',
  /** Its value, or the new one, is not valid in the encoding of its path, so two encodings could get mixed. */
  'otherEncoding',
  /** Its value is packed text, and the target has another encoding. */
  'packedText',
  /** A match is a part of an escape, or it is unclear how to escape its replacement. */
  'escape',
  /** Its new value would exceed jute.maxbuffer. */
  'tooLarge',
  /** Its kind or TTL differs, and cannot be changed. */
  'kind',
  /** The file has a mask in place of its value. */
  'masked',
  /** The tool that wrote the file decoded binary data as text. */
  'damaged',
  /** Only its quota is left out: it has other limits, would be nested, cannot be set there, or the role forbids it. */
  'quotaDiffers',
  'quotaNested',
  'quotaUnsupported',
  'quotaRole',
  /** The export could not read it, so its absence from the file means nothing. */
  'unread',
  /** A metadata file of the operating system or an editor. */
  'junk',
  /** A symbolic link. */
  'link',
  /** Later changes by others conflict with the undo. */
  'exists',
  'gone',
  'changed',
  /** Another client changed it in between, so only the changes after that are undone. */
  'between',
  'hasChildren',
  'noParent',
  /** Its earlier state is not known for certain. */
  'uncertain',
  /** Watches do not report when its ACL was changed, so the ACL stays. */
  'aclUncertain',
  /** Members cannot return its list of children. The recorder's copy can. */
  'tooWide',
  /** A znode in its subtree was deleted, and that may have been recently. */
  'childDeleted',
  /** For the undo of a move: the znode stays at its new path, because another value is at its old one. */
  'oldPathTaken',
  /** For the undo of a copy or move: the copy stays, because its source was deleted, and not by that job. */
  'onlyCopy',
  /** The old path of a znode that stays at its new one, or that was not found there. */
  'staysAtNewPath',
  'notAtNewPath',
  /** A move created it, so only the undo of that job removes it. */
  'partOfMove',
  /** It is moved back, but was changed or created after the move. */
  'changedAfterMove',
]);
export type PlanSkipReason = z.infer<typeof planSkipReason>;

export const skippedZnode = z.object({
  path: z.string(),
  why: planSkipReason,
  lack: z.object({ encoding, character: z.string() }).optional().describe('For the reason `encoding`'),
});

/** Why a cleanup by age did not delete a child that was in its plan. */
export const childSkipReason = z.enum([
  'value',
  'acl',
  /** A child of the znode was created, even if it was deleted again. */
  'children',
  'deleted',
  'recreated',
  'duringPlan',
  /** The job was stopped between two transactions of this child. */
  'stopped',
  /** The child needs several transactions, and the znode could not be restored after one of them. */
  'notRestorable',
  /** Members refused to delete the znode. It is also in `faults`. */
  'failed',
]);
export type ChildSkipReason = z.infer<typeof childSkipReason>;

/** Why undo cannot restore a znode that the plan changes. */
export const irreversibleReason = z.enum([
  'unreadable',
  'aclHidden',
  'aclTooLong',
  'tooLarge',
  'lockout',
  /** The request that restores it would exceed jute.maxbuffer. */
  'requestLimit',
  /** The ACL of its parent denies the opposite change. */
  'createDenied',
  'deleteDenied',
  /** Its subtree exceeds a hard quota, so members would refuse a part of it. */
  'quota',
  /** Undo cannot restore one of its ancestors. */
  'belowLost',
]);
export type IrreversibleReason = z.infer<typeof irreversibleReason>;
