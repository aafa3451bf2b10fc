import 'server-only';
import { ApiError } from '@/lib/api/errors';
import type { CreateNodeRequest, CreateNodeResponse } from '@/lib/api/znodes';
import type { ClusterSettings } from '@/lib/config/settings';
import { isKeeperError } from '@/lib/protocol/errors';
import { ops } from '@/lib/protocol/ops';
import { parentPath, pathError } from '@/lib/protocol/path';
import { aclOf } from '@/lib/protocol/acl';
import { requirePermission } from '@/lib/services/core/access/decide';
import { provenanceOf } from '@/lib/services/core/clusters/views';
import { imageOf, intendedOf } from '@/lib/services/core/journal/image';
import { withJournalEntry } from '@/lib/services/core/journal/journal';
import { withApiErrors } from '@/lib/services/core/clusters/failures';
import { visibleStat } from '../browse/visible-children';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { enableTtl, someMemberLacks } from './create-modes';
import { createNodeWithParents } from './create-parents';
import { defaultAclAt } from './parent-acl';
import { refuseHiddenDigests } from '@/lib/services/core/acls/hidden-digests';
import { readCreateContext } from '@/lib/services/core/journal/observe';
import { withOutcome } from '@/lib/services/core/journal/outcome';

const sequential: readonly string[] = [
  'persistentSequential',
  'ephemeralSequential',
  'persistentSequentialWithTtl',
];
const withTtl: readonly string[] = ['persistentWithTtl', 'persistentSequentialWithTtl'];
/** A sequential znode's path is only a prefix, so validate it with a suffix. */
function checkPath(path: string, isSequential: boolean): void {
  const fault = pathError(isSequential ? `${path}0000000000` : path);
  if (fault !== null) throw new ApiError('BAD_PATH', `Not a path: ${fault}.`, { path });
}

/** Creates one znode. `undoes` is the id of the journal entry being undone. */
export function createNode(
  cluster: ClusterSettings,
  request: CreateNodeRequest,
  undoes?: number,
): Promise<CreateNodeResponse> {
  const { path, mode } = request;
  const isSequential = sequential.includes(mode);
  checkPath(path, isSequential);
  // A role may cover the prefix but not the final name.
  if (isSequential) requirePermission(cluster, 'edit', { at: [`${path}0000000000`] });
  const ttlMs = request.ttlMs ?? null;
  if (withTtl.includes(mode) && ttlMs === null) {
    throw new ApiError(
      'BAD_REQUEST',
      `A node of mode ${mode} needs ttlMs, its time to live in milliseconds.`,
    );
  }
  const data = request.data === null ? null : Buffer.from(request.data, 'base64');
  if (request.acl !== null) refuseHiddenDigests(path, request.acl);
  const session = clusterSession(cluster);
  return withApiErrors(session, path, async () => {
    const acl = aclOf(request.acl ?? (await defaultAclAt(cluster, session.use(), path)));
    const isEphemeral = mode === 'ephemeral' || mode === 'ephemeralSequential';
    const createContext = await readCreateContext(session.use(), path, { isSequential, isEphemeral });
    const intended = intendedOf(data, acl, createContext);
    try {
      const created =
        request.parents === true
          ? await createNodeWithParents(
              cluster,
              { path, mode, data, acl, ttlMs: ttlMs ?? 0, createContext },
              request.parentsBelow,
            )
          : await withJournalEntry(
              cluster,
              { kind: 'create', path, before: null, undoes, intended },
              async (change) => ({
                change,
                ...(await withOutcome(session, { kind: 'create', path, before: null, intended }, (client) =>
                  client.create(path, data, acl, mode, ttlMs ?? 0),
                )),
              }),
              ({ value }) => ({ path: value.path, after: imageOf({ stat: value.stat, data, acl }) }),
            );
      const { path: made, stat } = created.value;
      return {
        path: made,
        stat: stat === null ? null : await visibleStat(session, made, stat),
        change: created.change,
        provenance: provenanceOf(created),
      };
    } catch (error) {
      throw mapError(cluster, error, path, mode);
    }
  });
}

/** Gives two of the member's errors a more specific message. */
function mapError(cluster: ClusterSettings, error: unknown, path: string, mode: string): unknown {
  if (isKeeperError(error, 'NONODE')) {
    const parent = parentPath(path);
    return new ApiError('NO_NODE', `There is no node ${parent} to create ${path} in.`, { path: parent });
  }
  if (isKeeperError(error, 'UNIMPLEMENTED') && withTtl.includes(mode)) {
    const isSwitchedOff = !someMemberLacks(cluster, ops.createTTL);
    return new ApiError(
      'UNSUPPORTED',
      isSwitchedOff
        ? `The member does not create nodes with a time to live; ${enableTtl} in its zoo.cfg allows it.`
        : 'This release of the member has no nodes with a time to live.',
      { mode, ...(isSwitchedOff ? { enableWith: enableTtl } : {}) },
    );
  }
  return error;
}
