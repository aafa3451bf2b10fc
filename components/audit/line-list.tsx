'use client';

import { memo } from 'react';
import { useTranslations } from 'use-intl';
import { Badge, type Tone } from '@/components/ui/badge';
import { ChangeRow, ChangeRows } from '@/components/ui/change-row';
import { VisibleText } from '@/components/ui/visible-text';
import type { AuditLineView } from '@/lib/api/audit';
import { useClusters } from '@/lib/queries/clusters';
import { useAuditAction } from './action-names';
import { numberOf } from './line-details';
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
  const actionOf = useAuditAction();
  const textsOf = useLineTexts();
  const resultOf = useResultText();
  const hasManyClusters = (useClusters().data?.clusters.length ?? 0) > 1;
  return (
    <ChangeRows label={t('title')} items={lines} itemKey={({ id }) => id}>
      {(line) => {
        const { who, cluster, subject, facts } = textsOf(line);
        const detail = [hasManyClusters ? cluster : null, line.reason, ...facts].filter(
          (part) => part !== null,
        );
        return (
          <ChangeRow
            at={Date.parse(line.at)}
            action={actionOf(line)}
            subject={subject}
            repeats={numberOf(line, 'times') ?? 1}
            detail={detail.length > 0 && <VisibleText text={detail.join(' · ')} />}
            who={
              <>
                <span className="text-ink">
                  <VisibleText text={who} />
                </span>{' '}
                <span className="font-mono text-ink-3 max-sm:hidden">{line.from}</span>
              </>
            }
            status={line.result !== 'done' && <Badge tone={tones[line.result]}>{resultOf(line)}</Badge>}
            onOpen={() => onOpen(line)}
          />
        );
      }}
    </ChangeRows>
  );
});
