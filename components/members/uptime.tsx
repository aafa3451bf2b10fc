'use client';

import { useTranslations } from 'use-intl';
import { Since, Unknown } from '@/components/ui/values';
import type { MemberView } from '@/lib/api/overview';

/** Shows the uptime that the member itself reports, or else for how long it has not answered. */
export function Uptime({ member }: { readonly member: MemberView }) {
  const t = useTranslations('overview.members');
  const { role, since, probedAt, uptimeMs } = member;
  if (role === 'down')
    return <span className="text-ink-2">{t.rich('silentFor', { time: () => <Since at={since} /> })}</span>;
  return uptimeMs === null ? <Unknown /> : <Since at={probedAt - uptimeMs} />;
}
