'use client';

import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { AlertDialog } from '@/components/ui/dialog';
import { Panel } from '@/components/ui/panel';
import { ErrorNote } from '@/components/ui/states';
import { useToast } from '@/components/ui/toast';
import type {
  IdentityAnswer,
  IdentityQuestion,
  ManagedCluster,
  ManagedClustersResponse,
} from '@/lib/api/managed-clusters';
import { useIdentityAnswer } from '@/lib/queries/settings';

export function IdentityQuestions({ clusters, questions }: ManagedClustersResponse) {
  const find = (id: string) => clusters.find((one) => one.id === id && one.inactive === null);
  return questions.map((question) => {
    const cluster = find(question.cluster);
    const other = question.isInUse ? find(question.id) : undefined;
    const key = `${question.cluster} ${question.ensemble}`;
    return (
      cluster && (
        <Question key={key} question={question} cluster={cluster} other={other?.label ?? question.id} />
      )
    );
  });
}

interface QuestionProps {
  readonly question: IdentityQuestion;
  readonly cluster: ManagedCluster;
  readonly other: string;
}

function Question({ question, cluster, other: otherName }: QuestionProps) {
  const t = useTranslations('settings.clusters.identity');
  const saving = useIdentityAnswer(cluster.id);
  const toast = useToast();
  const [isConfirming, setConfirming] = useState(false);
  const name = cluster.label;
  const other = question.isInUse ? otherName : t('removed', { id: otherName });
  const hasMoved = question.id === cluster.id;
  const save = async (answer: IdentityAnswer['answer']): Promise<void> => {
    if ((await saving.mutateAsync({ ensemble: question.ensemble, answer }).catch(() => null)) === null)
      return;
    setConfirming(false);
    toast({ tone: 'good', title: t('saved', { name }) });
    // The focused button has gone with its question.
    requestAnimationFrame(() => document.querySelector<HTMLElement>('main')?.focus());
  };
  const choose = (answer: IdentityAnswer['answer']): void =>
    answer === 'different' && question.sharesRules ? setConfirming(true) : void save(answer);
  return (
    <Panel title={hasMoved ? t('titleMoved', { name }) : t('title', { name, other })}>
      <div className="flex flex-col gap-2">
        <dl className="grid grid-cols-[auto_1fr] items-baseline gap-x-3 gap-y-0.5">
          <dt className="text-ink-3">{t('now')}</dt>
          <dd className="font-mono text-xs wrap-anywhere">{cluster.connect}</dd>
          <dt className="text-ink-3">{hasMoved ? t('before') : t('other', { other })}</dt>
          <dd className="font-mono text-xs wrap-anywhere">{question.connect}</dd>
        </dl>
        <p className="text-warn-text">{t(question.reason)}</p>
        <p className="text-ink-2">{t(question.pausesWork ? 'paused' : 'guarded')}</p>
        {question.sharesRules && <p className="text-ink-2">{t('dropsRules', { name })}</p>}
        <div className="flex flex-wrap gap-2">
          {(['same', 'different'] as const).map((answer) => (
            <Button key={answer} disabled={saving.isPending} onClick={() => choose(answer)}>
              {t(answer)}
            </Button>
          ))}
        </div>
        {saving.error !== null && !isConfirming && <ErrorNote error={saving.error} />}
      </div>
      {isConfirming && (
        <AlertDialog
          open
          danger
          onOpenChange={setConfirming}
          title={t('confirmTitle')}
          confirm={t('different')}
          busy={saving.isPending}
          onConfirm={() => void save('different')}
        >
          <p className="mb-2">{t('dropsRules', { name })}</p>
          <p>{t('confirmText')}</p>
          {saving.error !== null && <ErrorNote error={saving.error} className="mt-2" />}
        </AlertDialog>
      )}
    </Panel>
  );
}
