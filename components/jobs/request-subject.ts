import { jobKindTable, type JobKind } from '@/lib/api/job-kinds';
import type { JobRequest, JobRequestOf } from '@/lib/api/jobs';
import type { JobSubject } from './job-subject';

/** What the dialog shows of a request before its plan arrives. */

interface RequestPaths<Request> {
  readonly titlePaths: (request: Request) => readonly string[];
}

/** A kind whose functions do not fit its request fails to compile here. */
const requestPaths: { readonly [Kind in JobKind]: RequestPaths<JobRequestOf<Kind>> } = jobKindTable;

const requestPathsOf = <Kind extends JobKind>(kind: Kind): RequestPaths<JobRequestOf<Kind>> =>
  requestPaths[kind];

/** Returns the fields by which `purposeOf` distinguishes a restore from an import or an undo. */
function originOf(request: JobRequest, backupAt?: number): Pick<JobSubject, 'restoredTo' | 'undoes'> {
  if (request.kind === 'import') return { restoredTo: backupAt };
  if (request.kind !== 'undoChanges') return {};
  const { session, client, zxid, from, to, kinds } = request;
  const isPointInTime = from !== undefined && (to ?? session ?? client ?? zxid ?? kinds) === undefined;
  return isPointInTime ? { restoredTo: from } : { undoes: { session, client, zxid, from, to, kinds } };
}

/** Returns undefined for the undo of a job, whose path only the server knows. */
export function subjectOfRequest(
  request: JobRequest,
  cluster: string,
  backupAt?: number,
): JobSubject | undefined {
  const { kind } = request;
  const paths = requestPathsOf(kind).titlePaths(request);
  const [path] = paths;
  return path === undefined
    ? undefined
    : { cluster, kind, path, roots: paths.length, ...originOf(request, backupAt) };
}
