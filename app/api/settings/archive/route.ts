import { settingsRoute } from '@/lib/services/http';
import { archiveStatus } from '@/lib/api/archive';
import { archiver } from '@/lib/services/bulk/archive/archiver';

export const GET = settingsRoute({ reply: archiveStatus }, () => archiver().status());

export const POST = settingsRoute({ act: 'archiveSave', reply: archiveStatus }, () => {
  archiver().request();
  return archiver().status();
});
