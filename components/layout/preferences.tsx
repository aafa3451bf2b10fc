'use client';

import { useRouter } from 'next/navigation';
import { createContext, useCallback, useContext, useMemo, useState, type ReactNode } from 'react';
import {
  localeCookie,
  themeCookie,
  zoneCookie,
  type Locale,
  type Theme,
  type ZoneChoice,
} from '@/lib/i18n/locale';
import { setCookie } from './cookies';

export interface Preferences {
  readonly theme: Theme;
  readonly zone: ZoneChoice;
  readonly setTheme: (theme: Theme) => void;
  readonly setZone: (zone: ZoneChoice) => void;
  readonly setLocale: (locale: Locale) => void;
}

const PreferencesContext = createContext<Preferences | null>(null);

export interface PreferencesProviderProps {
  readonly theme: Theme;
  readonly zone: ZoneChoice;
  readonly onZone: (zone: ZoneChoice) => void;
  readonly children: ReactNode;
}

export function PreferencesProvider({
  theme: initialTheme,
  zone,
  onZone,
  children,
}: PreferencesProviderProps) {
  const router = useRouter();
  const [theme, setThemeState] = useState(initialTheme);
  const setTheme = useCallback((next: Theme) => {
    document.documentElement.dataset['theme'] = next;
    setCookie(themeCookie, next);
    setThemeState(next);
  }, []);
  const setZone = useCallback(
    (next: ZoneChoice) => {
      setCookie(zoneCookie, next);
      onZone(next);
    },
    [onZone],
  );
  const setLocale = useCallback(
    (next: Locale) => {
      setCookie(localeCookie, next);
      router.refresh();
    },
    [router],
  );
  const value = useMemo(
    () => ({ theme, zone, setTheme, setZone, setLocale }),
    [theme, zone, setTheme, setZone, setLocale],
  );
  return <PreferencesContext value={value}>{children}</PreferencesContext>;
}

export function usePreferences(): Preferences {
  const choices = useContext(PreferencesContext);
  if (choices === null) throw new Error('The preferences are available only inside Providers.');
  return choices;
}
