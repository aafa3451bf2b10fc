'use client';

import { Bell, BellOff } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { useToast } from '@/components/ui/toast';
import { subjectOf } from '@/lib/api/problem-kinds';
import type { Problem, Silence } from '@/lib/api/problems';
import { useCluster } from '@/lib/queries/clusters';
import { useSilence } from '@/lib/queries/overview';

const hours = 4;

export interface SilenceButtonProps {
  readonly cluster: string;
  readonly problem: Problem;
  readonly silences: readonly Silence[];
}

/** Silences a problem's alerts for all users for a few hours. The same button ends the silence. */
export function SilenceButton({ cluster, problem, silences }: SilenceButtonProps) {
  const t = useTranslations('problems');
  const kind = problem.kind;
  const member = subjectOf(problem);
  const toast = useToast();
  const change = useSilence(cluster);
  if (useCluster(cluster)?.standby !== undefined) return null;
  const isSilenced = silences.some((one) => one.kind === kind && one.member === member);
  const label = isSilenced ? t('unsilence') : t('silence', { hours: String(hours) });
  const press = (): void =>
    change.mutate(
      { kind, member, until: isSilenced ? 0 : Date.now() + hours * 3_600_000 },
      { onError: (error) => toast({ tone: 'danger', title: label, error }) },
    );
  return (
    <Button icon={isSilenced ? Bell : BellOff} disabled={change.isPending} onClick={press}>
      {label}
    </Button>
  );
}
