'use client';

import { useTranslations } from 'use-intl';
import { cx } from '@/components/ui/cx';
import { Term } from '@/components/terms/term';
import { MemberName } from '@/components/ui/member-name';
import { Table, type Column } from '@/components/ui/table';
import { Unknown } from '@/components/ui/values';
import type { DriftRow, MembersView } from '@/lib/api/members';
import { termOfSetting } from '@/lib/i18n/terms/terms';

/** Compares the settings, version and process of all members, and highlights values that should be equal but differ. */
export function DriftTable(props: {
  readonly members: MembersView['members'];
  readonly rows: readonly DriftRow[];
}) {
  const { members, rows } = props;
  const t = useTranslations('members.drift');
  const columns: Column<DriftRow>[] = [
    {
      key: 'group',
      head: t('group'),
      phone: 'aside',
      className: 'text-xs text-ink-3 whitespace-nowrap',
      cell: ({ group }) => t(`groups.${group}`),
    },
    {
      key: 'name',
      head: t('name'),
      phone: 'title',
      className: 'font-mono text-xs whitespace-nowrap',
      cell: ({ group, name, differs }) => (
        <>
          {group === 'version' ? name : <SettingName name={name} />}
          {differs && <span className="ml-2 font-sans text-warn-text">{t('differs')}</span>}
        </>
      ),
    },
    ...members.map(({ name }, index): Column<DriftRow> => ({
      key: name,
      head: <MemberName address={name} />,
      phone: 'labelled',
      className: 'max-w-80 font-mono text-xs break-all',
      cell: (row) => <Value row={row} index={index} />,
    })),
  ];
  return (
    <Table
      label={t('title')}
      columns={columns}
      rows={rows}
      rowKey={({ group, name }) => `${group} ${name}`}
      rowClassName={({ differs }) => (differs ? 'bg-warn-soft' : undefined)}
      className="border-t border-line"
    />
  );
}

/** A zoo.cfg setting links to its glossary entry. Other names are plain text. */
export function SettingName({ name }: { readonly name: string }) {
  const term = termOfSetting(name);
  return term === null ? name : <Term id={term}>{name}</Term>;
}

/** Emphasizes a value that differs from the majority. */
function Value({ row, index }: { readonly row: DriftRow; readonly index: number }) {
  const t = useTranslations('members.drift');
  const value = row.values[index] ?? null;
  if (value === null) return <Unknown />;
  const alike = row.values.filter((other) => other === value).length;
  const isOutlier = row.differs && alike * 2 <= row.values.filter((other) => other !== null).length;
  return <span className={cx(isOutlier && 'font-semibold')}>{value === '' ? t('absent') : value}</span>;
}
