'use client';

import {
  BookOpen,
  Clock,
  Globe,
  Keyboard,
  Languages,
  LogOut,
  Monitor,
  Moon,
  Pause,
  Play,
  Sun,
} from 'lucide-react';
import { useLocale, useTranslations } from 'use-intl';
import { signOut } from '@/components/account/login-boundary';
import { useDraftCount, useVisitor } from '@/components/account/visitor';
import { openGlossary } from '@/components/terms/glossary-host';
import type { ActionGroup } from '@/components/ui/actions';
import { setPaused, usePaused } from '@/lib/queries/refresh';
import { usePreferences } from './preferences';

/** Returns the palette actions that every page has: theme, time zone, language, auto-refresh and help. */
export function useGlobalActions(openSheet: () => void): ActionGroup {
  const t = useTranslations('frame.palette');
  const display = useTranslations('frame.display');
  const { theme, zone, setTheme, setZone, setLocale } = usePreferences();
  const other = useLocale() === 'en' ? 'zh-CN' : 'en';
  const account = useTranslations('account.menu');
  const { person } = useVisitor();
  const paused = usePaused();
  const themes = [
    { value: 'light', icon: Sun },
    { value: 'dark', icon: Moon },
    { value: 'system', icon: Monitor },
  ] as const;
  const zones = [
    { value: 'local', icon: Clock },
    { value: 'utc', icon: Globe },
  ] as const;
  const editing = useTranslations('editing.drafts');
  const count = useDraftCount();
  const logOutLabel =
    count === 0 ? account('logOut') : `${account('logOut')} · ${editing('logOut', { count })}`;
  return {
    subject: t('everywhere'),
    actions: [
      ...themes
        .filter(({ value }) => value !== theme)
        .map(({ value, icon }) => ({
          id: `theme-${value}`,
          icon,
          label: t('theme', { name: display(value) }),
          run: () => setTheme(value),
        })),
      ...zones
        .filter(({ value }) => value !== zone)
        .map(({ value, icon }) => ({
          id: `zone-${value}`,
          icon,
          label: t('zone', { name: display(value) }),
          run: () => setZone(value),
        })),
      { id: 'language', icon: Languages, label: t('language'), run: () => setLocale(other) },
      paused
        ? { id: 'resume', icon: Play, label: t('resume'), run: () => setPaused(false) }
        : { id: 'pause', icon: Pause, label: t('pause'), run: () => setPaused(true) },
      { id: 'keys', icon: Keyboard, label: t('keys'), run: openSheet },
      { id: 'words', icon: BookOpen, label: t('words'), run: openGlossary },
      ...(person === null || person.way === 'proxy'
        ? []
        : [{ id: 'logOut', icon: LogOut, label: logOutLabel, run: () => void signOut() }]),
    ],
  };
}
