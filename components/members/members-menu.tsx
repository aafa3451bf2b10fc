'use client';

import { Ellipsis, LifeBuoy, Users } from 'lucide-react';
import { useRouter } from 'next/navigation';
import { useTranslations } from 'use-intl';
import { IconButton } from '@/components/ui/button';
import { Menu, MenuItem } from '@/components/ui/menu';
import { pagePaths } from '@/lib/queries/paths';

interface MembersMenuProps {
  readonly cluster: string;
  /** Null if the user may not change the members. */
  readonly onChange: (() => void) | null;
}

/** The rare actions of the Members page. */
export function MembersMenu({ cluster, onChange }: MembersMenuProps) {
  const t = useTranslations();
  const router = useRouter();
  return (
    <Menu align="end" trigger={<IconButton tone="default" icon={Ellipsis} label={t('members.more')} />}>
      {onChange !== null && (
        <MenuItem icon={Users} onSelect={onChange}>
          {t('reconfig.open')}…
        </MenuItem>
      )}
      <MenuItem icon={LifeBuoy} onSelect={() => router.push(pagePaths.recovery(cluster))}>
        {t('frame.pages.recovery')}
      </MenuItem>
    </Menu>
  );
}
