'use client';

import { useTranslations } from 'use-intl';
import { ClientName } from '@/components/clients/client-name';
import { cx } from '@/components/ui/cx';
import { useDisplay } from '@/components/ui/display';
import { formatNumber } from '@/lib/base/format';
import { TermSummary, Term } from '@/components/terms/term';
import { Time } from '@/components/ui/time';
import { Bytes, CopyButton, CopyId } from '@/components/ui/values';
import type { StatView } from '@/lib/api/common';
import type { ReactNode } from 'react';

type StatField = keyof StatView;

const fields: readonly StatField[] = [
  'czxid',
  'mzxid',
  'pzxid',
  'ctime',
  'mtime',
  'version',
  'cversion',
  'aversion',
  'ephemeralOwner',
  'dataLength',
  'numChildren',
];

/** Shows all Stat fields under their ZooKeeper names, with explanations. */
export function StatTab({ cluster, stat }: { readonly cluster: string; readonly stat: StatView }) {
  const t = useTranslations('node.stat');
  const text = fields.map((field) => `${field} = ${String(stat[field])}`).join('\n');
  return (
    <div className="h-full overflow-auto" tabIndex={0} role="region" aria-label={t('label')}>
      <dl className="@container text-sm">
        <Line name={t('kind')} help={stat.ephemeralOwner === '0x0' ? t('kindHelp') : ''} plain>
          {stat.ephemeralOwner === '0x0' ? t('kinds.persistent') : t('kinds.ephemeral')}
        </Line>
        {fields.map((field) => (
          <Line
            key={field}
            name={
              <Term id={field} isSummaryShown>
                {field}
              </Term>
            }
            help={<TermSummary id={field} />}
          >
            <FieldValue field={field} stat={stat} />
            {field === 'ephemeralOwner' && stat[field] !== '0x0' && (
              <ClientName cluster={cluster} session={stat[field]} />
            )}
          </Line>
        ))}
      </dl>
      <p className="flex items-center gap-1 px-3 py-2 text-xs text-ink-3">
        <CopyButton text={text} what="Stat" />
        {t('copy')}
      </p>
    </div>
  );
}

interface LineProps {
  readonly name: ReactNode;
  readonly help: ReactNode;
  /** Whether the name is a label of the console instead of a ZooKeeper field. */
  readonly plain?: boolean;
  readonly children: ReactNode;
}

/** The help text moves below the value if the line is too narrow. */
function Line({ name, help, plain = false, children }: LineProps) {
  return (
    <div className="flex min-h-8 flex-wrap items-center gap-x-3 border-b border-line px-3 py-1 hover:bg-hover">
      <dt className={cx('w-32 shrink-0', plain ? 'text-sm' : 'font-mono text-xs')}>{name}</dt>
      <dd className="min-w-0 grow basis-48">{children}</dd>
      <dd className="w-full text-xs text-ink-3 @[760px]:w-[44%]">{help}</dd>
    </div>
  );
}

function FieldValue({ field, stat }: { readonly field: StatField; readonly stat: StatView }): ReactNode {
  const t = useTranslations('node.stat');
  const { locale } = useDisplay();
  switch (field) {
    case 'czxid':
    case 'mzxid':
    case 'pzxid':
      return <CopyId id={stat[field]} what={field} />;
    case 'ctime':
    case 'mtime':
      return stat[field] === 0 ? (
        <span className="text-ink-2">{t('never')}</span>
      ) : (
        <Time at={stat[field]} precise />
      );
    case 'ephemeralOwner':
      return <Owner owner={stat.ephemeralOwner} />;
    case 'dataLength':
      return (
        <span className="tnum">
          {formatNumber(stat.dataLength, locale)}
          {stat.dataLength >= 1024 && (
            <span className="ml-2 text-ink-2">
              <Bytes value={stat.dataLength} />
            </span>
          )}
        </span>
      );
    default:
      return <span className="tnum">{formatNumber(stat[field], locale)}</span>;
  }
}

/** Also shows the session id in decimal, because other tools log it that way. */
function Owner({ owner }: { readonly owner: string }) {
  const t = useTranslations('node.stat');
  if (owner === '0x0') return <span className="font-mono text-xs text-ink-2">0x0</span>;
  const decimal = BigInt.asIntN(64, BigInt(owner)).toString();
  return (
    <span className="flex flex-wrap items-center gap-x-3">
      <CopyId id={owner} what="ephemeralOwner" />
      <span className="inline-flex items-center gap-0.5 text-ink-2">
        <span className="tnum font-mono text-xs">{decimal}</span>
        <CopyButton text={decimal} what={t('decimal')} />
        <span className="text-xs text-ink-3">{t('decimal')}</span>
      </span>
    </span>
  );
}
