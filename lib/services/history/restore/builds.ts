import 'server-only';
import { rmSync } from 'node:fs';
import { open } from 'node:fs/promises';
import path from 'node:path';
import { ApiError } from '@/lib/api/errors';
import type { RecoveryBuild, RecoveryBuildRequest } from '@/lib/api/recovery-builds';
import { minuteMs } from '@/lib/base/duration';
import { clock } from '@/lib/config/clock';
import { consoleHost, onStop } from '@/lib/config/host';
import { hasEnded } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { singleton } from '@/lib/config/singleton';
import type { ArchiveTask } from '@/lib/data/history/archive-messages';
import { marginAt } from '@/lib/data/history/leader-clock';
import { describeSpan, spansWith, type HistorySpan } from '@/lib/data/history/spans';
import { callerKey, callerValidator } from '@/lib/services/core/access/caller';
import { requirePermission } from '@/lib/services/core/access/decide';
import { setAuditPaths } from '@/lib/services/core/audit/context';
import { recordAuditEvent } from '@/lib/services/core/audit/note';
import { downloadOf, isDownloadCheck } from '@/lib/services/core/http/download';
import { recordedHistoryOf, recorderFolder } from '@/lib/services/core/journal/recorded-history';
import { ArchiveBuild } from './archive-build';
import { newestZxidOf, recordedSpans, serverIdsOf } from './span';
import { tryWrite } from '@/lib/store/sqlite/disk-failure';

/** The console's archives of data folders. Only one is built at a time, because each needs a whole tree in memory. */

/** Browsers run the timers of a hidden tab only once a minute. */
const abandonedAfterMs = 3 * minuteMs;
const retainedMax = 3;
const chunkBytes = 1 << 20;

interface Retained {
  readonly build: ArchiveBuild;
  readonly cluster: ClusterSettings;
  readonly caller: string;
  cancelExpiry: () => void;
}

const parentFolder = (): string => path.join(consoleHost().settings.dataDir, 'console', 'recovery-builds');

/** The first call removes the files of a console that crashed. */
export const recoveryBuilds = singleton<Map<string, Retained>>('recoveryBuilds', () => {
  const all = new Map<string, Retained>();
  tryWrite(() => rmSync(parentFolder(), { recursive: true, force: true }));
  onStop('work', async () => {
    recoveryBuilds.drop();
    await Promise.all([...all.values()].map((one) => remove(one, all)));
  });
  return all;
});

function remove({ build, cancelExpiry }: Retained, all = recoveryBuilds()): Promise<void> {
  all.delete(build.id);
  cancelExpiry();
  return build.remove();
}

function renew(retained: Retained): Retained {
  retained.cancelExpiry();
  retained.cancelExpiry = clock.after(abandonedAfterMs, () => remove(retained));
  return retained;
}

/** The route has checked `backups`. The files have every value and password digest, whatever ACLs and masks say. */
function requireWholeTree(cluster: ClusterSettings): void {
  setAuditPaths(['/']);
  requirePermission(cluster, 'reveal', 'everywhere');
  if (cluster.chroot !== '')
    throw new ApiError(
      'OUTSIDE_CHROOT',
      `Data folders have the znodes outside ${cluster.chroot} too. Run zkData recover build on the console's machine.`,
    );
}

function spanAt(
  spans: readonly HistorySpan[],
  point: ArchiveTask['point'],
  { at, near }: RecoveryBuildRequest,
): HistorySpan {
  const all = spansWith(spans, point);
  // A change's time may be a few milliseconds outside its span.
  const distance = ({ bases, end }: HistorySpan): number =>
    Math.max(bases[0]!.atMs - near!, near! - end.atMs, 0);
  const nearest = Math.min(...spans.map(distance));
  const found = near === undefined ? all : all.filter((span) => distance(span) === nearest);
  const asked = typeof at === 'string' ? at : new Date(at).toISOString();
  if (found.slice(0, -1).some(({ ending }) => ending !== 'gap'))
    throw new ApiError(
      'BAD_REQUEST',
      `Several histories have ${asked}: ${found.map(describeSpan).join(', and ')}. Name a time in one of them as "near".`,
    );
  if (found.length > 0) return found.at(-1)!;
  const known =
    spans.length === 0 ? 'It has no snapshot.' : `It has ${spans.map(describeSpan).join(', and ')}.`;
  const oldest = spans[0]?.bases[0]!.atMs ?? null;
  throw new ApiError('MOMENT_UNKNOWN', `The recorder cannot restore ${asked}. ${known}`, { oldest });
}

