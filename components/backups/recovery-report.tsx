'use client';

import { useTranslations } from 'use-intl';
import { useDisplay } from '@/components/ui/display';
import { Link } from '@/components/ui/link';
import { ReadablePath } from '@/components/ui/readable-path';
import { Table, type Column } from '@/components/ui/table';
import { Time } from '@/components/ui/time';
import { CopyLine, Num } from '@/components/ui/values';
import type { RecoveryBuild, RecoveryPlan } from '@/lib/api/recovery-builds';
import { formatDuration, formatNumber } from '@/lib/base/format';
import { pagePaths } from '@/lib/queries/paths';
import { unpackedFolder } from './recovery-form';

type FailureKind = NonNullable<RecoveryBuild['failure']>['kind'] | 'busy' | 'expired';

export function BuildFailure({ kind, message }: { readonly kind: FailureKind; readonly message?: string }) {
  const t = useTranslations('restore.failures');
  return (
    <div role="alert" className="rounded-base bg-danger-soft px-3 py-2">
      <p className="font-medium text-danger-text">{t(kind)}</p>
      <p className="text-ink-2">{t(`${kind}Next`)}</p>
      {message !== undefined && <p className="font-mono text-xs wrap-anywhere text-ink-2">{message}</p>}
    </div>
  );
}

/** The state of a build, and what an ensemble that starts from its folders loses. */
export function BuildReport({ cluster, build }: { readonly cluster: string; readonly build: RecoveryBuild }) {
  const t = useTranslations('restore.report');
  const { locale } = useDisplay();
  const { state, plan, failure, file, ids, clockMarginMs } = build;
  if (failure !== null) return <BuildFailure {...failure} />;
  return (
    <div className="flex flex-col gap-3 border-t border-line pt-3">
      <p role="status" className="font-medium">
        {plan === null
          ? t('loading')
          : t.rich('state', {
              zxid: plan.zxid,
              count: formatNumber(plan.znodes, locale),
              time: () => <Time at={plan.at} precise />,
            })}
      </p>
      {plan !== null && <Losses lost={plan.lost} hasLaterSpans={build.laterSpans > 0} />}
      {(clockMarginMs > 0 || (plan?.warnings.length ?? 0) > 0) && (
        <ul className="flex flex-col gap-1 rounded-base bg-warn-soft px-3 py-2 wrap-anywhere">
          {clockMarginMs > 0 && <li>{t('clocks', { margin: formatDuration(clockMarginMs, locale) })}</li>}
          {plan?.warnings.map(({ message }) => (
            <li key={message} lang="en">
              {message}
            </li>
          ))}
        </ul>
      )}
      {state === 'writing' && <p role="status">{t('writing')}</p>}
      {plan !== null && file !== null && (
        <section className="flex flex-col gap-1">
          <h3 className="font-semibold">{t('next')}</h3>
          <p>{t('steps', { folders: ids.map((id) => `${id}/`).join(' '), epoch: String(plan.epoch) })}</p>
          <CopyLine
            line={`unzip ${file.name} -d ${unpackedFolder(plan.zxid, plan.epoch)}`}
            what={t('command')}
          />
          {/* Leaving this page would remove an archive that is not downloaded yet. */}
          <Link
            href={pagePaths.installFolders(cluster, unpackedFolder(plan.zxid, plan.epoch), build.startedAt)}
            target="_blank"
            className="link self-start"
          >
            {t('guide')}
          </Link>
          <p className="text-ink-2">{t('secrets')}</p>
        </section>
      )}
    </div>
  );
}

type Lost = RecoveryPlan['lost'];

function Losses(props: { readonly lost: Lost; readonly hasLaterSpans: boolean }) {
  const t = useTranslations('restore.report');
  const { transactions, subtrees, otherChanges, sequences, otherSequentialCreates, sessions, ephemerals } =
    props.lost;
  const columns: Column<Lost['subtrees'][number]>[] = [
    { key: 'path', head: t('subtree'), cell: ({ path }) => <Path path={path} /> },
    ...(['creates', 'updates', 'deletes'] as const).map((key) => ({
      key,
      head: t(key),
      numeric: true,
      cell: (row: Lost['subtrees'][number]) => <Num value={row[key]} />,
    })),
  ];
  return (
    <section className="flex flex-col gap-2">
      <h3 className="font-semibold">{t('lost')}</h3>
      <ul className="list-disc pl-5">
        <li>{t('transactions', { count: transactions })}</li>
        <li>{t(props.hasLaterSpans ? 'laterSpans' : 'unrecorded')}</li>
        <li>{t('sessions', { sessions, ephemerals })}</li>
      </ul>
      {subtrees.length > 0 && (
        <Table label={t('subtrees')} columns={columns} rows={subtrees} rowKey={({ path }) => path} />
      )}
      {otherChanges > 0 && <p className="text-ink-2">{t('otherChanges', { count: otherChanges })}</p>}
      {sequences.length > 0 && (
        <div>
          <p>{t('sequences')}</p>
          <ul className="tnum list-disc pl-5">
            {sequences.map(({ path, first, last }) => (
              <li key={path}>
                <Path path={path} /> {first === last ? first : `${first} – ${last}`}
              </li>
            ))}
            {otherSequentialCreates > 0 && <li>{t('otherSequences', { count: otherSequentialCreates })}</li>}
          </ul>
        </div>
      )}
    </section>
  );
}

function Path({ path }: { readonly path: string }) {
  return (
    <span className="font-mono text-xs break-all whitespace-normal">
      <ReadablePath path={path} />
    </span>
  );
}
