import { clusterGet, clusterRoute } from '@/lib/services/http';
import { addProtobufFiles, protobufResponse, removeProtobufFile, setProtobufPath } from '@/lib/api/protobuf';
import { currentActor } from '@/lib/services/core/access/actor';
import { addFiles, protobufOf, removeFile, setPath } from '@/lib/services/tree/protobuf/schemas';

export const GET = clusterGet(
  { permission: 'read', where: 'somewhere', reply: protobufResponse },
  (cluster) => protobufOf(cluster),
);

export const POST = clusterRoute(
  {
    permission: 'edit',
    where: 'everywhere',
    act: 'arrange',
    body: addProtobufFiles,
    reply: protobufResponse,
  },
  (cluster, { body }) => {
    const { name, address } = currentActor();
    return addFiles(cluster, body, name ?? address);
  },
);

export const PUT = clusterRoute(
  {
    permission: 'edit',
    where: ({ body }) => ({ below: [body.path] }),
    act: 'arrange',
    body: setProtobufPath,
    reply: protobufResponse,
  },
  (cluster, { body }) => setPath(cluster, body),
);

export const DELETE = clusterRoute(
  {
    permission: 'edit',
    where: 'everywhere',
    act: 'arrange',
    query: removeProtobufFile,
    reply: protobufResponse,
  },
  (cluster, { query }) => removeFile(cluster, query.name),
);
