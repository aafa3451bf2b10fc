'use client';

import { useId } from 'react';
import { useTranslations } from 'use-intl';
import { Switch } from '@/components/ui/switch';
import type { ComparisonCounts, ComparisonView } from '@/lib/api/comparisons';

/** The kinds of difference that are always counted, but listed and synced only on request. */
export interface Included {
  readonly includeAcls: boolean;
  readonly includeLayout: boolean;
}

export interface IncludedSwitchesProps {
  readonly view: ComparisonView;
  readonly counts: ComparisonCounts;
  readonly onInclude: (change: Partial<Included>) => void;
}

export function IncludedSwitches({
  view,
  counts: { acls = 0, hiddenAcls = 0, layout = 0 },
  onInclude,
}: IncludedSwitchesProps) {
  const t = useTranslations('compare.included');
  const { includeAcls, includeLayout } = view.rules;
  return (
    <div className="empty:hidden">
      {view.left.hasAcls && view.right.hasAcls && (
        <Line
          label={t('acls')}
          count={[
            (acls > 0 || hiddenAcls === 0) && t('aclCount', { count: acls }),
            hiddenAcls > 0 && t('hiddenAcls', { count: hiddenAcls }),
          ]
            .filter(Boolean)
            .join(' ')}
          isOn={includeAcls}
          onChange={(isOn) => onInclude({ includeAcls: isOn })}
        />
      )}
      {(layout > 0 || includeLayout) && (
        <Line
          label={t('layout')}
          count={t('layoutCount', { count: layout })}
          isOn={includeLayout}
          onChange={(isOn) => onInclude({ includeLayout: isOn })}
        />
      )}
    </div>
  );
}

interface LineProps {
  readonly label: string;
  readonly count: string;
  readonly isOn: boolean;
  readonly onChange: (isOn: boolean) => void;
}

function Line({ label, count, isOn, onChange }: LineProps) {
  const id = useId();
  return (
    <div className="flex flex-wrap items-center gap-x-3">
      <Switch checked={isOn} describedBy={id} onChange={onChange}>
        {label}
      </Switch>
      <span id={id} className="text-xs text-ink-2">
        {count}
      </span>
    </div>
  );
}
