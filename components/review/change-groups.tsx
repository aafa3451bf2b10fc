'use client';

import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { AclChanges } from '@/components/ui/acl-change';
import { ChangeTargetNote } from '@/components/ui/change-target-note';
import type { ChangeGroup } from '@/lib/api/advice';
import { ChangedFields } from './changed-fields';
import { PathList } from './path-list';

/** More paths than this are in a list that scrolls. */
const inlineMax = 3;
const groupsMax = 5;

/** Shows each distinct change once, as old → new above its znodes. `path` is the one that the review already names. */
export function ChangeGroups({
  groups,
  path,
}: {
  readonly groups: readonly ChangeGroup[];
  readonly path?: string;
}) {
  const t = useTranslations('jobs');
  const review = useTranslations('editor.review');
  const [isExpanded, setExpanded] = useState(false);
  const rest = groups.slice(groupsMax).flatMap(({ paths }) => paths).length;
  const isMixed = groups.some(({ op }) => op !== groups[0]!.op);
  const isNamed = groups.length === 1 && groups[0]!.paths.join() === path;
  if (groups.length === 0 || (isNamed && !(groups[0]!.value ?? groups[0]!.acl))) return null;
  return (
    <ul aria-label={t('groups')} className="flex flex-col gap-2">
      {(isExpanded ? groups : groups.slice(0, groupsMax)).map(({ op, paths, value, acl }, index) => (
        <li key={index}>
          {isMixed && <span className="float-right ml-2 text-xs text-ink-2">{t(`items.kinds.${op}`)}</span>}
          {value && <ChangedFields {...value} />}
          {acl && <AclChanges {...acl} />}
          {paths.length > inlineMax ? (
            <PathList label={t('znodes', { count: paths.length })} paths={paths} />
          ) : (
            !isNamed && paths.map((one) => <ChangeTargetNote key={one} path={one} />)
          )}
        </li>
      ))}
      {rest > 0 && !isExpanded && (
        <li>
          <button type="button" className="link h-6" onClick={() => setExpanded(true)}>
            {review('more', { count: rest })}
          </button>
        </li>
      )}
    </ul>
  );
}
