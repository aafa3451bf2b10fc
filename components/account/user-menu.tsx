'use client';

import { CircleUser, KeyRound, Lock, LogOut, ShieldCheck } from 'lucide-react';
import { useRouter } from 'next/navigation';
import { useEffect } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { Menu, MenuItem, MenuSeparator, preloadMenus } from '@/components/ui/menu';
import { pagePaths } from '@/lib/queries/paths';
import { signOut } from './login-boundary';
import { useDraftCount, useVisitor } from './visitor';

/** The menu of the logged-in user. Renders nothing if no user is logged in. */
export function UserMenu() {
  const t = useTranslations('account.menu');
  const router = useRouter();
  const { person } = useVisitor();
  const editing = useTranslations('editing.drafts');
  const count = useDraftCount();
  const isLoggedIn = person !== null;
  // Without its menu, a user could not learn that the logout fails.
  useEffect(() => {
    if (isLoggedIn) preloadMenus();
  }, [isLoggedIn]);
  if (person === null) return null;
  const isByProxy = person.way === 'proxy';
  return (
    <Menu
      align="end"
      trigger={
        <Button
          tone="quiet"
          icon={CircleUser}
          aria-label={t('label', { name: person.name })}
          className="!px-2"
        >
          <span className="hidden max-w-32 truncate lg:inline">{person.name}</span>
        </Button>
      }
    >
      <p className="max-w-60 truncate px-2 pt-1.5 pb-1 text-xs font-medium text-ink-3">
        {t('label', { name: person.name })}
      </p>
      <MenuItem icon={ShieldCheck} onSelect={() => router.push(pagePaths.rights())}>
        {t('rights')}
      </MenuItem>
      <MenuItem icon={KeyRound} onSelect={() => router.push(pagePaths.tokens())}>
        {t('tokens')}
      </MenuItem>
      {person.way === 'password' && (
        <MenuItem icon={Lock} onSelect={() => router.push(pagePaths.password())}>
          {t('password')}
        </MenuItem>
      )}
      <MenuSeparator />
      <MenuItem
        icon={LogOut}
        disabled={isByProxy}
        hint={isByProxy ? t('byProxy') : count > 0 ? editing('logOut', { count }) : undefined}
        onSelect={() => void signOut()}
      >
        {t('logOut')}
      </MenuItem>
    </Menu>
  );
}
