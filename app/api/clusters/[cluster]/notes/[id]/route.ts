import { clusterRoute } from '@/lib/services/http';
import { noteInput, noteReply } from '@/lib/api/timeline';
import { changeNote, removeNote, restoreNote } from '@/lib/services/health/timeline/notes';

export const PUT = clusterRoute(
  {
    params: ['id'],
    permission: 'edit',
    where: 'everywhere',
    act: 'arrange',
    body: noteInput,
    reply: noteReply,
  },
  (cluster, { body, params }) => changeNote(cluster, params.id, body),
);
export const DELETE = clusterRoute(
  { params: ['id'], permission: 'edit', where: 'everywhere', act: 'arrange', reply: noteReply },
  (cluster, { params }) => removeNote(cluster, params.id),
);
/** Restores a deleted note. */
export const POST = clusterRoute(
  { params: ['id'], permission: 'edit', where: 'everywhere', act: 'arrange', reply: noteReply },
  (cluster, { params }) => restoreNote(cluster, params.id),
);
