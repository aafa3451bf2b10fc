import { settingsRoute } from '@/lib/services/http';
import { archiveStatus } from '@/lib/api/archive';
import { archiver } from '@/lib/services/bulk/archive/archiver';

export const POST = settingsRoute(
  { act: 'consoleTakeover', worksOnStandby: true, reply: archiveStatus },
  async () => {
    await archiver().takeOver();
    return archiver().status();
  },
);
