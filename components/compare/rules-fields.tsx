'use client';

import { useTranslations } from 'use-intl';
import { EscapesChoice } from '@/components/review/readings';
import { Field, Textarea } from '@/components/ui/input';
import { Switch } from '@/components/ui/switch';
import { isApiError } from '@/lib/api/errors';
import type { TextWriting } from '@/lib/api/text-writing';
import { nonBlankLines } from './side-text';

/** Rules as the user types them, one per line. */
export interface TypedRules extends TextWriting {
  readonly ignore: string;
  readonly substitute: string;
  readonly all: boolean;
}

/** An invalid rule: its list, its index among the list's rules, and the server's explanation in English. */
export interface RuleFault {
  readonly list: 'ignore' | 'substitute';
  readonly index: number;
  readonly message: string;
}

export function ruleFaultOf(error: unknown): RuleFault | null {
  if (!isApiError(error, 'BAD_REQUEST')) return null;
  const { list, index } = error.details;
  const isOfRule = (list === 'ignore' || list === 'substitute') && typeof index === 'number';
  return isOfRule ? { list, index, message: error.message } : null;
}

export interface RulesFieldsProps {
  readonly rules: TypedRules;
  readonly fault: RuleFault | null;
  readonly onRules: (change: Partial<TypedRules>) => void;
}

export const ruleCountsOf = ({ ignore, substitute }: TypedRules) => ({
  ignore: nonBlankLines(ignore).length,
  substitute: nonBlankLines(substitute).length,
});

const rowsFor = (text: string): number => Math.min(8, Math.max(2, text.split('\n').length));

export function RulesFields({ rules, fault, onRules }: RulesFieldsProps) {
  const t = useTranslations('compare.rules');
  const errorOf = (list: RuleFault['list']) => {
    if (fault?.list !== list) return undefined;
    const lines = rules[list].split('\n').flatMap((text, index) => (text.trim() === '' ? [] : [index + 1]));
    return (
      <span role="alert" className="wrap-anywhere">
        {t('invalid', { line: lines[fault.index] ?? 1 })} <span lang="en">{fault.message}</span>
      </span>
    );
  };
  return (
    <div className="flex flex-col gap-3">
      <div className="grid gap-3 md:grid-cols-2">
        <Field label={t('ignore')} help={t('ignoreHelp')} error={errorOf('ignore')}>
          <Textarea
            mono
            rows={rowsFor(rules.ignore)}
            value={rules.ignore}
            onChange={(event) => onRules({ ignore: event.target.value })}
          />
        </Field>
        <Field label={t('substitute')} help={t('substituteHelp')} error={errorOf('substitute')}>
          <Textarea
            mono
            rows={rowsFor(rules.substitute)}
            value={rules.substitute}
            onChange={(event) => onRules({ substitute: event.target.value })}
          />
        </Field>
      </div>
      {rules.substitute.trim() !== '' && (
        <EscapesChoice
          value={rules.escapes}
          onChange={(escapes) => onRules({ escapes: escapes === 'auto' ? undefined : escapes })}
        />
      )}
      <Switch checked={rules.all} onChange={(all) => onRules({ all })}>
        {t('all')}
      </Switch>
    </div>
  );
}
