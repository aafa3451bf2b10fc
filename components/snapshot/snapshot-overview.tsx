'use client';

import { CircleAlert, FolderTree, GitCompareArrows, History, Info, TextSearch } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { useVisitor } from '@/components/account/visitor';
import { buttonClass } from '@/components/ui/button';
import { cx } from '@/components/ui/cx';
import { useDisplay } from '@/components/ui/display';
import { Link } from '@/components/ui/link';
import { Page, PageHeader, Panel } from '@/components/ui/panel';
import { Time } from '@/components/ui/time';
import { Bytes, CopyId, Num, Unknown } from '@/components/ui/values';
import { VisibleText } from '@/components/ui/visible-text';
import type { SnapshotView } from '@/lib/api/snapshots';
import { inLanguage } from '@/lib/base/localized-text';
import { pagePaths } from '@/lib/queries/paths';

interface SnapshotProps {
  readonly cluster: string;
  readonly snapshot: SnapshotView;
}

type Facts = NonNullable<SnapshotView['facts']>;

/** The Overview of a read-only snapshot: what was opened, and what it lacks. */
export function SnapshotOverview({ cluster, snapshot }: SnapshotProps) {
  const t = useTranslations('snapshot.overview');
  const pages = useTranslations('frame.pages');
  const { mayChangeSettings } = useVisitor();
  const { name, facts, history } = snapshot;
  const links = [
    { page: 'tree', icon: FolderTree, href: pagePaths.tree(cluster) },
    { page: 'search', icon: TextSearch, href: pagePaths.search(cluster) },
    { page: 'changes', icon: History, href: pagePaths.changes(cluster) },
    { page: 'compare', icon: GitCompareArrows, href: pagePaths.compare(cluster) },
  ] as const;
  return (
    <Page>
      <PageHeader title={pages('overview')}>
        {mayChangeSettings && (
          <Link href={pagePaths.clusterSettings()} className={buttonClass()}>
            {t('manage')}
          </Link>
        )}
      </PageHeader>
      <div className="flex flex-col gap-3">
        <Panel>
          <h2 className="text-md font-semibold wrap-anywhere">{t('title', { name })}</h2>
          <p className="text-ink-2">{t('frozen')}</p>
          <p className="mt-3 flex flex-wrap gap-2">
            {links
              .filter(({ page }) => page !== 'changes' || history.state !== 'none')
              .map(({ page, icon: Icon, href }) => (
                <Link key={page} href={href} className={buttonClass(page === 'tree' ? 'primary' : 'default')}>
                  <Icon aria-hidden size={14} />
                  {t(`go.${page}`)}
                </Link>
              ))}
          </p>
        </Panel>
        {facts !== null && facts.notes.length > 0 && <Notes notes={facts.notes} />}
        {facts !== null && <Contents facts={facts} history={history} />}
      </div>
    </Page>
  );
}

function Notes({ notes }: Pick<Facts, 'notes'>) {
  const t = useTranslations('snapshot.overview');
  const { locale } = useDisplay();
  return (
    <Panel flush title={t(notes.some(({ isDamage }) => isDamage) ? 'damage' : 'limits')}>
      <ul className="divide-y divide-line">
        {notes.map(({ isDamage, text }, index) => {
          const Icon = isDamage ? CircleAlert : Info;
          return (
            <li key={index} className={cx('flex gap-2.5 px-3 py-2', isDamage && 'bg-danger-soft')}>
              <Icon
                aria-hidden
                size={16}
                className={cx('mt-0.5 shrink-0', isDamage ? 'text-danger-text' : 'text-ink-3')}
              />
              <span className="min-w-0 wrap-anywhere">{inLanguage(text, locale)}</span>
            </li>
          );
        })}
      </ul>
    </Panel>
  );
}

function Contents({ facts, history }: { readonly facts: Facts } & Pick<SnapshotView, 'history'>) {
  const t = useTranslations('snapshot.overview');
  const common = useTranslations('common');
  const { kind, file, zxid, at, znodes, ephemerals, bytes, sessions, logs, replayed } = facts;
  const rows: readonly (readonly [string, ReactNode])[] = [
    [t('file'), file === null ? t('onlyLogs') : <VisibleText key="file" text={file} />],
    [t('logs'), logs === 0 ? null : t('applied', { logs, count: replayed })],
    [
      t('zxid'),
      zxid === null ? <Unknown key="zxid" /> : <CopyId key="zxid" id={zxid} what={common('zxid')} />,
    ],
    [
      t(kind === 'backup' ? 'madeAt' : 'changedAt'),
      at === null ? <Unknown key="at" /> : <Time key="at" at={at} />,
    ],
    [t('znodes'), <Num key="znodes" value={znodes} />],
    [t('size'), <Bytes key="size" value={bytes} />],
    [t('ephemerals'), <Num key="ephemerals" value={ephemerals} />],
    [t('sessions'), <Num key="sessions" value={sessions} />],
    [t('changes'), history.state === 'none' ? null : <HistoryState key="history" {...history} />],
  ];
  return (
    <Panel title={t('contents')}>
      <dl className="grid grid-cols-[auto_1fr] gap-x-6 gap-y-1.5">
        {rows
          .filter(([, value]) => value !== null)
          .map(([name, value]) => (
            <div key={name} className="col-span-2 grid grid-cols-subgrid">
              <dt className="text-ink-3">{name}</dt>
              <dd className="min-w-0 wrap-anywhere">{value}</dd>
            </div>
          ))}
      </dl>
    </Panel>
  );
}

function HistoryState({ state, transactions }: SnapshotView['history']) {
  return useTranslations('snapshot.history')(state, { count: transactions });
}
