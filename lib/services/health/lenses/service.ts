import 'server-only';
import { visibilityOf } from '@/lib/access/visibility';
import type { ServiceQuery, ServiceResponse } from '@/lib/api/dubbo-service';
import { ApiError } from '@/lib/api/errors';
import { requestOfKey, serviceOfProviders } from '@/lib/api/applications/dubbo-keys';
import type { ClusterSettings } from '@/lib/config/settings';
import type { Reference } from '@/lib/lenses/dubbo/matching';
import { readService } from '@/lib/lenses/dubbo/service';
import { UnreadError } from '@/lib/lenses/unread';
import { nodeName, parentPath } from '@/lib/protocol/path';
import { currentPermissions, requirePermission } from '@/lib/services/core/access/decide';
import { withApiErrors } from '@/lib/services/core/clusters/failures';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { requirePath } from '@/lib/services/core/clusters/views';
import { serviceReads } from './service-reads';
import { serviceView } from './service-view';
import { reachableRoots } from './visible-roots';

/** Answers for one Dubbo interface, as far as the caller may read. */

function askedIn({ key, protocol, release, providedBy }: ServiceQuery, name: string): Reference | null {
  if (key === undefined) return null;
  const request = requestOfKey(key);
  if (request?.name !== name)
    throw new ApiError('BAD_REQUEST', `The key must be [group/]${name}[:version], but it is ${key}.`, {
      key,
    });
  const { version, group } = request;
  return { version, group, classifier: '', protocol: protocol || request.protocol, release, providedBy };
}

export async function dubboServiceOf(
  cluster: ClusterSettings,
  query: ServiceQuery,
): Promise<ServiceResponse> {
  const { path, application, host } = query;
  requirePath(path);
  requirePermission(cluster, 'read', { below: [path] });
  const place = serviceOfProviders(path);
  if (place === null) return { service: null };
  const access = currentPermissions(cluster.id);
  const question = {
    root: place.root,
    encoded: nodeName(parentPath(path)),
    asked: askedIn(query, place.name),
    application,
    host,
    registries: reachableRoots(cluster).flatMap((root) =>
      root.report?.directory === undefined ? [] : root.path,
    ),
  };
  const session = clusterSession(cluster);
  return withApiErrors(session, path, () => {
    // Fails at once without a connection, instead of waiting in line.
    session.use();
    return serviceReads(cluster).read(path, async (reading) => {
      try {
        const found = await readService(
          reading.reader(access.hasAll('read') ? null : visibilityOf(access)),
          question,
        );
        const unread = [...reading.unread.values()];
        return { service: found && serviceView(found, question, unread, (at) => access.at('read', at)) };
      } catch (error) {
        if (!(error instanceof UnreadError)) throw error;
        throw new ApiError('NO_AUTH', `READ is missing on ${parentPath(path)}.`, { path: parentPath(path) });
      }
    });
  });
}
