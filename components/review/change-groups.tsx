'use client';

import { useTranslations } from 'use-intl';
import { AclChanges } from '@/components/ui/acl-change';
import { ChangeTargetNote } from '@/components/ui/change-target-note';
import type { ChangeGroup } from '@/lib/api/advice';
import { ChangedFields } from './changed-fields';
import { PathList } from './path-list';

/** More paths than this are in a list that scrolls. */
const inlineMax = 3;

/** Shows each distinct change once, as old → new above its znodes. `path` is the one that the review already names. */
export function ChangeGroups({
  groups,
  path,
}: {
  readonly groups: readonly ChangeGroup[];
  readonly path?: string;
}) {
  const t = useTranslations('jobs');
  const isMixed = groups.some(({ op }) => op !== groups[0]!.op);
  const isNamed = groups.length === 1 && groups[0]!.paths.join() === path;
  if (groups.length === 0 || (isNamed && !(groups[0]!.value ?? groups[0]!.acl))) return null;
  return (
    <ul
      aria-label={t('groups')}
      tabIndex={isNamed ? undefined : 0}
      className="flex max-h-[32vh] flex-col gap-2 overflow-auto"
    >
      {groups.map(({ op, paths, value, acl }, index) => (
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
    </ul>
  );
}
