import { clusterRoute } from '@/lib/services/http';
import { noteInput, noteReply } from '@/lib/api/timeline';
import { addNote } from '@/lib/services/health/timeline/notes';

export const POST = clusterRoute(
  { permission: 'edit', where: 'everywhere', act: 'arrange', body: noteInput, reply: noteReply },
  (cluster, { body }) => addNote(cluster, body),
);
