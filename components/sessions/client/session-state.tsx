'use client';

import { useTranslations } from 'use-intl';
import { Badge } from '@/components/ui/badge';
import { useMemberNames } from '@/components/ui/member-names';
import { Time } from '@/components/ui/time';
import type { ClientSession } from '@/lib/api/clients';
import { usePageSnapshot } from '@/components/ui/use-page-snapshot';

const tones = {
  connected: 'good',
  silent: 'warn',
  disconnected: 'warn',
  inSnapshot: 'neutral',
  ended: 'neutral',
  unknown: 'neutral',
  connectionUnknown: 'neutral',
} as const;

function useShownState({ state, row }: ClientSession) {
  const isSnapshot = usePageSnapshot() !== null;
  if (row?.state === 'unknown') return isSnapshot ? 'inSnapshot' : 'connectionUnknown';
  return row?.silent === true ? 'silent' : state;
}

export function SessionState({ session }: { readonly session: ClientSession }) {
  const t = useTranslations('clients.states');
  const state = useShownState(session);
  return <Badge tone={tones[state]}>{t(state)}</Badge>;
}

/** Explains a session's state in a sentence. */
export function SessionSummary({ session }: { readonly session: ClientSession }) {
  const { nameOf } = useMemberNames();
  const t = useTranslations('clients.summary');
  const { row, seenAt } = session;
  const state = useShownState(session);
  return (
    <>
      {t(state, { member: nameOf(row?.member ?? '') })}{' '}
      {row === null && seenAt !== null && t.rich('lastSeen', { time: () => <Time at={seenAt} /> })}
    </>
  );
}
