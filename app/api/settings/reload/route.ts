import { settingsRoute } from '@/lib/services/http';
import { configurationStatus } from '@/lib/api/configuration';
import { reloader } from '@/lib/config/reloader';
import { recordAuditEvent } from '@/lib/services/core/audit/note';

export const GET = settingsRoute({ reply: configurationStatus }, () => reloader().status);

export const POST = settingsRoute(
  { act: 'reload', worksOnStandby: true, reply: configurationStatus },
  async () => {
    const status = await reloader().reload();
    if (status.invalid !== null) recordAuditEvent({ act: 'reload', result: 'failed' });
    return status;
  },
);
