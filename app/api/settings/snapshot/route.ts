import { settingsRoute } from '@/lib/services/http';
import { snapshotUploadQuery, snapshotUploadView } from '@/lib/api/snapshots';
import { closeSnapshot, requireUploadsOn, uploadSnapshot } from '@/lib/services/entry/snapshots/upload';

export const PUT = settingsRoute(
  {
    act: 'snapshotOpen',
    worksOnStandby: true,
    requires: requireUploadsOn,
    query: snapshotUploadQuery,
    reply: snapshotUploadView,
  },
  ({ query, request }) => uploadSnapshot(query, request),
);

export const DELETE = settingsRoute(
  { act: 'snapshotClose', worksOnStandby: true, reply: snapshotUploadView },
  closeSnapshot,
);
