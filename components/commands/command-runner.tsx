'use client';

import { Play, RotateCw, SquareTerminal } from 'lucide-react';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { AlertDialog } from '@/components/ui/dialog';
import { useMemberNames } from '@/components/ui/member-names';
import { Panel, Skeleton } from '@/components/ui/panel';
import { ReasonField, reasonMissing } from '@/components/ui/reason-field';
import { Term } from '@/components/terms/term';
import { EmptyState, ErrorNote, ErrorState } from '@/components/ui/states';
import type { ClusterView } from '@/lib/api/clusters';
import { costOf, isKeeperWord, type FourLetterWord } from '@/lib/api/four-letter-words';
import { useCommand } from '@/lib/queries/commands';
import { CommandDetails } from '@/components/ui/equivalent-commands';
import { CopyLine } from '@/components/ui/values';
import { netcatLine } from '@/lib/shell/lines';
import { AnswerNote } from './answer-note';
import { AnswerView } from './answer-view';

export interface CommandRunnerProps {
  readonly cluster: ClusterView;
  readonly member: string;
  readonly word: FourLetterWord;
}

/** Runs a four-letter word. Cheap ones run when selected, expensive ones on a click, mutating ones after confirmation. */
export function CommandRunner({ cluster, member, word }: CommandRunnerProps) {
  const { nameOf } = useMemberNames();
  const t = useTranslations('commands');
  const cost = costOf(word);
  const note = isKeeperWord(word) ? 'keeperNote' : 'mutatingNote';
  const [isConfirming, setConfirming] = useState(false);
  const [reason, setReason] = useState('');
  const { data, error, isFetching, refetch } = useCommand(
    cluster.id,
    { member, word, reason },
    cost === 'plain',
  );
  const forbidden = cost === 'mutating' && cluster.refusesChanges !== null;
  const run = () => {
    setConfirming(false);
    void refetch();
  };
  return (
    <Panel
      flush
      title={
        <>
          <Term id={`4lw.${word}`} className="font-mono">
            {word}
          </Term>{' '}
          <span className="font-normal text-ink-2">{t(`does.${word}`)}</span>
        </>
      }
      note={data && <AnswerNote answer={data} />}
      actions={
        <Button
          tone={data === undefined ? 'primary' : 'default'}
          icon={data === undefined ? Play : RotateCw}
          busy={isFetching}
          disabled={forbidden}
          onClick={cost === 'mutating' ? () => setConfirming(true) : run}
        >
          {data === undefined ? t('run') : t('runAgain')}
        </Button>
      }
    >
      {error !== null && data !== undefined && <ErrorNote error={error} subject={member} className="m-3" />}
      {data !== undefined ? (
        <AnswerView answer={data} />
      ) : isFetching ? (
        <div role="status" aria-busy className="flex flex-col gap-2 p-3">
          {[60, 45, 52, 38, 64, 48].map((width) => (
            <Skeleton key={width} className="h-5 max-w-160" />
          ))}
        </div>
      ) : error !== null ? (
        <ErrorState error={error} subject={`${word} → ${member}`} />
      ) : (
        <EmptyState icon={SquareTerminal} title={t('notRun', { word, member: nameOf(member) })}>
          {forbidden ? t('readOnlyNote') : cost === 'mutating' ? t(note) : t('expensiveNote')}
        </EmptyState>
      )}
      <AlertDialog
        open={isConfirming}
        onOpenChange={setConfirming}
        title={t('confirmTitle', { word, member: nameOf(member) })}
        cluster={cluster}
        confirm={t('run')}
        danger
        ready={!reasonMissing(cluster.requireReason, reason)}
        onConfirm={run}
      >
        <div className="flex flex-col gap-3">
          <p>
            {t(`does.${word}`)}
            <span className="block">{t(note)}</span>
          </p>
          <ReasonField required={cluster.requireReason} value={reason} onChange={setReason} />
          <EquivalentCommand word={word} member={member} />
        </div>
      </AlertDialog>
    </Panel>
  );
}

function EquivalentCommand({ word, member }: Omit<CommandRunnerProps, 'cluster'>) {
  const t = useTranslations('terminal');
  return (
    <CommandDetails>
      {() => (
        <>
          <CopyLine line={`${word} ${member}`} what={t('forTerminal')} />
          <CopyLine line={netcatLine(word, member)} what={t('forShell')} />
        </>
      )}
    </CommandDetails>
  );
}
