import { useTranslations } from 'use-intl';
import type { RestartProgress } from '@/lib/api/restarts';

/** Returns the sentence that names a running restart on all pages. */
export function useRestartTitle(): (restart: RestartProgress) => string {
  const t = useTranslations('members.restart');
  return ({ by, done, steps }) => {
    const position = { number: String(done.length + 1), all: String(steps) };
    return by === null ? t('progress', position) : t('progressBy', { ...position, by });
  };
}
