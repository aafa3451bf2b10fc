'use client';

import { CircleCheck, KeyRound, TriangleAlert } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { cx } from '@/components/ui/cx';
import { MemberName } from '@/components/ui/member-name';
import { Panel } from '@/components/ui/panel';
import { ErrorNote } from '@/components/ui/states';
import { Time } from '@/components/ui/time';
import type { KerberosStep } from '@/lib/api/kerberos';
import { useKerberosTest } from '@/lib/queries/members';

/** Tests the console's Kerberos login, and shows which step fails and why. */
export function KerberosPanel({ cluster }: { readonly cluster: string }) {
  const t = useTranslations('members.kerberos');
  const { mutate, isPending, data, error } = useKerberosTest(cluster);
  return (
    <Panel
      flush
      title={t('title')}
      note={data !== undefined && <Time at={data.at} />}
      actions={
        <Button icon={KeyRound} disabled={isPending} onClick={() => mutate()}>
          {isPending ? t('running') : t('test')}
        </Button>
      }
    >
      {error !== null && <ErrorNote error={error} />}
      {data === undefined ? <p className="px-3 py-2">{t('about')}</p> : <KerberosSteps steps={data.steps} />}
    </Panel>
  );
}

export function KerberosSteps({ steps }: { readonly steps: readonly KerberosStep[] }) {
  const t = useTranslations('members.kerberos');
  return (
    <>
      <p role="status" className="px-3 py-2">
        {t(steps.every(({ isPassed }) => isPassed) ? 'works' : 'stops')}
      </p>
      <ol aria-label={t('steps')} className="border-t border-line py-1">
        {steps.map((step) => (
          <Step key={`${step.member} ${step.kind}`} step={step} />
        ))}
      </ol>
    </>
  );
}

function Step({ step }: { readonly step: KerberosStep }) {
  const t = useTranslations('members.kerberos');
  const Icon = step.isPassed ? CircleCheck : TriangleAlert;
  return (
    <li className="flex items-start gap-2.5 px-3 py-1">
      <Icon
        aria-label={t(step.isPassed ? 'passed' : 'failed')}
        size={14}
        className={cx('mt-[3px] shrink-0', step.isPassed ? 'text-good-text' : 'text-danger-text')}
      />
      <div className="min-w-0">
        <p className="font-medium">
          {t(`kinds.${step.kind}`)}
          {step.member !== null && <MemberName address={step.member} className="ml-2 text-xs font-normal" />}
        </p>
        <p className="text-xs break-words text-ink-2">{step.text}</p>
      </div>
    </li>
  );
}
