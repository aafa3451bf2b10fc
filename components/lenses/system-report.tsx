'use client';

import { useTranslations } from 'use-intl';
import { ClientName } from '@/components/clients/client-name';
import { buttonClass } from '@/components/ui/button';
import { cx } from '@/components/ui/cx';
import { useDisplay } from '@/components/ui/display';
import { Hint } from '@/components/ui/hint';
import { Link } from '@/components/ui/link';
import { Panel, Skeleton } from '@/components/ui/panel';
import { useReadablePath } from '@/components/ui/readable-path';
import { ErrorState } from '@/components/ui/states';
import { Table } from '@/components/ui/table';
import { Time } from '@/components/ui/time';
import { Num } from '@/components/ui/values';
import { VisibleText } from '@/components/ui/visible-text';
import type { LensCell, LensReport, LensView } from '@/lib/api/lenses';
import { formatAbsolute } from '@/lib/base/format';
import { useLensReport, useLensReports } from '@/lib/queries/lenses';
import { pagePaths } from '@/lib/queries/paths';
import { FindingList, SinceTime, ToneIcon } from './finding-list';
import { systemStateOf, withParts } from './system-names';

export interface SystemReportProps {
  readonly cluster: string;
  readonly system: string;
  readonly root: string;
  /** The roots that have a registry's instances. */
  readonly parts: readonly LensView[];
  readonly target: string | null;
  /** The page shows a registry's counts and rows in its own panel. */
  readonly isRegistry: boolean;
}

type Shown = Omit<LensReport, 'findings' | 'facts'> & Pick<LensView, 'findings' | 'facts'>;

export function SystemReport({ cluster, system, root, parts, target, isRegistry }: SystemReportProps) {
  const t = useTranslations('lenses');
  const { data: own, error, refetch } = useLensReport(cluster, system, root);
  const reports = useLensReports(cluster, parts);
  const { locale, zone } = useDisplay();
  const readable = useReadablePath();
  if (own === undefined)
    return error === null ? (
      <Skeleton className="h-40" />
    ) : (
      <ErrorState error={error} onRetry={() => void refetch()} />
    );
  // The list of systems has the same findings, only without their znodes.
  const data = withParts<Shown>(
    own,
    parts.map((part, index) => reports[index]!.data ?? { ...own, ...part }),
  );
  const isQuiet =
    isRegistry && systemStateOf(data) === 'good' && data.findings.length + data.caveats.length === 0;
  return (
    <>
      <Panel
        title={
          <>
            {data.name} <VisibleText text={data.title} />
          </>
        }
        note={
          <span className="flex items-center gap-2">
            <Hint
              about={data.name}
              text={t('readAt', { time: formatAbsolute(data.readAt, locale, zone) })}
              className="-mx-1.5"
            />
            {isQuiet && (
              <span className="flex items-start gap-1 text-sm text-ink">
                <ToneIcon tone="good" />
                {t('healthy')}
              </span>
            )}
          </span>
        }
        flush={isQuiet}
        className={isQuiet ? '*:border-b-0' : undefined}
        actions={
          <>
            {parts.map((part) => (
              <Link
                key={part.root}
                href={pagePaths.systems(cluster, { system, root: part.root })}
                className={buttonClass()}
              >
                {t('instancesIn', { root: readable(part.root) })}
              </Link>
            ))}
            <Link href={pagePaths.tree(cluster, root)} className={buttonClass()}>
              {t('tree')}
            </Link>
            <Link href={pagePaths.changes(cluster, root)} className={buttonClass()}>
              {t('changes')}
            </Link>
          </>
        }
      >
        {!isQuiet && (
          <ReportSummary
            cluster={cluster}
            report={data}
            target={target}
            facts={isRegistry ? null : own.facts}
          />
        )}
      </Panel>
      {data.tables
        .filter(({ rows }) => !isRegistry && rows.length > 0)
        .map((table) => (
          <ReportTable key={table.name} cluster={cluster} table={table} />
        ))}
    </>
  );
}

