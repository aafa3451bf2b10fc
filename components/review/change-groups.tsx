'use client';

import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { AclChanges } from '@/components/ui/acl-change';
import { ChangeTargetNote } from '@/components/ui/change-target-note';
import { cx } from '@/components/ui/cx';
import type { ChangeGroup } from '@/lib/api/advice';
import type { JobView } from '@/lib/api/jobs';
import { ChangedFields } from './changed-fields';
import { PathList } from './path-list';

const groupsMax = 5;
/** The most paths that all groups list together, so that a review fits a small screen without scrolling. */
const pathsMax = 12;

export interface ChangeGroupsProps {
  readonly groups: readonly ChangeGroup[];
  /** The path that the review already names. */
  readonly path?: string;
  /** The groups may cover only the first changes of a large plan. */
  readonly plan?: Pick<JobView, 'kind' | 'ops'> | undefined;
}

const countOf = (groups: readonly ChangeGroup[]): number =>
  groups.reduce((sum, { paths }) => sum + paths.length, 0);

/** Whether the review shows every change of access as an ACL before and after, without a further click. */
export function showsAllAcls(groups: readonly ChangeGroup[], plan: JobView | undefined): boolean {
  const shown = countOf(groups.slice(0, groupsMax).filter(({ acl }) => acl !== undefined));
  if (plan === undefined) return shown > 0;
  const { aclChange, ops, move, exposed, inheritance } = plan;
  if (aclChange !== undefined)
    return aclChange.ungrouped === 0 && aclChange.groups.every(({ moreEntries }) => moreEntries === 0);
  const mayReplaceAcl =
    ops.create > 0 &&
    (move !== undefined || (inheritance?.isUsed ?? exposed?.isProtected) === true || ops.delete > 0);
  return shown > 0 && shown >= ops.acl && !mayReplaceAcl;
}

/** Shows each distinct change once. An update of several znodes precedes its paths, and otherwise the paths come first. */
export function ChangeGroups({ groups, path, plan }: ChangeGroupsProps) {
  const t = useTranslations('jobs');
  const review = useTranslations('review');
  const [isExpanded, setExpanded] = useState(false);
  const isMixed = groups.some(({ op }) => op !== groups[0]!.op);
  const isNamed = groups.length === 1 && groups[0]!.paths.join() === path;
  if (groups.length === 0 || (isNamed && !(groups[0]!.value ?? groups[0]!.acl))) return null;
  const isChangeFirst =
    plan?.kind !== 'import' &&
    groups.every(({ op }) => op === 'set' || op === 'acl') &&
    groups.some(({ paths }) => paths.length > 1);
  const isComplete = (op: ChangeGroup['op']): boolean =>
    countOf(groups.filter((one) => one.op === op)) >= (plan?.ops[op] ?? 0);
  const shownPaths = Math.floor(pathsMax / Math.min(groups.length, groupsMax));
  return (
    <ul
      aria-label={t('groups')}
      className="flex flex-col divide-y divide-line *:py-2 *:first:pt-0 *:last:pb-0"
    >
      {(isExpanded ? groups : groups.slice(0, groupsMax)).map(({ op, paths, value, acl }, index) => (
        <li key={index}>
          {isMixed && <span className="float-right ml-2 text-xs text-ink-2">{t(`items.kinds.${op}`)}</span>}
          {!isChangeFirst && !isNamed && <Paths paths={paths} max={shownPaths} />}
          <div
            className={cx(
              'flex flex-wrap items-baseline gap-x-2 gap-y-1 empty:hidden',
              isChangeFirst ? 'mb-1' : !isNamed && 'mt-0.5 pl-3',
            )}
          >
            {value && <ChangedFields {...value} />}
            {acl && <AclChanges {...acl} />}
            {op === 'set' && !value && <span className="text-xs text-ink-2">{review('notShown')}</span>}
            {(value ?? acl ?? isChangeFirst) && (isChangeFirst || paths.length > 1) && (
              <span className="text-xs font-medium">
                {review(isComplete(op) ? 'inZnodes' : 'inAtLeast', { count: paths.length })}
              </span>
            )}
          </div>
          {isChangeFirst && <Paths paths={paths} max={shownPaths} />}
        </li>
      ))}
      {groups.length > groupsMax && !isExpanded && (
        <li>
          <button type="button" className="link h-6" onClick={() => setExpanded(true)}>
            {review('otherChanges', { count: countOf(groups.slice(groupsMax)) })}
          </button>
        </li>
      )}
    </ul>
  );
}

function Paths({ paths, max }: { readonly paths: readonly string[]; readonly max: number }) {
  const t = useTranslations('review');
  const jobs = useTranslations('jobs');
  const [isExpanded, setExpanded] = useState(false);
  // The button for more paths needs a line too, so one path fewer is listed.
  const shown = paths.length > max ? paths.slice(0, max - 1) : paths;
  const rest = paths.slice(shown.length);
  return (
    <>
      {shown.map((one) => (
        <ChangeTargetNote key={one} path={one} />
      ))}
      {rest.length > 0 && (
        <button
          type="button"
          aria-expanded={isExpanded}
          className="link h-6 text-xs"
          onClick={() => setExpanded(!isExpanded)}
        >
          {t('morePaths', { count: rest.length })}
        </button>
      )}
      {isExpanded && <PathList label={jobs('znodes', { count: rest.length })} paths={rest} />}
    </>
  );
}
