'use client';

import { useId } from 'react';
import { useTranslations } from 'use-intl';
import { AclChanges } from '@/components/ui/acl-change';
import { useReadablePath } from '@/components/ui/readable-path';
import type { Advice } from '@/lib/api/advice';
import { Note } from './note';

export type ParentFacts = Pick<Advice, 'exposed' | 'inheritance'>;

export interface ParentChoiceProps extends ParentFacts {
  readonly onParentAcl?: ((isUsed: boolean) => void) | undefined;
}

/** Chooses between the ACLs of the target and the ACLs that new znodes bring along. */
export function ParentChoice({ exposed, inheritance, onParentAcl }: ParentChoiceProps) {
  const t = useTranslations('review');
  const name = useId();
  const readable = useReadablePath();
  const path = inheritance?.parent ?? exposed?.parent;
  if (path === undefined) return null;
  const parent = readable(path);
  const isChosen = inheritance?.isUsed ?? exposed!.isProtected;
  const staysOpen = exposed === undefined ? 0 : exposed.count - exposed.protectable;
  const isOnlyOpen = exposed !== undefined && exposed.protectable >= (inheritance?.count ?? 0);
  const hasChoice = (inheritance !== undefined || exposed!.protectable > 0) && (onParentAcl ?? isChosen);
  return (
    <Note
      tone={inheritance?.isUsed && staysOpen === 0 ? 'note' : 'warn'}
      text={
        exposed === undefined || (inheritance !== undefined && isChosen && !isOnlyOpen)
          ? t('otherAcls', { count: inheritance!.count })
          : t('exposed', { permission: exposed.permission, parent: readable(exposed.parent) })
      }
      next={staysOpen > 0 && t('unprotectable', { count: staysOpen })}
    >
      <div className="flex flex-wrap gap-x-4 empty:hidden">
        {(hasChoice ? [true, false] : []).map((isUsed) => (
          <label key={String(isUsed)} className="flex min-h-6 items-center gap-1.5">
            <input
              type="radio"
              name={name}
              className="accent-accent"
              checked={isUsed === isChosen}
              disabled={!onParentAcl}
              onChange={() => onParentAcl?.(isUsed)}
            />
            {t(isUsed ? (inheritance ? 'relativeAcl' : 'parentAcl') : isOnlyOpen ? 'ownAcl' : 'sourceAcl', {
              parent,
            })}
          </label>
        ))}
      </div>
      {isChosen && inheritance?.acl && <AclChanges before={null} after={inheritance.acl} />}
    </Note>
  );
}
