'use client';

import { useMemo, type ComponentType, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { CertaintyNote } from '@/components/ui/certainty-note';
import { Link } from '@/components/ui/link';
import { WhoCell } from '@/components/ui/record-cells';
import type { ValueChangeProps } from '@/components/ui/value-change';
import { Time } from '@/components/ui/time';
import { CopyButton, CopyId, Unknown } from '@/components/ui/values';
import type { ChangeResponse, ChangeRow, NodeImage } from '@/lib/api/changes';
import { pagePaths } from '@/lib/queries/paths';
import { fromBase64 } from '@/lib/data/values/bytes';
import { Outcome } from './change-table';
import { ImagePair } from './image-pair';

export interface ChangeFactsProps {
  readonly cluster: string;
  readonly data: ChangeResponse;
  readonly valueChange: ComponentType<ValueChangeProps>;
}

export function ChangeFacts({ cluster, data, valueChange }: ChangeFactsProps) {
  const t = useTranslations('journal');
  const { change } = data;
  return (
    <>
      <dl className="grid grid-cols-[max-content_minmax(0,1fr)] gap-x-4 gap-y-1">
        <Fact name={t('at')}>
          <When change={change} />
        </Fact>
        {change.recorded ? <Client cluster={cluster} change={change} /> : <Person change={change} />}
      </dl>
      <CertaintyNote certainty={data.certainty} className="rounded-base" />
      <Difference data={data} valueChange={valueChange} />
    </>
  );
}

/** Shows whether the change can be undone, and what an undo does not restore. */
export function UndoFacts({ undo }: Pick<ChangeResponse, 'undo'>) {
  const t = useTranslations('journal');
  return (
    <section className="rounded-base bg-sunken px-3 py-2">
      <h3 className="text-sm">{t('undo.title')}</h3>
      {undo.block !== null ? (
        <p className="text-ink-2">{t(`undo.blocks.${undo.block}`)}</p>
      ) : (
        <>
          <p className="text-ink-2">{t('undo.checked')}</p>
          <ul className="mt-1 list-disc pl-5 text-ink-2">
            {undo.loses.map((loss) => (
              <li key={loss}>{t(`undo.loses.${loss}`)}</li>
            ))}
          </ul>
        </>
      )}
    </section>
  );
}

function Fact({ name, children }: { readonly name: string; readonly children: ReactNode }) {
  return (
    <>
      <dt className="text-ink-2">{name}</dt>
      <dd className="flex flex-wrap items-center gap-x-3 gap-y-1">{children}</dd>
    </>
  );
}

function When({ change }: { readonly change: ChangeRow }) {
  const t = useTranslations('journal.recorded');
  const since = change.recorded?.since ?? null;
  if (since === null) return <Time at={change.at} precise />;
  return (
    <span>
      {t.rich('between', {
        from: () => <Time at={since} />,
        to: () => <Time at={change.at} />,
      })}
    </span>
  );
}

function Person({ change }: { readonly change: ChangeRow }) {
  const t = useTranslations('journal');
  return (
    <>
      <Fact name={t('who')}>
        <WhoCell name={change.name} address={change.address} />
        {change.name !== null && <span className="font-mono text-xs text-ink-3">{change.address}</span>}
      </Fact>
      <Fact name={t('reason')}>
        <span className="break-words">{change.reason ?? t('noReason')}</span>
      </Fact>
      <Fact name={t('outcome')}>
        <Outcome row={change} />
        {change.message !== null && (
          <span className="font-mono text-xs break-words text-ink-2">{change.message}</span>
        )}
      </Fact>
    </>
  );
}

/** Shows what the members reported about the external client that made the change. */
function Client({ cluster, change }: { readonly cluster: string; readonly change: ChangeRow }) {
  const t = useTranslations('journal.recorded');
  const { client, session, zxid, recorded, undoneBy } = change;
  const user = recorded?.user ?? null;
  return (
    <>
      {user !== null && <Fact name={t('user')}>{user}</Fact>}
      <Fact name={t('client')}>
        {typeof client === 'string' ? (
          <span className="inline-flex items-center gap-0.5 font-mono text-xs">
            {client}
            <CopyButton text={client} what={t('client')} />
          </span>
        ) : (
          <span className="text-ink-2">{t('noClient')}</span>
        )}
      </Fact>
      <Fact name={t('session')}>
        {typeof session === 'string' ? (
          <>
            <CopyId id={session} what={t('session')} />
            <Link href={pagePaths.sessions(cluster, { id: session })} className="link">
              {t('openSession')}
            </Link>
          </>
        ) : (
          <Unknown />
        )}
      </Fact>
      {typeof zxid === 'string' && (
        <Fact name={t('zxid')}>
          <CopyId id={zxid} what="zxid" />
        </Fact>
      )}
      {undoneBy !== null && (
        <Fact name={t('outcome')}>
          <Outcome row={change} />
        </Fact>
      )}
    </>
  );
}

const hasLines = (bytes: Uint8Array): boolean => bytes.includes(10);

/** Returns both values for a line diff if either has several lines. Single lines are easier to read without a diff. */
function linesOf(before: NodeImage | null, after: NodeImage | null) {
  if (before === null || after === null || before.dataHash === after.dataHash) return null;
  if (before.data === null || after.data === null) return null;
  const bytes = { before: fromBase64(before.data), after: fromBase64(after.data) };
  return hasLines(bytes.before) || hasLines(bytes.after) ? bytes : null;
}

function Difference({ data, valueChange: Value }: Omit<ChangeFactsProps, 'cluster'>) {
  const t = useTranslations('journal');
  const { before, after, change } = data;
  const lines = useMemo(() => linesOf(before, after), [before, after]);
  if (before === null && after === null) return null;
  return (
    <>
      {lines !== null && <Value {...lines} beforeLabel={t('before')} afterLabel={t('after')} />}
      <ImagePair
        before={before}
        after={after}
        withValue={lines === null}
        fallback={{
          before: t('noNode'),
          after: change.outcome === 'done' ? t('noNode') : t(`noChange.${change.outcome}`),
        }}
      />
    </>
  );
}
