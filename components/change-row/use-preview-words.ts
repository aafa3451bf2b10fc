'use client';

import { useTranslations } from 'use-intl';
import { useIdentityName, usePermissionList } from '@/components/ui/acl-change';
import type { OldNewProps } from '@/components/ui/change-row';
import type { ChangePreview } from '@/lib/api/changes';
import { limitNames } from '@/lib/protocol/quota';

/** The effect of a change in words, for a row and for a plain text. */
export interface EffectWords {
  /** The words say what happened, so they need no name of the action. */
  readonly isActionImplied?: boolean;
  /** Replaces the old value. */
  readonly unknown?: string;
  readonly values?: OldNewProps;
  /** Precedes a field that was added or removed. */
  readonly addedOrRemoved?: string;
  /** An instance of a service, which joined or left. */
  readonly instance?: { readonly name: string; readonly hasJoined: boolean };
  readonly sentence?: string;
  /** Says that the row also represents writes that were not recorded singly. */
  readonly merged?: string;
  readonly notes?: readonly string[];
}

/** Returns a function that puts the preview of a change of this kind into words. */
export function usePreviewWords(): (kind: string, preview: ChangePreview | null) => EffectWords {
  const t = useTranslations('changes.detail');
  const quota = useTranslations('quota');
  const aclSentence = useAclSentence();
  return (kind, preview) => {
    if (preview === null) return {};
    const { field, before, after, unchanged, more, moreInText, omitted, unknown, acl, recreated } = preview;
    if (recreated !== undefined) return { values: recreated, isActionImplied: true, notes: [t('recreated')] };
    const notes = omitted === undefined ? [] : [t(`omitted.${omitted}`)];
    if (unknown !== undefined)
      return {
        unknown: t(`unknown.${kind === 'acl' ? 'acl' : kind === 'create' ? 'value' : unknown}`),
        ...(after !== undefined && { values: { after } }),
        notes,
      };
    if (omitted !== undefined) return { notes };
    if (acl !== undefined) return { sentence: aclSentence(acl), isActionImplied: true };
    const limit = kind === 'quota' ? limitNames.find((name) => name === field) : undefined;
    if (limit === undefined) {
      const addedOrRemoved =
        field === undefined ? null : before === undefined ? 'added' : after === undefined ? 'removed' : null;
      return {
        values: { field, before, after, unchanged, more, moreInText },
        isActionImplied: kind === 'set',
        ...(addedOrRemoved && { addedOrRemoved: t(addedOrRemoved) }),
      };
    }
    const none = quota('none');
    return {
      values: { field: quota(`limits.${limit}`), before: before ?? none, after: after ?? none, more },
    };
  };
}

function useAclSentence(): (acl: NonNullable<ChangePreview['acl']>) => string {
  const t = useTranslations('changeRow');
  const nameOf = useIdentityName();
  const named = usePermissionList();
  return ({ changes, more, open }) => {
    const sentences = changes.flatMap(({ lost, gained, ...identity }) => {
      const who = nameOf(identity);
      const kept = named(lost.filter((name) => open.includes(name)));
      return [
        lost.length > 0 && t(kept === '' ? 'acl.lost' : 'acl.lostButOpen', { who, what: named(lost), kept }),
        gained.length > 0 && t('acl.gained', { who, what: named(gained) }),
      ];
    });
    return [...sentences, more > 0 && t('more', { count: more })].filter(Boolean).join(' · ');
  };
}
