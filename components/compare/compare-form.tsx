'use client';

import { ArrowLeftRight, GitCompareArrows, ListFilter } from 'lucide-react';
import { useState, type FormEvent } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import type { ComparedSide } from '@/lib/api/comparisons';
import type { Included } from './included';
import { ruleCountsOf, RulesFields, type RuleFault, type TypedRules } from './rules-fields';
import { SideFields } from './side-fields';
import { isComplete } from './side-text';

export interface CompareChoice extends TypedRules, Included {
  readonly left: ComparedSide;
  readonly right: ComparedSide;
}

export interface CompareFormProps {
  readonly cluster: string;
  readonly choice: CompareChoice;
  readonly showsRules: boolean;
  readonly onShowsRules: (isShown: boolean) => void;
  /** Whether there is a result to apply changed rules to. */
  readonly canApply: boolean;
  /** The server's refusal of a rule in `choice`. */
  readonly fault: RuleFault | null;
  readonly onCompare: (choice: CompareChoice) => void;
  readonly onRules: (rules: TypedRules) => void;
}

export function CompareForm(props: CompareFormProps) {
  const { cluster, choice, showsRules, canApply, fault, onCompare, onRules } = props;
  const t = useTranslations('compare');
  const [form, setForm] = useState(choice);
  const set = (change: Partial<CompareChoice>): void => setForm((prev) => ({ ...prev, ...change }));
  const invalid = ![form.left, form.right].every(isComplete);
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (!invalid) onCompare(form);
  };
  const isChanged = (['ignore', 'substitute', 'escapes', 'all'] as const).some(
    (key) => form[key] !== choice[key],
  );
  // The fields keep their own input state, so a swap has to remount them.
  const [swaps, setSwaps] = useState(0);
  return (
    <form onSubmit={submit} className="divide-y divide-line">
      <div className="grid divide-line max-md:divide-y md:grid-cols-2 md:divide-x" key={swaps}>
        <SideFields
          cluster={cluster}
          label={t('sides.left')}
          side={form.left}
          onSide={(left) => set({ left })}
        />
        <SideFields
          cluster={cluster}
          label={t('sides.right')}
          side={form.right}
          onSide={(right) => set({ right })}
        />
      </div>
      {showsRules && (
        <div className="flex flex-col gap-3 p-3">
          <RulesFields
            rules={form}
            fault={fault && form[fault.list] === choice[fault.list] ? fault : null}
            onRules={set}
          />
          {canApply && (
            <Button className="self-start" disabled={!isChanged} onClick={() => onRules(form)}>
              {t('rules.apply')}
            </Button>
          )}
        </div>
      )}
      <div className="flex flex-wrap items-center gap-2 px-3 py-2">
        <Button type="submit" tone="primary" icon={GitCompareArrows} disabled={invalid}>
          {t('compare')}
        </Button>
        <Button
          icon={ArrowLeftRight}
          onClick={() => {
            set({ left: form.right, right: form.left });
            setSwaps((prev) => prev + 1);
          }}
        >
          {t('swap')}
        </Button>
        <Button icon={ListFilter} aria-expanded={showsRules} onClick={() => props.onShowsRules(!showsRules)}>
          {t('rules.title', ruleCountsOf(form))}
        </Button>
      </div>
    </form>
  );
}
