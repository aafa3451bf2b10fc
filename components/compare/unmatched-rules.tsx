'use client';

import { TriangleAlert } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { VisibleText } from '@/components/ui/visible-text';
import type { UnmatchedRule } from '@/lib/api/comparisons';
import type { TypedRules } from './rules-fields';

export interface UnmatchedRulesProps {
  readonly unmatched: readonly UnmatchedRule[];
  readonly rules: TypedRules;
  readonly onRules: (rules: TypedRules) => void;
}

const shownMax = 10;

/** Points out the rules that match nothing, also while the rules are collapsed. */
export function UnmatchedRules({ unmatched, rules, onRules }: UnmatchedRulesProps) {
  const t = useTranslations('compare.rules');
  if (unmatched.length === 0) return null;
  const correct = ({ list, rule, suggestion }: UnmatchedRule): void => {
    const lines = rules[list].split('\n').map((line) => (line.trim() === rule ? suggestion : line));
    onRules({ ...rules, [list]: lines.join('\n') });
  };
  return (
    <ul aria-label={t('unmatched')} className="flex flex-col gap-1 px-3 py-2 text-xs not-last:border-b">
      {unmatched.slice(0, shownMax).map((one) => (
        <li key={`${one.list} ${one.index}`} className="flex flex-wrap items-center gap-x-3 gap-y-1">
          <span className="flex min-w-0 gap-1.5 text-warn-text">
            <TriangleAlert aria-hidden size={13} className="mt-0.5 shrink-0" />
            <span className="wrap-anywhere">
              {t.rich('matchesNothing', {
                list: one.list,
                rule: () => (
                  <code className="font-mono">
                    <VisibleText text={one.rule} />
                  </code>
                ),
              })}
              {one.suggestion !== null && t('belowRoots')}
            </span>
          </span>
          {one.suggestion !== null && (
            <Button className="max-w-full" onClick={() => correct(one)}>
              <span className="truncate">{t('correct', { rule: one.suggestion })}</span>
            </Button>
          )}
        </li>
      ))}
      {unmatched.length > shownMax && (
        <li className="text-warn-text">{t('moreUnmatched', { count: unmatched.length - shownMax })}</li>
      )}
    </ul>
  );
}
