'use client';

import { useTranslations } from 'use-intl';
import { cx } from '@/components/ui/cx';
import { Segmented } from '@/components/ui/segmented';
import { Switch } from '@/components/ui/switch';

/** An edit is saved for its znode, or applied to the subtree: as the same change, or in place of every ACL. */
export type SaveScope = 'znode' | 'change' | 'replace';

interface SaveScopeFieldProps {
  readonly scope: SaveScope;
  readonly onChange: (scope: SaveScope) => void;
}

export function SaveScopeField({ scope, onChange }: SaveScopeFieldProps) {
  const t = useTranslations('acl');
  return (
    <div className="flex flex-col items-start gap-2 text-sm">
      <div className="flex flex-wrap items-center gap-x-4 gap-y-1">
        <Switch checked={scope !== 'znode'} onChange={(isOn) => onChange(isOn ? 'change' : 'znode')}>
          {t('save.subtree')}
        </Switch>
        {scope !== 'znode' && (
          <Segmented
            label={t('save.how')}
            value={scope}
            onChange={onChange}
            options={(['change', 'replace'] as const).map((value) => ({
              value,
              label: t(`save.scopes.${value}`),
            }))}
          />
        )}
      </div>
      {scope !== 'znode' && (
        <p role="status" className={cx(scope === 'replace' ? 'text-warn-text' : 'text-ink-2')}>
          {t(`save.scopeHelp.${scope}`)}
        </p>
      )}
    </div>
  );
}