function makeRoom(): void {
  const all = [...recoveryBuilds().values()];
  if (all.some(({ build }) => build.isRunning))
    throw new ApiError(
      'TOO_MANY',
      'The console is building other data folders, and builds one set at a time.',
    );
  for (const oldest of all.slice(0, Math.max(all.length + 1 - retainedMax, 0)))
    remove(oldest).catch((error: unknown) =>
      consoleHost().log.error(
        { event: 'buildNotRemoved', err: error },
        'old data folders could not be removed',
      ),
    );
}

export function startBuild(cluster: ClusterSettings, request: RecoveryBuildRequest): RecoveryBuild {
  requireWholeTree(cluster);
  const { at } = request;
  const point = typeof at === 'string' ? { zxid: BigInt(at) } : { timeMs: at };
  const spans = recordedSpans(cluster);
  const span = spanAt(spans, point, request);
  const ids = request.ids ?? serverIdsOf(cluster);
  if (ids === null)
    throw new ApiError('BAD_REQUEST', `The server ids of ${cluster.id} are not known. List them in "ids".`);
  makeRoom();
  const tree = path.join(recorderFolder(cluster), 'tree');
  const task = { tree, span, point, ids, newestZxid: newestZxidOf(cluster, spans), nowMs: clock.now() };
  const build = new ArchiveBuild(parentFolder(), cluster.id, task, {
    ids,
    startedAt: clock.now(),
    laterSpans: spans.length - 1 - spans.indexOf(span),
    clockMarginMs:
      typeof at === 'string' ? 0 : marginAt(recordedHistoryOf(cluster).recorder.periods('clock'), at),
  });
  recoveryBuilds().set(build.id, renew({ build, cluster, caller: callerKey(), cancelExpiry: () => {} }));
  const details = { point: typeof at === 'string' ? at : new Date(at).toISOString() };
  recordAuditEvent({ act: 'recoveryBuild', result: 'started', cluster: cluster.id, paths: ['/'], details });
  return build.view();
}

function find(cluster: ClusterSettings, id: string): Retained {
  requireWholeTree(cluster);
  const found = recoveryBuilds().get(id);
  if (found?.cluster.id === cluster.id && !hasEnded(found.cluster) && found.caller === callerKey())
    return renew(found);
  throw new ApiError('UNKNOWN_JOB', 'These data folders are no longer kept. Build them again.', { id });
}

export const buildView = (cluster: ClusterSettings, id: string): RecoveryBuild =>
  find(cluster, id).build.view();

export async function removeBuild(cluster: ClusterSettings, id: string): Promise<RecoveryBuild> {
  const found = find(cluster, id);
  await remove(found);
  return found.build.view();
}

export async function downloadBuild(
  cluster: ClusterSettings,
  id: string,
  request: Request,
): Promise<Response> {
  const { build } = find(cluster, id);
  const { file, state } = build.view();
  if (file === null) throw new ApiError('BAD_REQUEST', `The archive is not ready. Its state is "${state}".`);
  // HEAD reveals nothing, so the audit log must not list it.
  if (isDownloadCheck(request) || request.method === 'HEAD') return new Response(null, { status: 204 });
  const handle = await open(build.file);
  try {
    recordAuditEvent({ act: 'reveal', cluster: cluster.id, paths: ['/'] });
  } catch (error) {
    await handle.close();
    throw error;
  }
  const mayRead = callerValidator(request);
  const response = downloadOf(
    async (emit) => {
      for await (const chunk of handle.createReadStream({ highWaterMark: chunkBytes })) {
        if (!mayRead()) throw new Error('The login has expired, or its permissions have changed.');
        await emit(chunk as Buffer);
      }
    },
    { name: file.name, type: 'application/zip' },
  );
  response.headers.set('content-length', String(file.bytes));
  return response;
}
