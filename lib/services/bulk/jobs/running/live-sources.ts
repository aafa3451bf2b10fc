import 'server-only';
import type { JobView } from '@/lib/api/jobs';
import { isEphemeral } from '@/lib/protocol/owners';
import { parentPath } from '@/lib/protocol/path';
import { formatZxid } from '@/lib/protocol/zxid';
import type { ImageParts } from '@/lib/services/core/journal/image';
import { isSourceMasked, isTargetMasked, sourceOf } from '../checks/value-sources';
import { outlineOf, type JobItem } from '../items/item';
import type { JobFacts, JobRecord } from '../store/job-store';

/** A copy takes each value as it is when it is read. It never takes an ACL that its review did not show. */

interface Job {
  readonly facts: Pick<JobFacts, 'liveSources' | 'needsApproval' | 'copy'>;
}

/** Returns undefined if the job writes only the planned values: a move, a plan that needs approval, or one of an earlier release. */
export const liveSourcesOf = ({ facts }: Job): JobView['liveSources'] =>
  facts.needsApproval ? undefined : facts.liveSources;

/** A value that leaves its mask is copied only as it was planned, never as a newer secret. */
export function takesCurrentValue(job: JobRecord, item: JobItem): boolean {
  const source = liveSourcesOf(job) && sourceOf(job, outlineOf(item));
  return source !== undefined && (!isSourceMasked(source) || isTargetMasked(item));
}

/** Whether the copy goes on without this znode. A root that is gone is a failure, because nothing of it is copied. */
export function isSkipped(job: Job, { path, args }: JobItem, from: ImageParts | null): boolean {
  if (args.source === undefined || liveSourcesOf(job) === undefined) return false;
  const { to, into } = job.facts.copy!;
  if ((into ? parentPath(path) : path) === to) return false;
  return from === null || (from.stat !== null && isEphemeral(from.stat.ephemeralOwner));
}

/** Whether the source's Stat no longer shows that it has the planned ACL. */
export const mayHaveOtherAcl = ({ args: { source } }: JobItem, from: ImageParts | null): boolean =>
  from !== null &&
  from.stat !== null &&
  (formatZxid(from.stat.czxid) !== source!.czxid || from.stat.aversion !== source!.aversion);

export const hasNewerValue = ({ args: { source } }: JobItem, from: ImageParts | null): boolean =>
  source !== undefined && from !== null && from.stat !== null && formatZxid(from.stat.mzxid) !== source.mzxid;
