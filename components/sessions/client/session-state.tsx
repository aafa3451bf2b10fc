'use client';

import { useTranslations } from 'use-intl';
import { Badge } from '@/components/ui/badge';
import { Time } from '@/components/ui/time';
import type { ClientSession } from '@/lib/api/clients';

const tones = {
  connected: 'good',
  silent: 'warn',
  disconnected: 'warn',
  ended: 'neutral',
  unknown: 'neutral',
} as const;

const stateOf = ({ state, row }: ClientSession) => (row?.silent === true ? 'silent' : state);

export function SessionState({ session }: { readonly session: ClientSession }) {
  const t = useTranslations('clients.states');
  const state = stateOf(session);
  return <Badge tone={tones[state]}>{t(state)}</Badge>;
}

/** Explains a session's state in a sentence. */
export function SessionSummary({ session }: { readonly session: ClientSession }) {
  const t = useTranslations('clients.summary');
  const { row, seenAt } = session;
  return (
    <>
      {t(stateOf(session), { member: row?.member ?? '' })}{' '}
      {row === null && seenAt !== null && t.rich('lastSeen', { time: () => <Time at={seenAt} /> })}
    </>
  );
}
