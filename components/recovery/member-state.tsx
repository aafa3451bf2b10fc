'use client';

import { useTranslations } from 'use-intl';
import { Badge } from '@/components/ui/badge';
import type { RecoveryMember } from '@/lib/api/recovery';

const tones = {
  serving: 'good',
  running: 'warn',
  stopped: 'neutral',
  unknown: 'warn',
  unlisted: 'neutral',
} as const;

export function RecoveryMemberState({ state }: Pick<RecoveryMember, 'state'>) {
  const t = useTranslations('recovery.memberStates');
  return <Badge tone={tones[state]}>{t(state)}</Badge>;
}
