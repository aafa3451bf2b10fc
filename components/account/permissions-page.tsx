'use client';

import { useTranslations } from 'use-intl';
import { Badge } from '@/components/ui/badge';
import { useReadOnce } from '@/components/ui/page-reading';
import { Page, PageHeader, Panel, Skeleton } from '@/components/ui/panel';
import { ErrorState, CompactEmptyState } from '@/components/ui/states';
import { permissionsImplyingRead } from '@/lib/access/permissions';
import type { AccessResponse } from '@/lib/api/access';
import { useAccess } from '@/lib/queries/access';
import { AccessAnswer } from './access-answer';
import { AccessForm } from './access-form';
import { RoleList } from './role-list';
import { useAccessUrlState } from './use-access-url-state';

/** Explains why a user has or lacks a permission: the details from the login, and the roles that apply. */
export function PermissionsPage() {
  const t = useTranslations('account.rights');
  const url = useAccessUrlState();
  const { data, error, refetch } = useReadOnce(useAccess(url.question));
  const isOther = url.question.user !== undefined;
  if (data === undefined)
    return (
      <Page>
        <PageHeader title={t('title')} />
        {error === null ? (
          <Skeleton className="h-60" />
        ) : (
          <ErrorState error={error} onRetry={() => void refetch()} />
        )}
      </Page>
    );
  const { person } = data;
  const implyingRead = [...permissionsImplyingRead].map((permission) => t(`names.${permission}`)).join(' · ');
  return (
    <Page>
      <PageHeader title={isOther ? t('of', { name: person.name }) : t('title')} />
      <div className="grid items-start gap-3 lg:grid-cols-2">
        <div className="flex min-w-0 flex-col gap-3">
          <Panel title={t('roles')} hint={t('includeRead', { permissions: implyingRead })} flush>
            {data.roles.length === 0 ? (
              <CompactEmptyState title={t('noRoles', { name: person.name })}>
                {t('noRolesNext')}
              </CompactEmptyState>
            ) : (
              <RoleList roles={data.roles} />
            )}
          </Panel>
          <Panel title={t('arrived')}>
            <LoginDetails person={person} />
            <GroupsNote facts={person.facts} />
          </Panel>
        </div>
        <Panel title={isOther ? t('questionOf', { name: person.name }) : t('question')}>
          <AccessForm
            key={url.key}
            question={url.question}
            mayAskOthers={data.mayAskOthers}
            onAsk={url.ask}
          />
          {error !== null ? <ErrorState error={error} /> : <AccessAnswer answer={data} />}
        </Panel>
      </div>
    </Page>
  );
}

function LoginDetails({ person }: { readonly person: AccessResponse['person'] }) {
  const t = useTranslations('account.rights');
  return (
    <dl className="grid grid-cols-[auto_minmax(0,1fr)] gap-x-4 gap-y-1.5 text-sm">
      <dt className="text-ink-3">{t('user')}</dt>
      <dd className="font-mono text-xs leading-5 break-words">{person.name}</dd>
      <dt className="text-ink-3">{t('by')}</dt>
      <dd>{person.way === null ? t('notLoggedIn') : t(`ways.${person.way}`)}</dd>
      <dt className="text-ink-3">{t('groups')}</dt>
      <dd className="flex max-h-60 flex-wrap gap-1 overflow-y-auto">
        {person.groups.length === 0
          ? t('noGroups')
          : person.groups.map((group) => <Badge key={group}>{group}</Badge>)}
      </dd>
      {Object.entries(person.facts).map(([name, value]) => (
        <div key={name} className="contents">
          <dt className="font-mono text-xs leading-5 break-words text-ink-3">{name}</dt>
          <dd className="font-mono text-xs leading-5 break-words">{value}</dd>
        </div>
      ))}
    </dl>
  );
}

/** Explains why the identity provider sent no groups. Without groups, most users see an empty console. */
function GroupsNote({ facts }: Pick<AccessResponse['person'], 'facts'>) {
  const t = useTranslations('account.rights');
  const { groupsFrom, groupsClaim = '' } = facts;
  if (groupsFrom !== 'link' && groupsFrom !== 'nowhere') return null;
  return (
    <p className="mt-3 text-sm text-ink-2">
      {groupsFrom === 'link' ? t('groupsLinked') : t('groupsMissing', { claim: groupsClaim })}
    </p>
  );
}
