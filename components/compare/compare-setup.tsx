'use client';

import { ArrowLeftRight, ArrowRight, ChevronUp, ListFilter, Pencil } from 'lucide-react';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { Panel } from '@/components/ui/panel';
import type { UnmatchedRule } from '@/lib/api/comparisons';
import { CompareForm, type CompareFormProps } from './compare-form';
import { isLive } from './direction';
import { ruleCountsOf } from './rules-fields';
import { SideName } from './side-name';
import { UnmatchedRules } from './unmatched-rules';
import { paramsOf } from './use-compare-address';

export interface CompareSetupProps extends Omit<CompareFormProps, 'showsRules' | 'onShowsRules'> {
  /** Whether a comparison of `choice` was started. */
  readonly isAsked: boolean;
  readonly unmatchedRules: readonly UnmatchedRule[];
}

/** The sides and rules of a comparison: a form at first, and one line once there is a result to look at. */
export function CompareSetup({ isAsked, unmatchedRules, onCompare, ...props }: CompareSetupProps) {
  const t = useTranslations('compare');
  const { choice, fault } = props;
  const Arrow = isLive(choice.right) ? ArrowRight : ArrowLeftRight;
  const [isEditing, setEditing] = useState(false);
  const [showsRules, setShowsRules] = useState(false);
  const [seenFault, setSeenFault] = useState<string | undefined>(undefined);
  const edit = (isOpen: boolean, withRules = false): void => {
    setEditing(isOpen);
    setShowsRules(withRules);
  };
  if (fault?.message !== seenFault) {
    setSeenFault(fault?.message);
    if (fault !== null) edit(true, true);
  }
  return (
    <Panel flush>
      {isAsked && (
        <div className="flex min-h-10.5 flex-wrap items-center gap-x-3 gap-y-1 px-3 py-1.5 not-last:border-b">
          <SideName side={choice.left} />
          <Arrow role="img" aria-label={t('versus')} size={14} className="shrink-0 text-ink-3" />
          <SideName side={choice.right} />
          <span className="flex flex-wrap gap-1 max-sm:-ml-2.5 max-sm:w-full sm:ml-auto">
            {!isEditing && (
              <Button tone="quiet" icon={ListFilter} onClick={() => edit(true, true)}>
                {t('rules.title', ruleCountsOf(choice))}
              </Button>
            )}
            <Button
              tone="quiet"
              icon={isEditing ? ChevronUp : Pencil}
              aria-expanded={isEditing}
              onClick={() => edit(!isEditing)}
            >
              {t(isEditing ? 'done' : 'edit')}
            </Button>
          </span>
        </div>
      )}
      {isAsked && <UnmatchedRules unmatched={unmatchedRules} rules={choice} onRules={props.onRules} />}
      {(!isAsked || isEditing) && (
        <CompareForm
          key={JSON.stringify(paramsOf(choice))}
          {...props}
          showsRules={showsRules}
          onShowsRules={setShowsRules}
          onCompare={(next) => {
            setEditing(false);
            onCompare(next);
          }}
        />
      )}
    </Panel>
  );
}
