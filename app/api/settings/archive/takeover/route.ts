import { settingsRoute } from '@/lib/services/http';
import { archiveStatus } from '@/lib/api/archive';
import { archiver } from '@/lib/services/bulk/archive/archiver';
import { succession } from '@/lib/services/bulk/archive/succession';

export const POST = settingsRoute(
  { act: 'consoleTakeover', worksOnStandby: true, reply: archiveStatus },
  async () => {
    await succession().takeOver();
    return archiver().status();
  },
);
