'use client';

import { CheckCheck, Undo2 } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { useToast } from '@/components/ui/toast';
import type { Problem } from '@/lib/api/problems';
import { useAcknowledgeLoss } from '@/lib/queries/overview';

/** Acknowledges a loss of data as intended, for all users. The same button undoes that. */
export function IntendedLossButton({
  cluster,
  problem,
}: {
  readonly cluster: string;
  readonly problem: Problem;
}) {
  const t = useTranslations('problems');
  const toast = useToast();
  const change = useAcknowledgeLoss(cluster);
  const { lossAt, intended } = problem.words ?? {};
  if (lossAt === undefined) return null;
  const isAcknowledged = intended === 'yes';
  const label = t(isAcknowledged ? 'reopenLoss' : 'acknowledgeLoss');
  const press = (): void => {
    // A disabled button would lose the focus.
    if (change.isPending) return;
    change.mutate(isAcknowledged ? null : Number(lossAt), {
      onError: (error) => toast({ tone: 'danger', title: label, error }),
    });
  };
  return (
    <Button icon={isAcknowledged ? Undo2 : CheckCheck} aria-busy={change.isPending} onClick={press}>
      {label}
    </Button>
  );
}
