'use client';

import { useTranslations } from 'use-intl';
import { cx } from '@/components/ui/cx';
import { useDisplay } from '@/components/ui/display';
import { Segmented } from '@/components/ui/segmented';
import { Switch } from '@/components/ui/switch';
import { VisibleText } from '@/components/ui/visible-text';
import type { AclEntry } from '@/lib/api/common';
import { formatList } from '@/lib/base/format';

/** An edit is saved for its znode, or applied to the subtree: as the same change, or in place of every ACL. */
export type SaveScope = 'znode' | 'change' | 'replace';

interface SaveScopeFieldProps {
  readonly scope: SaveScope;
  readonly change: Readonly<Record<'grant' | 'revoke', readonly AclEntry[]>>;
  readonly onChange: (scope: SaveScope) => void;
}

export function SaveScopeField({ scope, change, onChange }: SaveScopeFieldProps) {
  const t = useTranslations('acl');
  const { locale } = useDisplay();
  const lineOf = (step: 'grant' | 'revoke', { scheme, id, permissions }: AclEntry) => (
    <li key={`${step} ${scheme}:${id}`} className="wrap-anywhere">
      {t.rich(`save.${step}`, {
        permissions: formatList(
          permissions.map((name) => t(`permissionNames.${name}`)),
          locale,
        ),
        who: () => (
          <span className="font-mono text-xs">
            <VisibleText text={`${scheme}:${id}`} />
          </span>
        ),
      })}
    </li>
  );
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
      {scope === 'change' && (
        <ul className="list-disc pl-5">
          {(['grant', 'revoke'] as const).flatMap((step) => change[step].map((entry) => lineOf(step, entry)))}
        </ul>
      )}
    </div>
  );
}
