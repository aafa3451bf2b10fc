'use client';

import { Fragment, type ComponentType, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { ChangeDifference } from '@/components/change-row/change-difference';
import { Button, buttonClass } from '@/components/ui/button';
import { Dialog } from '@/components/ui/dialog';
import { Link } from '@/components/ui/link';
import { Skeleton } from '@/components/ui/panel';
import { ReadablePath } from '@/components/ui/readable-path';
import { useReasonText } from '@/components/ui/server-text';
import { ErrorNote } from '@/components/ui/states';
import { Time } from '@/components/ui/time';
import type { ValueChangeProps } from '@/components/ui/value-change';
import { CopyLine } from '@/components/ui/values';
import { VisibleText } from '@/components/ui/visible-text';
import type { AuditLineView } from '@/lib/api/audit';
import { isApiError } from '@/lib/api/errors';
import { useChange } from '@/lib/queries/changes';
import { useShownEncoding } from '@/lib/queries/encodings';
import { pagePaths } from '@/lib/queries/paths';
import { useAuditAction } from './action-names';
import { differingChangeOf, numberOf, textDetailOf, znodesOf } from './line-details';
import { useLineTexts } from './use-line-texts';

export interface LineDialogProps {
  readonly line: AuditLineView;
  readonly onWho: (who: string) => void;
  readonly onClose: () => void;
  readonly valueChange: ComponentType<ValueChangeProps>;
}

/** Shows all of one entry, with the difference that it made and links to its change or job. */
export function LineDialog({ line, onWho, onClose, valueChange }: LineDialogProps) {
  const t = useTranslations('audit');
  const { who, cluster, subject, facts } = useLineTexts()(line);
  const { label } = useAuditAction()(line);
  const change = numberOf(line, 'change');
  const job = textDetailOf(line, 'job');
  const author = line.who ?? line.from;
  const reasonText = useReasonText();
  const differing = differingChangeOf(line);
  const more = [...(line.path === null && subject !== null ? [subject] : []), ...facts];
  const rows = {
    at: <Time at={Date.parse(line.at)} precise />,
    who: <VisibleText text={who} />,
    from: line.from,
    cluster,
    path: line.cluster !== null && line.path !== null && (
      <Link href={pagePaths.tree(line.cluster, line.path)} className="link font-mono text-xs">
        <ReadablePath path={line.path} />
      </Link>
    ),
    result: t(`results.${line.result}`),
    reason: line.reason !== null && <VisibleText text={reasonText(line.reason)} />,
    more: more.length > 0 && <VisibleText text={more.join(' · ')} />,
    znodes: znodesOf(line).length > 0 && <WrittenZnodes line={line} />,
  } satisfies Record<string, ReactNode>;
  const footer = (
    <>
      {author !== null && (
        <Button
          className="max-w-full"
          onClick={() => {
            onWho(author);
            onClose();
          }}
        >
          <span className="truncate">{t('onlyThis', { what: line.who === null ? author : who })}</span>
        </Button>
      )}
      {line.cluster !== null && job !== null && (
        <Link href={pagePaths.jobs(line.cluster, job)} className={buttonClass()}>
          {t('plan')}
        </Link>
      )}
      {line.cluster !== null && change !== null && (
        <Link href={pagePaths.change(line.cluster, change)} className={buttonClass()}>
          {t('history')}
        </Link>
      )}
    </>
  );
  return (
    <Dialog
      open
      onOpenChange={(open) => !open && onClose()}
      size={differing === null ? undefined : 'fit'}
      title={label}
      footer={footer}
    >
      <dl className="grid grid-cols-[auto_minmax(0,1fr)] gap-x-4 gap-y-1.5">
        {Object.entries(rows)
          .filter(([, value]) => value !== null && value !== false)
          .map(([name, value]) => (
            <Fragment key={name}>
              <dt className="text-ink-3">{t(`facts.${name as keyof typeof rows}`)}</dt>
              <dd className="wrap-anywhere">{value}</dd>
            </Fragment>
          ))}
      </dl>
      {differing !== null && <Difference cluster={line.cluster!} id={differing} valueChange={valueChange} />}
      <details className="mt-3 text-xs text-ink-2">
        <summary className="cursor-pointer py-1">{t('recorded')}</summary>
        <CopyLine line={JSON.stringify(line)} what={t('entry')} />
      </details>
    </Dialog>
  );
}

function WrittenZnodes({ line }: Pick<LineDialogProps, 'line'>) {
  const t = useTranslations('audit');
  const paths = znodesOf(line);
  const more = (numberOf(line, 'znodeCount') ?? 0) - paths.length;
  return (
    <>
      <ul className="font-mono text-xs">
        {[...new Set(paths)].map((path) => (
          <li key={path}>
            <ReadablePath path={path} />
          </li>
        ))}
      </ul>
      {more > 0 && <p className="text-ink-3">{t('moreZnodes', { count: more })}</p>}
    </>
  );
}

interface DifferenceProps extends Pick<LineDialogProps, 'valueChange'> {
  readonly cluster: string;
  readonly id: number;
}

function Difference({ cluster, id, valueChange }: DifferenceProps) {
  const t = useTranslations('audit');
  const { data, error, refetch } = useChange(cluster, id);
  const encoding = useShownEncoding(cluster, data?.change.path ?? '/');
  return (
    <div data-wide className="mt-3 flex flex-col gap-3">
      {data !== undefined && encoding !== null ? (
        <ChangeDifference data={data} encoding={encoding} valueChange={valueChange} />
      ) : error === null ? (
        <Skeleton className="h-24" />
      ) : (['UNKNOWN_CHANGE', 'UNKNOWN_CLUSTER', 'FORBIDDEN'] as const).some((code) =>
          isApiError(error, code),
        ) ? (
        <p className="text-ink-3">{t('noDifference')}</p>
      ) : (
        <ErrorNote error={error} onRetry={() => void refetch()} />
      )}
    </div>
  );
}
