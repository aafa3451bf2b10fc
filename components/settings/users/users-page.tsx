'use client';

import { KeyRound, Pencil, Plus, Trash2, UserRound, UserRoundCheck, UserRoundX } from 'lucide-react';
import { parseAsString, useQueryState } from 'nuqs';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { Badge } from '@/components/ui/badge';
import { Button, IconButton } from '@/components/ui/button';
import { SearchInput } from '@/components/ui/input';
import { Link } from '@/components/ui/link';
import { useReadOnce } from '@/components/ui/page-reading';
import { Panel } from '@/components/ui/panel';
import { EmptyState } from '@/components/ui/states';
import { Table, type Column } from '@/components/ui/table';
import { Time } from '@/components/ui/time';
import { Num } from '@/components/ui/values';
import type { UserView } from '@/lib/api/users';
import { pagePaths } from '@/lib/queries/paths';
import { useUsers } from '@/lib/queries/users';
import { SettingsPage } from '../settings-page';
import {
  AddUserDialog,
  GroupsDialog,
  RemoveUserDialog,
  ResetPasswordDialog,
  SwitchUserDialog,
} from './user-dialogs';

const filterThreshold = 8;

interface UserAction {
  readonly kind: 'groups' | 'reset' | 'disable' | 'enable' | 'remove';
  readonly user: UserView;
}

export function UsersPage() {
  const t = useTranslations('settings.users');
  const query = useReadOnce(useUsers());
  const [action, setAction] = useState<UserAction | { readonly kind: 'add' } | null>(null);
  const close = () => setAction(null);
  const add = (
    <Button tone="primary" icon={Plus} onClick={() => setAction({ kind: 'add' })}>
      {t('add')}
    </Button>
  );
  return (
    <SettingsPage
      title={t('title')}
      note={t('about')}
      query={query}
      actions={query.data?.isEnabled ? add : undefined}
    >
      {({ isEnabled, users, groups }) => (
        <>
          {isEnabled ? <UserList users={users} onAction={setAction} /> : <UsersOff />}
          {action?.kind === 'add' && <AddUserDialog knownGroups={groups} onClose={close} />}
          {action?.kind === 'groups' && (
            <GroupsDialog user={action.user} knownGroups={groups} onClose={close} />
          )}
          {action?.kind === 'reset' && <ResetPasswordDialog user={action.user} onClose={close} />}
          {(action?.kind === 'disable' || action?.kind === 'enable') && (
            <SwitchUserDialog user={action.user} onClose={close} />
          )}
          {action?.kind === 'remove' && <RemoveUserDialog user={action.user} onClose={close} />}
        </>
      )}
    </SettingsPage>
  );
}

function UsersOff() {
  const t = useTranslations('settings.users');
  return (
    <Panel flush>
      <EmptyState icon={UserRound} title={t('off')}>
        {t('offNext')}
      </EmptyState>
    </Panel>
  );
}

interface UserListProps {
  readonly users: readonly UserView[];
  readonly onAction: (action: UserAction) => void;
}

function UserList({ users, onAction }: UserListProps) {
  const t = useTranslations('settings.users');
  const [filter, setFilter] = useQueryState('q', parseAsString.withDefault(''));
  const wanted = filter.trim().toLowerCase();
  const shown = users.filter(({ name, groups, roles }) =>
    [name, ...groups, ...roles].some((text) => text.toLowerCase().includes(wanted)),
  );
  const columns: readonly Column<UserView>[] = [
    {
      key: 'name',
      head: t('name'),
      cell: ({ name, isCaller, isDisabled }) => (
        <span className="font-medium wrap-anywhere">
          {name} {isCaller && <Badge tone="accent">{t('you')}</Badge>}
          {isDisabled && <Badge tone="warn">{t('disabled')}</Badge>}
        </span>
      ),
    },
    {
      key: 'groups',
      head: t('groups'),
      phone: 'labelled',
      cell: ({ groups }) => groups.length > 0 && <span className="wrap-anywhere">{groups.join(', ')}</span>,
    },
    {
      key: 'roles',
      head: t('roles'),
      phone: 'labelled',
      cell: ({ roles }) =>
        roles.length === 0 ? (
          <Badge tone="warn">{t('noRole')}</Badge>
        ) : (
          <Link href={pagePaths.roles()} className="link wrap-anywhere">
            {roles.join(', ')}
          </Link>
        ),
    },
    {
      key: 'lastSeen',
      head: t('lastSeen'),
      phone: 'labelled',
      cell: ({ lastSeen }) =>
        lastSeen === null ? <span className="text-ink-3">{t('notSeen')}</span> : <Time at={lastSeen} />,
    },
    { key: 'tokens', head: t('tokens'), numeric: true, cell: ({ tokens }) => <Num value={tokens} /> },
    {
      key: 'actions',
      head: <span className="sr-only">{t('actions')}</span>,
      phone: 'aside',
      cell: (user) => <UserActions user={user} onAction={onAction} />,
    },
  ];
  return (
    <>
      {(users.length >= filterThreshold || filter !== '') && (
        <SearchInput
          label={t('filter')}
          value={filter}
          onChange={(event) => void setFilter(event.target.value)}
          className="max-w-80"
        />
      )}
      <Panel flush>
        {shown.length > 0 ? (
          <Table label={t('title')} columns={columns} rows={shown} rowKey={({ name }) => name} />
        ) : (
          <EmptyState icon={UserRound} title={users.length === 0 ? t('none') : t('noMatch')} />
        )}
      </Panel>
    </>
  );
}

function UserActions({ user, onAction }: { readonly user: UserView } & Pick<UserListProps, 'onAction'>) {
  const t = useTranslations('settings.users');
  const { name, isCaller, isDisabled } = user;
  const button = (kind: UserAction['kind'], icon: typeof Pencil, whyNot?: string) => (
    <IconButton
      icon={icon}
      label={t(`titles.${kind}`, { name })}
      hint={whyNot}
      aria-disabled={whyNot !== undefined || undefined}
      onClick={() => whyNot === undefined && onAction({ kind, user })}
    />
  );
  return (
    <span className="flex justify-end">
      {button('groups', Pencil)}
      {button('reset', KeyRound, isCaller ? t('ownPassword') : undefined)}
      {isDisabled
        ? button('enable', UserRoundCheck)
        : button('disable', UserRoundX, isCaller ? t('ownAccount') : undefined)}
      {button('remove', Trash2, isCaller ? t('ownAccount') : undefined)}
    </span>
  );
}
