'use client';

import { useTranslations } from 'use-intl';
import { Field, Textarea } from '@/components/ui/input';
import { Switch } from '@/components/ui/switch';
import { nonBlankLines } from './side-text';

/** Rules as the user types them, one per line. */
export interface TypedRules {
  readonly ignore: string;
  readonly substitute: string;
  readonly all: boolean;
}

export interface RulesFieldsProps {
  readonly rules: TypedRules;
  readonly onRules: (change: Partial<TypedRules>) => void;
}

export const ruleCountOf = ({ ignore, substitute }: TypedRules): number =>
  nonBlankLines(ignore).length + nonBlankLines(substitute).length;

const rowsFor = (text: string): number => Math.min(8, Math.max(2, text.split('\n').length));

export function RulesFields({ rules, onRules }: RulesFieldsProps) {
  const t = useTranslations('compare.rules');
  return (
    <div className="flex flex-col gap-3">
      <div className="grid gap-3 md:grid-cols-2">
        <Field label={t('ignore')} help={t('ignoreHelp')}>
          <Textarea
            mono
            rows={rowsFor(rules.ignore)}
            value={rules.ignore}
            onChange={(event) => onRules({ ignore: event.target.value })}
          />
        </Field>
        <Field label={t('substitute')} help={t('substituteHelp')}>
          <Textarea
            mono
            rows={rowsFor(rules.substitute)}
            value={rules.substitute}
            onChange={(event) => onRules({ substitute: event.target.value })}
          />
        </Field>
      </div>
      <Switch checked={rules.all} onChange={(all) => onRules({ all })}>
        {t('all')}
      </Switch>
    </div>
  );
}
