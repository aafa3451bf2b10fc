'use client';

import { memo, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { Badge } from '@/components/ui/badge';
import { Hint } from '@/components/ui/hint';
import { Link } from '@/components/ui/link';
import { ReadablePath } from '@/components/ui/readable-path';
import { Table, type Column } from '@/components/ui/table';
import { Num } from '@/components/ui/values';
import { VisibleText } from '@/components/ui/visible-text';
import type { RegistryListing } from '@/lib/api/lenses';
import { providersPathOf } from '@/lib/api/applications/dubbo-keys';
import { exactFilter, type RegistryField } from '@/lib/api/applications/registry-filter';
import { pagePaths } from '@/lib/queries/paths';

interface RegistryTableProps {
  readonly cluster: string;
  readonly root: string;
  readonly listing: RegistryListing;
}

type Side = 'providers' | 'consumers';

const height = 'sm:max-h-[max(20rem,calc(100dvh-13rem))]';
/** Takes the room that the other columns leave, so that a long name is shortened instead of widening the table. */
const nameColumn = 'sm:w-full sm:max-w-0 sm:min-w-48';
const nowrap = 'sm:whitespace-nowrap';

/** The rows stay the same while the user types, until the next reply arrives. */
export const RegistryTable = memo(function RegistryTable(props: RegistryTableProps) {
  const { view } = props.listing;
  if (view === 'interfaces') return <InterfaceTable {...props} />;
  return view === 'applications' || view === 'hosts' ? <GroupTable {...props} /> : <EntryTable {...props} />;
});

interface ListLinkProps extends RegistryTableProps {
  readonly side: Side;
  readonly field: RegistryField;
  readonly name: string;
  readonly children: ReactNode;
}

/** Opens the providers or the consumers of one interface, application or host. */
function ListLink({ cluster, root, side, field, name, children }: ListLinkProps) {
  const href = pagePaths.systems(cluster, { system: 'dubbo', root, view: side, q: exactFilter(field, name) });
  return (
    <Link href={href} className="link">
      {children}
    </Link>
  );
}

interface InterfaceLinkProps {
  readonly cluster: string;
  readonly path: string;
  readonly name: string;
}

function InterfaceLink({ cluster, path, name }: InterfaceLinkProps) {
  return (
    <Link href={pagePaths.tree(cluster, path)} className="link block min-w-0">
      <ReadablePath path={name} truncate />
    </Link>
  );
}

function InterfaceTable(props: RegistryTableProps) {
  const t = useTranslations('lenses.registry');
  const { cluster, root, listing } = props;
  type Row = RegistryListing['interfaces'][number];
  const count = (side: Side): Column<Row> => ({
    key: side,
    head: t(`views.${side}`),
    numeric: true,
    phone: 'labelled',
    cell: (row) => {
      if (row.isPartial && row[side] === 0) return <span className="text-ink-2">{t('unknown')}</span>;
      const figure = (
        <span className={side === 'providers' && row.isUnserved ? 'text-danger-text' : undefined}>
          {row.isPartial && '≥\u00a0'}
          <Num value={row[side]} />
        </span>
      );
      return row[side] === 0 ? (
        figure
      ) : (
        <ListLink {...props} side={side} field="interface" name={row.name}>
          {figure}
        </ListLink>
      );
    },
  });
  const columns: Column<Row>[] = [
    {
      key: 'name',
      head: t('columns.interface'),
      phone: 'title',
      className: nameColumn,
      cell: ({ name }) => <InterfaceLink cluster={cluster} path={providersPathOf(root, name)} name={name} />,
    },
    count('providers'),
    count('consumers'),
    {
      key: 'versions',
      head: t('columns.versions'),
      phone: 'labelled',
      className: 'sm:min-w-28',
      cell: ({ versions }) => versions.length > 0 && <VisibleText text={versions.join(', ')} />,
    },
    {
      key: 'rules',
      head: t('columns.rules'),
      numeric: true,
      phone: 'labelled',
      cell: ({ rules }) => <Num value={rules} />,
    },
  ];
  return (
    <Table
      label={t('views.interfaces')}
      columns={columns}
      rows={listing.interfaces}
      rowKey={({ path }) => path}
      className={height}
    />
  );
}

function GroupTable(props: RegistryTableProps) {
  const t = useTranslations('lenses.registry');
  const { view, groups } = props.listing;
  type Row = (typeof groups)[number];
  const field = view === 'hosts' ? 'host' : 'application';
  const count = (key: 'provides' | 'consumes', side: Side): Column<Row> => ({
    key,
    head: t(`columns.${key}`),
    numeric: true,
    phone: 'labelled',
    cell: (row) =>
      row[key] > 0 && (
        <ListLink {...props} side={side} field={field} name={row.name}>
          {t('interfaces', { count: row[key] })}
        </ListLink>
      ),
  });
  const columns: Column<Row>[] = [
    {
      key: 'name',
      head: t(`columns.${field}`),
      phone: 'title',
      className: nowrap,
      cell: ({ name, provides }) => (
        <ListLink {...props} side={provides > 0 ? 'providers' : 'consumers'} field={field} name={name}>
          {name === '' ? t('unnamed') : <VisibleText text={name} />}
        </ListLink>
      ),
    },
    {
      key: 'related',
      head: t(view === 'hosts' ? 'views.applications' : 'views.hosts'),
      className: 'wrap-anywhere',
      cell: ({ related, relatedTotal }) => (
        <>
          <VisibleText text={related.join(', ')} />{' '}
          {relatedTotal > related.length && (
            <span className="text-ink-2">{t('more', { count: relatedTotal - related.length })}</span>
          )}
        </>
      ),
    },
    count('provides', 'providers'),
    count('consumes', 'consumers'),
  ];
  return (
    <Table
      label={t(`views.${view}`)}
      columns={columns}
      rows={groups}
      rowKey={({ name }) => name}
      className={height}
    />
  );
}

function EntryTable({ cluster, listing: { view, entries } }: RegistryTableProps) {
  const t = useTranslations('lenses.registry');
  type Row = (typeof entries)[number];
  const text = (key: 'application' | 'group' | 'version'): Column<Row>[] =>
    entries.some((row) => row[key] !== '')
      ? [
          {
            key,
            head: t(`columns.${key}`),
            phone: 'labelled',
            className: nowrap,
            cell: (row) => row[key] !== '' && <VisibleText text={row[key]} />,
          },
        ]
      : [];
  const weight: Column<Row> = {
    key: 'weight',
    head: t('columns.weight'),
    aside: <Hint about={t('columns.weight')} text={t('weightHint')} className="-mx-1.5 align-middle" />,
    numeric: true,
    phone: 'labelled',
    cell: (row) => row.weight !== null && <VisibleText text={row.weight} />,
  };
  const columns: Column<Row>[] = [
    {
      key: 'interface',
      head: t('columns.interface'),
      phone: 'title',
      className: nameColumn,
      cell: (row) => <InterfaceLink cluster={cluster} path={row.path} name={row.interface} />,
    },
    {
      key: 'address',
      head: t('columns.address'),
      className: nowrap,
      cell: ({ address, isEnabled }) => (
        <>
          <span className="font-mono text-xs">
            <VisibleText text={address} />
          </span>{' '}
          {!isEnabled && <Badge tone="warn">{t('disabled')}</Badge>}
        </>
      ),
    },
    ...text('application'),
    ...text('group'),
    ...text('version'),
    ...(view === 'providers' ? [weight] : []),
  ];
  return (
    <Table
      label={t(`views.${view}`)}
      columns={columns}
      rows={entries}
      rowKey={(row) => `${row.interface} ${row.path}`}
      className={height}
    />
  );
}
