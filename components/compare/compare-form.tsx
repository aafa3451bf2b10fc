'use client';

import { ArrowLeftRight, GitCompareArrows } from 'lucide-react';
import { useState, type FormEvent } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import type { ComparedSide } from '@/lib/api/comparisons';
import { pathError } from '@/lib/protocol/path';
import { RulesFields, type TypedRules } from './rules-fields';
import { nonBlankLines } from './side-text';
import { SideFields } from './side-fields';

export interface CompareChoice extends TypedRules {
  readonly left: ComparedSide;
  readonly right: ComparedSide;
}

export interface CompareFormProps {
  readonly cluster: string;
  readonly choice: CompareChoice;
  readonly busy: boolean;
  /** Whether there is a result to apply changed rules to. */
  readonly canApply: boolean;
  readonly onCompare: (choice: CompareChoice) => void;
  readonly onRules: (rules: TypedRules) => void;
}

export function CompareForm({ cluster, choice, busy, canApply, onCompare, onRules }: CompareFormProps) {
  const t = useTranslations('compare');
  const [form, setForm] = useState(choice);
  const set = (change: Partial<CompareChoice>): void => setForm((prev) => ({ ...prev, ...change }));
  const invalid = [form.left, form.right].some(({ path }) => pathError(path) !== null);
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (!invalid) onCompare(form);
  };
  const count = nonBlankLines(form.ignore).length + nonBlankLines(form.substitute).length;
  const isChanged =
    form.ignore !== choice.ignore || form.substitute !== choice.substitute || form.all !== choice.all;
  // The fields keep their own input state, so a swap has to remount them.
  const [swaps, setSwaps] = useState(0);
  return (
    <form onSubmit={submit} className="flex flex-col gap-3">
      <div className="grid gap-3 md:grid-cols-2" key={swaps}>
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
      <details open={count > 0 || undefined} className="rounded-base border border-line px-3 py-2">
        <summary className="cursor-pointer text-sm">
          {t('rules.title')} <span className="text-xs text-ink-3">{t('rules.count', { count })}</span>
        </summary>
        <div className="mt-3 flex flex-col gap-3">
          <RulesFields rules={form} onRules={set} />
          {canApply && (
            <Button className="self-start" disabled={!isChanged} onClick={() => onRules(form)}>
              {t('rules.apply')}
            </Button>
          )}
        </div>
      </details>
      <div className="flex flex-wrap items-center gap-2">
        <Button type="submit" tone="primary" icon={GitCompareArrows} busy={busy} disabled={invalid}>
          {t(canApply ? 'again' : 'compare')}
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
      </div>
    </form>
  );
}
