'use client';

import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { Term } from '@/components/terms/term';
import { useDisplay } from '@/components/ui/display';
import { Hint } from '@/components/ui/hint';
import { Panel } from '@/components/ui/panel';
import { Bytes, CopyId, Num, Unknown } from '@/components/ui/values';
import type { MembersView } from '@/lib/api/members';
import type { MemberView } from '@/lib/api/overview';
import { formatMeasure, formatNumber } from '@/lib/base/format';
import { epochIn } from '../lag';
import { MemberLag } from '../member-lag';
import { Uptime } from '../uptime';

export interface MemberFactsProps {
  readonly member: MemberView;
  /** The newest zxid of the ensemble. */
  readonly newest: string | null;
  /** Null until the members have been read, and for a user who may not read them. */
  readonly reading: MembersView | null;
}

/** All current figures of one member that is up. */
export function MemberFacts(props: MemberFactsProps) {
  return (
    <Panel>
      <div className="grid gap-x-8 gap-y-4 sm:grid-cols-2 xl:grid-cols-4">
        <ProcessFacts {...props} />
        <ReplicationFacts {...props} />
        <LoadFacts {...props} />
        <DataFacts {...props} />
      </div>
    </Panel>
  );
}

function ProcessFacts({ member }: MemberFactsProps) {
  const t = useTranslations('members.facts');
  const table = useTranslations('overview.members');
  const { locale } = useDisplay();
  const { openFiles, openFilesMax, product, productName } = member;
  return (
    <Group title={t('process')}>
      <Row name={table('version')}>{member.version ?? <Unknown />}</Row>
      <Row name={t('product')}>
        {product === null ? (productName ?? <Unknown />) : t(`products.${product}`)}
      </Row>
      <Row name={table('uptime')}>
        <Uptime member={member} />
      </Row>
      <Row name={t('openFiles')}>
        {openFiles !== null && openFilesMax !== null ? (
          t('ofMax', { value: formatNumber(openFiles, locale), max: formatNumber(openFilesMax, locale) })
        ) : (
          <Num value={openFiles} />
        )}
      </Row>
      <Row name={t('source')}>{t(`sources.${member.source}`)}</Row>
      <Row name={t('probe')}>
        <Milliseconds values={[member.probeMs]} />
      </Row>
    </Group>
  );
}

function ReplicationFacts({ member, newest, reading }: MemberFactsProps) {
  const t = useTranslations('members.facts');
  const table = useTranslations('overview.members');
  const common = useTranslations('common');
  const pace = reading?.pace.rows.find((row) => row.member === member.name);
  const isLearner = member.role === 'follower' || member.role === 'observer';
  return (
    <Group title={t('writes')}>
      <Row name={<Term id="zxid">{t('zxid')}</Term>}>
        {member.zxid === null ? (
          <Unknown />
        ) : (
          <CopyId id={member.zxid} what={common('zxid')} className="-mr-1.5" />
        )}
      </Row>
      <Row name={t('fsync')} hint={t('fsyncHint')}>
        <Milliseconds values={[pace?.fsyncAvg, pace?.fsyncMax]} />
      </Row>
      {member.role !== 'standalone' && (
        <Row name={<Term id="epoch">{t('epoch')}</Term>}>{epochIn(member.zxid, newest) ?? <Unknown />}</Row>
      )}
      {isLearner && (
        <>
          <Row name={table('lag')}>
            <MemberLag member={member} newest={newest} />
          </Row>
          <Row name={t('ack')} hint={t('ackHint')}>
            <Milliseconds values={[pace?.ackAvg, pace?.ackP99]} />
          </Row>
          <Row name={t('queue')} hint={t('queueHint')}>
            <Num value={pace?.queueAvg ?? null} measure /> / <Num value={pace?.queueMax ?? null} />
          </Row>
        </>
      )}
    </Group>
  );
}

function LoadFacts({ member, reading }: MemberFactsProps) {
  const t = useTranslations('members.facts');
  const balance = reading?.balance.members.find((row) => row.member === member.name);
  const share = (reading?.members.length ?? 0) > 1 ? (balance?.share ?? null) : null;
  return (
    <Group title={t('load')}>
      <Row name={t('connections')}>
        <Num value={member.connections} />
        {share !== null && <span className="text-ink-3">({Math.round(share * 100)}%)</span>}
      </Row>
      <Row name={t('ownConnections')}>
        <Num value={member.ownConnections ?? null} />
      </Row>
      <Row name={t('perHost')} hint="maxClientCnxns">
        {balance?.perHostMax === 0 ? t('noLimit') : <Num value={balance?.perHostMax ?? null} />}
      </Row>
      <Row name={t('outstanding')}>
        <Num value={member.outstanding} />
      </Row>
      <Row name={t('received')} hint={t('packetsHint')}>
        <Num value={member.packetsReceived} />
      </Row>
      <Row name={t('sent')} hint={t('packetsHint')}>
        <Num value={member.packetsSent} />
      </Row>
    </Group>
  );
}

function DataFacts({ member }: MemberFactsProps) {
  const t = useTranslations('members.facts');
  return (
    <Group title={t('data')}>
      <Row name={<Term id="znode">{t('znodes')}</Term>}>
        <Num value={member.znodes} />
      </Row>
      <Row name={<Term id="ephemeral">{t('ephemerals')}</Term>}>
        <Num value={member.ephemerals} />
      </Row>
      <Row name={<Term id="watch">{t('watches')}</Term>}>
        <Num value={member.watches} />
      </Row>
      <Row name={t('size')}>
        {member.dataBytes === null ? <Unknown /> : <Bytes value={member.dataBytes} />}
      </Row>
    </Group>
  );
}

function Milliseconds({ values }: { readonly values: readonly (number | null | undefined)[] }) {
  const t = useTranslations('members.facts');
  const { locale } = useDisplay();
  if (!values.some((value) => typeof value === 'number')) return <Unknown />;
  const texts = values.map((value) => (typeof value === 'number' ? formatMeasure(value, locale) : '–'));
  return t('milliseconds', { value: texts.join(' / ') });
}

function Group({ title, children }: { readonly title: string; readonly children: ReactNode }) {
  return (
    <section className="min-w-0">
      <h2 className="mb-1 text-sm">{title}</h2>
      <dl className="divide-y divide-line">{children}</dl>
    </section>
  );
}

function Row({
  name,
  hint,
  children,
}: {
  readonly name: ReactNode;
  readonly hint?: string;
  readonly children: ReactNode;
}) {
  return (
    <div className="flex min-h-7 items-center justify-between gap-3">
      <dt className="shrink-0 text-xs text-ink-2">
        {hint === undefined ? (
          name
        ) : (
          <Hint text={hint} className="explained">
            {name}
          </Hint>
        )}
      </dt>
      <dd className="tnum flex min-w-0 items-center justify-end gap-1 text-right wrap-anywhere">
        {children}
      </dd>
    </div>
  );
}
