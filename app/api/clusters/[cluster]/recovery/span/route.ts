import { clusterGet } from '@/lib/services/http';
import { recoverySpan } from '@/lib/api/recovery-span';
import { recoverySpanOf } from '@/lib/services/history/restore/span';

export const GET = clusterGet(
  { permission: 'read', where: 'everywhere', reply: recoverySpan },
  recoverySpanOf,
);
