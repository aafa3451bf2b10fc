'use client';

import { ChevronDown } from 'lucide-react';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { Menu, MenuItem } from '@/components/ui/menu';
import { allPermissions } from '@/lib/api/acl-rules';
import type { PermissionName } from '@/lib/api/common';
import type { Acl } from '@/lib/data/editing/merge-acl';
import { DigestDialog } from './digest-dialog';

interface AddMenuProps {
  readonly cluster: string;
  readonly entries: Acl;
  readonly onChange: (entries: Acl) => void;
  readonly onPassword: (id: string, password: string) => void;
}

export function AddMenu({ cluster, entries, onChange, onPassword }: AddMenuProps) {
  const t = useTranslations('acl');
  const [asksPassword, setAsksPassword] = useState(false);
  const add = (scheme: string, id = '', permissions: readonly PermissionName[] = ['READ']): void =>
    onChange([...entries, { scheme, id, permissions: [...permissions] }]);
  const lacks = (scheme: string): boolean => entries.every((entry) => entry.scheme !== scheme);
  return (
    <>
      <Menu
        trigger={
          <Button>
            {t('add.open')}
            <ChevronDown aria-hidden size={13} />
          </Button>
        }
      >
        <MenuItem onSelect={() => setAsksPassword(true)}>{t('add.user')}</MenuItem>
        <MenuItem onSelect={() => add('ip')}>{t('add.ip')}</MenuItem>
        {lacks('auth') && (
          <MenuItem onSelect={() => add('auth', '', allPermissions)}>{t('summary.who.auth')}</MenuItem>
        )}
        {lacks('world') && (
          <MenuItem onSelect={() => add('world', 'anyone')}>{t('summary.who.everyone')}</MenuItem>
        )}
        <MenuItem onSelect={() => add('digest')}>{t('add.other')}</MenuItem>
      </Menu>
      {asksPassword && (
        <DigestDialog
          addsEntry
          cluster={cluster}
          onClose={() => setAsksPassword(false)}
          onUse={(id, password) => {
            onPassword(id, password);
            add('digest', id, allPermissions);
          }}
        />
      )}
    </>
  );
}
