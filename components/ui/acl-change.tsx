'use client';

import { useTranslations } from 'use-intl';
import type { AclIdentity } from '@/lib/api/acl-change';
import { allPermissions, diffAcl, isScheme, withSameHashesHidden } from '@/lib/api/acl-rules';
import type { NodeImage } from '@/lib/api/changes';
import type { AclEntry, PermissionName } from '@/lib/api/common';
import { useDisplay } from './display';
import { VisibleText } from './visible-text';

/** Null if the znode does not exist, or if its ACL is unknown. */
type Side = readonly AclEntry[] | null;

/** Returns a function that names an identity. It includes a hash only if the user has another one in `among`. */
export function useIdentityName(): (identity: AclIdentity, among?: readonly AclIdentity[]) => string {
  const t = useTranslations('acl.summary.who');
  return ({ scheme, id }, among = []) => {
    if (!isScheme(scheme)) return `${scheme}:${id}`;
    if (scheme !== 'digest') return t(scheme === 'world' ? 'everyone' : scheme, { id });
    const [user = ''] = id.split(':');
    return t(scheme, { id: among.some((one) => one.id !== id && one.id.startsWith(`${user}:`)) ? id : user });
  };
}

/** Returns a function that lists permissions for a sentence. */
export function usePermissionList(): (names: readonly PermissionName[]) => string {
  const t = useTranslations('acl');
  const { locale } = useDisplay();
  return (names) =>
    names.length === allPermissions.length
      ? t('all')
      : new Intl.ListFormat(locale === 'en' ? 'en-GB' : locale).format(
          names.map((name) => t(`permissionNames.${name}`)),
        );
}

/** Says what each entry gains and loses. If there is nothing to compare, or no difference, it lists the entries. */
export function useAclSentences(before: Side, after: Side): { text: string; identity: string }[] {
  const t = useTranslations('acl');
  const nameOf = useIdentityName();
  const named = usePermissionList();
  const changes = diffAcl(before ?? after ?? [], after ?? before ?? []);
  const isSame = changes.every(({ kind }) => kind === 'same');
  const open = changes.find(({ scheme }) => scheme === 'world')?.after ?? [];
  return changes.flatMap((change) => {
    const say = (
      verb: 'has' | 'had' | 'gains' | 'loses',
      from: readonly PermissionName[],
      except: typeof from,
    ) => {
      const names = allPermissions.filter((name) => from.includes(name) && !except.includes(name));
      const kept = named(names.filter((name) => verb === 'loses' && open.includes(name)));
      const values = { who: nameOf(change, changes), what: named(names), kept };
      const text = t(`diff.${kept === '' ? verb : 'losesButOpen'}`, values);
      return names.length === 0 ? [] : [{ text, identity: `${change.scheme}:${change.id}` }];
    };
    if (isSame) return say(after === null ? 'had' : 'has', change.after, []);
    return [...say('loses', change.before, change.after), ...say('gains', change.after, change.before)];
  });
}

export function AclChanges({ before, after }: { readonly before: Side; readonly after: Side }) {
  const t = useTranslations('jobs.items');
  const sentences = useAclSentences(before, after);
  if (sentences.length === 0) return null;
  return (
    <ul aria-label={t('acl')} className="text-sm wrap-anywhere">
      {sentences.map(({ text, identity }) => (
        <li key={text} title={identity}>
          <VisibleText text={text} />
        </li>
      ))}
    </ul>
  );
}

export function AclChange({ before, after }: Readonly<Record<'before' | 'after', NodeImage | null>>) {
  const [old, now] = withSameHashesHidden(before?.acl ?? null, after?.acl ?? null);
  return <AclChanges before={old} after={now} />;
}