interface ReportSummaryProps {
  readonly cluster: string;
  readonly report: Shown;
  readonly target: string | null;
  readonly facts: LensReport['facts'] | null;
}

function ReportSummary({ cluster, report, target, facts }: ReportSummaryProps) {
  const t = useTranslations('lenses');
  const state = systemStateOf(report);
  return (
    <div className="flex flex-col gap-4">
      {(state === 'pending' || state === 'partial' || report.findings.length === 0) && (
        <p className="flex items-start gap-2 font-semibold">
          <ToneIcon tone={state} />
          {t(state === 'pending' ? 'pending' : state === 'partial' ? 'partlyHealthy' : 'healthy')}
        </p>
      )}
      {report.findings.length > 0 && (
        <FindingList cluster={cluster} findings={report.findings} target={target} />
      )}
      {facts !== null && <Facts cluster={cluster} facts={facts} />}
      {report.caveats.map((text) => (
        <p key={text} className="text-xs text-ink-2">
          {text}
        </p>
      ))}
    </div>
  );
}

function Facts({ cluster, facts }: { readonly cluster: string; readonly facts: LensReport['facts'] }) {
  return (
    <dl className="flex flex-wrap gap-x-8 gap-y-2 border-t border-line pt-3">
      {facts.map(({ name, label, value, path, since }) => (
        <div key={name}>
          <dt className="text-xs text-ink-2">{label}</dt>
          <dd className="tnum wrap-anywhere">
            {path === null || value === '' ? (
              <VisibleText text={value || '–'} />
            ) : (
              <ZnodeLink cluster={cluster} path={path} text={value} />
            )}
            {since !== undefined && <SinceTime at={since} />}
          </dd>
        </div>
      ))}
    </dl>
  );
}

function ZnodeLink(props: { readonly cluster: string; readonly path: string; readonly text: string }) {
  return (
    <Link href={pagePaths.tree(props.cluster, props.path)} title={props.path} className="link">
      <VisibleText text={props.text} />
    </Link>
  );
}

interface ReportTableProps {
  readonly cluster: string;
  readonly table: LensReport['tables'][number];
}

function ReportTable({ cluster, table }: ReportTableProps) {
  const t = useTranslations('lenses');
  const { label, columns, rows, total, isPartial } = table;
  const count = rows.length < total ? t('shown', { shown: rows.length, total }) : <Num value={total} />;
  return (
    <Panel
      title={label}
      note={
        isPartial ? (
          <>
            {count} · {t('tones.partial')}
          </>
        ) : (
          count
        )
      }
      flush
    >
      <Table
        label={label}
        columns={columns.map((head, index) => ({
          key: String(index),
          head,
          phone: index === 0 ? 'title' : 'labelled',
          cell: (row: readonly LensCell[]) =>
            !isEmpty(row[index]) && <ReportCell cluster={cluster} cell={row[index]!} />,
        }))}
        rows={rows}
        rowKey={(_, index) => String(index)}
        className="max-h-120"
      />
    </Panel>
  );
}

const isEmpty = (cell: LensCell | undefined): boolean =>
  cell === undefined || (cell.text === '' && cell.at === undefined && cell.session === undefined);

const cellTones = {
  danger: 'text-danger-text',
  warn: 'text-warn-text',
  good: 'text-good-text',
  note: 'text-ink-2',
} as const;

function ReportCell({ cluster, cell }: { readonly cluster: string; readonly cell: LensCell }) {
  const { text, path, session, at, tone } = cell;
  return (
    <span className={cx('wrap-anywhere', tone !== undefined && cellTones[tone])}>
      {path === undefined ? (
        <VisibleText text={text} />
      ) : (
        <ZnodeLink cluster={cluster} path={path} text={text} />
      )}
      {at !== undefined && at > 0 && <Time at={at} />}
      {session !== undefined && (
        <span className="ml-2 text-xs">
          <ClientName cluster={cluster} session={session} />
        </span>
      )}
    </span>
  );
}
