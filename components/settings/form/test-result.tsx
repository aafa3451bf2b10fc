'use client';

import { CircleCheck, CircleX, Minus, TriangleAlert } from 'lucide-react';
import { useLocale, useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { cx } from '@/components/ui/cx';
import { Table, type Column } from '@/components/ui/table';
import { CopyLine } from '@/components/ui/values';
import type { ConnectionStep, ConnectionTestResponse, MemberTest } from '@/lib/api/managed-clusters';
import { inLanguage } from '@/lib/base/localized-text';
import type { Draft } from './draft';
import { connectionFindingsOf, isUsable, summaryOf, type ConnectionFinding } from './test-outcome';

const marks = {
  ok: { icon: CircleCheck, color: 'text-good-text' },
  warning: { icon: TriangleAlert, color: 'text-warn-text' },
  failed: { icon: CircleX, color: 'text-danger-text' },
  skipped: { icon: Minus, color: 'text-ink-3' },
} as const;

function Mark({ status, className }: Pick<ConnectionStep, 'status'> & { readonly className?: string }) {
  const { icon: Icon, color } = marks[status];
  return <Icon aria-hidden size={15} className={cx('shrink-0', color, className)} />;
}

export function TestSummary({ result }: { readonly result: ConnectionTestResponse }) {
  const t = useTranslations('settings.test');
  const count = result.members.length;
  const usable = result.members.filter(isUsable).length;
  const kind = summaryOf(result);
  const status = usable === 0 ? 'failed' : kind === 'all' ? 'ok' : 'warning';
  return (
    <span className={cx('flex items-center gap-2 font-medium', marks[status].color)}>
      <Mark status={status} />
      {t(`summary.${kind}`, { usable, count })}
    </span>
  );
}

/** Shows each step for each member, and explains the failures and warnings. */
export function TestResult({ result }: { readonly result: ConnectionTestResponse }) {
  const locale = useLocale();
  const { members } = result;
  const warnings = result.warnings.map((warning) => inLanguage(warning, locale));
  return (
    <>
      <StepGrid members={members} />
      <ul>
        {warnings.map((warning) => (
          <li key={warning} className="flex gap-2 border-t border-line px-3 py-2 wrap-anywhere">
            <Mark status="warning" className="mt-0.5" />
            {warning}
          </li>
        ))}
        {connectionFindingsOf(result).map((finding, index) => (
          <FindingRow
            key={index}
            finding={finding}
            isEveryMember={finding.members.length === members.length}
          />
        ))}
      </ul>
    </>
  );
}

function StepGrid({ members }: { readonly members: readonly MemberTest[] }) {
  const t = useTranslations('settings.test');
  const locale = useLocale();
  const names = [...new Set(members.flatMap(({ steps }) => steps.map(({ step }) => step)))];
  const cellOf = (step: ConnectionStep | undefined) =>
    step && (
      <span
        title={step.message ? inLanguage(step.message, locale) : t(`statuses.${step.status}`)}
        className="flex"
      >
        <Mark status={step.status} />
        <span className="sr-only">{t(`statuses.${step.status}`)}</span>
      </span>
    );
  const columns: readonly Column<MemberTest>[] = [
    {
      key: 'member',
      head: t('member'),
      cell: ({ member, role, version }) => (
        <span className="flex flex-col py-0.5">
          <span className="font-mono text-xs wrap-anywhere">{member}</span>
          <span className="text-xs text-ink-3">
            {[role && t('role', { role: role.replace('-', '') }), version]
              .filter((fact) => fact !== null)
              .join(' · ')}
          </span>
        </span>
      ),
    },
    ...names.map((name): Column<MemberTest> => ({
      key: name,
      head: t(`steps.${name}`),
      phone: 'labelled',
      cell: ({ steps }) => cellOf(steps.find(({ step }) => step === name)),
    })),
  ];
  return <Table label={t('grid')} columns={columns} rows={members} rowKey={({ member }) => member} />;
}

function FindingRow({
  finding,
  isEveryMember,
}: {
  readonly finding: ConnectionFinding;
  readonly isEveryMember: boolean;
}) {
  const t = useTranslations('settings.test');
  const common = useTranslations('common');
  const locale = useLocale();
  const { steps, members } = finding;
  const { step: first, status, fix } = steps[0]!;
  return (
    <li className="flex gap-2 border-t border-line px-3 py-2">
      <Mark status={status} className="mt-0.5" />
      <div className="flex min-w-0 flex-col items-start gap-1 wrap-anywhere">
        <p>
          <span className="mr-1 font-medium">{steps.map(({ step }) => t(`steps.${step}`)).join(', ')}</span>{' '}
          <span className="text-xs text-ink-3">
            {isEveryMember && members.length > 1 ? t('everyMember') : members.join(', ')}
          </span>
        </p>
        {steps.map(
          ({ step, message }) =>
            message !== null && (
              <p key={step} className="text-ink-2">
                {inLanguage(message, locale)}
              </p>
            ),
        )}
        {fix !== null && (
          <p className="flex max-w-full flex-wrap items-center gap-x-2 text-xs text-ink-3">
            {t(first === 'tcp' || first === 'tls' ? 'portFix' : 'fix')}
            <CopyLine line={fix} what={common('configLine')} />
          </p>
        )}
      </div>
    </li>
  );
}

interface HostKeyOfferProps {
  readonly hostKey: NonNullable<ConnectionTestResponse['hostKey']>;
  readonly onTrust: (changes: Partial<Draft>) => void;
}

export function HostKeyOffer({ hostKey, onTrust }: HostKeyOfferProps) {
  const t = useTranslations('settings.test');
  return (
    <div className="flex flex-wrap items-center gap-x-3 gap-y-2 border-t border-line bg-accent-soft px-3 py-2">
      <div role="status" className="min-w-48 grow basis-0">
        <p>{t('hostKey')}</p>
        <p className="font-mono text-xs wrap-anywhere text-ink-2">{hostKey.fingerprint}</p>
      </div>
      <Button onClick={() => onTrust({ 'ssh.hostKey': hostKey.key })}>{t('trust')}</Button>
    </div>
  );
}
