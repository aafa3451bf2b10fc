'use client';

import { memo } from 'react';
import { useTranslations } from 'use-intl';
import { ChangeEffect, hasEffect } from '@/components/change-row/change-detail';
import { usePreviewWords } from '@/components/change-row/use-preview-words';
import { Badge, type Tone } from '@/components/ui/badge';
import { ChangeRow, ChangeRows } from '@/components/ui/change-row';
import { useReasonText } from '@/components/ui/server-text';
import { VisibleText } from '@/components/ui/visible-text';
import type { AuditLineView } from '@/lib/api/audit';
import { useChangePreview } from '@/lib/queries/change-previews';
import { useClusters } from '@/lib/queries/clusters';
import { useAuditAction } from './action-names';
import { differingChangeOf, numberOf } from './line-details';
import { useLineTexts, useResultText } from './use-line-texts';

const tones: Record<AuditLineView['result'], Tone> = {
  done: 'neutral',
  partial: 'warn',
  started: 'accent',
  refused: 'warn',
  failed: 'danger',
  unknown: 'warn',
};

export interface LineListProps {
  readonly lines: readonly AuditLineView[];
  readonly onOpen: (line: AuditLineView) => void;
}

/** Memoized, because the page renders every second as the clock ticks. */
export const LineList = memo(function LineList({ lines, onOpen }: LineListProps) {
  const t = useTranslations('audit');
  return (
    <ChangeRows label={t('title')} items={lines} itemKey={({ id }) => id}>
      {(line) => <LineRow line={line} onOpen={() => onOpen(line)} />}
    </ChangeRows>
  );
});

function LineRow({ line, onOpen }: { readonly line: AuditLineView; readonly onOpen: () => void }) {
  const actionOf = useAuditAction();
  const resultOf = useResultText();
  const reasonText = useReasonText();
  const { who, cluster, subject, facts } = useLineTexts()(line);
  const clusters = useClusters().data?.clusters ?? [];
  const isKnown = clusters.some(({ id }) => id === line.cluster);
  const preview = useChangePreview(line.cluster ?? '', isKnown ? differingChangeOf(line) : null);
  const effect = usePreviewWords()(line.act, preview);
  const notes = [
    ...(effect.notes ?? []),
    clusters.length > 1 ? cluster : null,
    reasonText(line.reason),
    ...facts,
  ];
  const words = { ...effect, notes: notes.filter((note) => note !== null) };
  return (
    <ChangeRow
      at={Date.parse(line.at)}
      action={actionOf(line)}
      isActionImplied={words.isActionImplied}
      subject={subject}
      repeats={numberOf(line, 'times') ?? 1}
      detail={hasEffect(words) && <ChangeEffect words={words} />}
      who={
        <>
          <span className="text-ink">
            <VisibleText text={who} />
          </span>{' '}
          <span className="font-mono text-ink-3 max-sm:hidden">{line.from}</span>
        </>
      }
      status={line.result !== 'done' && <Badge tone={tones[line.result]}>{resultOf(line)}</Badge>}
      onOpen={onOpen}
    />
  );
}
