'use client';

import { useTranslations } from 'use-intl';
import { useDisplay } from '@/components/ui/display';
import { followedLocksMax } from '@/lib/api/limits';
import type { SessionsResponse } from '@/lib/api/sessions';
import { inLanguage } from '@/lib/base/localized-text';
import { refusedWords } from '@/lib/api/member-facts/reading-costs';

interface CheckOffNoteProps {
  readonly check: keyof NonNullable<SessionsResponse['checksOff']>;
  readonly sessions: SessionsResponse | undefined;
}

/** Says that a check in the background is off, and why. Renders nothing while it runs. */
export function CheckOffNote({ check, sessions }: CheckOffNoteProps) {
  const t = useTranslations('clients.checksOff');
  const { locale } = useDisplay();
  const why = sessions?.checksOff?.[check];
  // The page already says which setting the members need.
  const isExplained = refusedWords(sessions?.reading?.sources ?? []).length > 0;
  if (why === undefined || isExplained) return null;
  return (
    <p className="text-xs text-ink-3">
      {t(check, { why: inLanguage(why, locale), count: followedLocksMax })}
    </p>
  );
}
