'use client';

import { Since, Unknown } from '@/components/ui/values';
import type { MemberView } from '@/lib/api/overview';

/** Shows the uptime that the member reports. `since` is not used, because it resets when the console restarts. */
export function Uptime({ member: { probedAt, uptimeMs } }: { readonly member: MemberView }) {
  return uptimeMs === null ? <Unknown /> : <Since at={probedAt - uptimeMs} units={1} />;
}
