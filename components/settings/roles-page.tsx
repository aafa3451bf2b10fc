'use client';

import { useTranslations } from 'use-intl';
import { Badge } from '@/components/ui/badge';
import { buttonClass } from '@/components/ui/button';
import { Hint } from '@/components/ui/hint';
import { Link } from '@/components/ui/link';
import { useReadOnce } from '@/components/ui/page-reading';
import { Panel } from '@/components/ui/panel';
import { Table, type Column } from '@/components/ui/table';
import type { RoleView, RuleScopeView } from '@/lib/api/roles';
import { pagePaths } from '@/lib/queries/paths';
import { useRoles } from '@/lib/queries/users';
import { SettingsPage } from './settings-page';

/** Shows the roles, masks and approval rules of the configuration file. */
export function RolesPage() {
  const t = useTranslations('settings.roles');
  const query = useReadOnce(useRoles());
  const check = (
    <Link href={pagePaths.rights()} className={buttonClass()}>
      {t('check')}
    </Link>
  );
  return (
    <SettingsPage title={t('title')} note={t('about')} query={query} actions={check}>
      {({ roles, masked, approval }) => (
        <>
          <Panel flush>
            <RoleTable roles={roles} />
          </Panel>
          <Rules kind="masked" rules={masked} />
          <Rules kind="approval" rules={approval} />
        </>
      )}
    </SettingsPage>
  );
}

function Names({ names, all }: { readonly names: readonly string[] | null; readonly all: string }) {
  if (names === null) return <span className="text-ink-3">{all}</span>;
  return <span className="font-mono text-xs wrap-anywhere">{names.join(', ')}</span>;
}

function useScopeColumns(): readonly Column<RuleScopeView>[] {
  const t = useTranslations('settings.roles');
  return [
    {
      key: 'clusters',
      head: t('clusters'),
      cell: ({ clusters }) => <Names names={clusters} all={t('allClusters')} />,
    },
    { key: 'paths', head: t('paths'), cell: ({ paths }) => <Names names={paths} all={t('allPaths')} /> },
  ];
}

function RoleTable({ roles }: { readonly roles: readonly RoleView[] }) {
  const t = useTranslations('settings.roles');
  const permissionName = useTranslations('account.rights.names');
  const columns: readonly Column<RoleView>[] = [
    {
      key: 'name',
      head: t('name'),
      cell: ({ name }) => <span className="font-medium wrap-anywhere">{name}</span>,
    },
    {
      key: 'who',
      head: t('who'),
      cell: ({ who }) => <Names names={who.includes('*') ? null : who} all={t('everybody')} />,
    },
    ...useScopeColumns(),
    {
      key: 'can',
      head: t('can'),
      className: 'sm:w-2/5',
      cell: ({ can }) => (
        <span className="flex flex-wrap gap-1 py-0.5">
          {can.map((permission) => (
            <Badge key={permission} title={permission}>
              {permissionName(permission)}
            </Badge>
          ))}
        </span>
      ),
    },
  ];
  return <Table label={t('title')} columns={columns} rows={roles} rowKey={(_, index) => String(index)} />;
}

function Rules({
  kind,
  rules,
}: {
  readonly kind: 'masked' | 'approval';
  readonly rules: readonly RuleScopeView[];
}) {
  const t = useTranslations(`settings.roles.${kind}`);
  const columns = useScopeColumns();
  if (rules.length === 0)
    return (
      <p className="px-3 text-ink-2">
        {t('none')}
        <Hint about={t('title')} text={`${t('about')}\n${t('noneNext')}`} />
      </p>
    );
  return (
    <Panel flush title={t('title')} hint={t('about')}>
      <Table label={t('title')} columns={columns} rows={rules} rowKey={(_, index) => String(index)} />
    </Panel>
  );
}
