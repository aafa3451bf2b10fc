import 'server-only';
import { ApiError } from '@/lib/api/errors';
import type { GuideResponse, SceneRun } from '@/lib/api/guide';
import { sceneIds, sceneOf, type SceneId } from '@/lib/api/scenes';
import { bundledControl, type BundledControl } from '@/lib/config/bundled-control';
import { clock } from '@/lib/config/clock';
import { consoleHost, onStop } from '@/lib/config/host';
import type { ClusterSettings } from '@/lib/config/settings';
import { singleton } from '@/lib/config/singleton';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { asPurpose } from '@/lib/services/core/meter/meter';
import { sampleClientsStatus } from '../sample/sample-clients';
import { clusterProber } from '@/lib/services/core/probes/prober';
import { scripts } from './scripts';
import { isEnsembleServing, SceneError, Stage } from './stage';

/**
 * Plays guided scenes on the members that `npm start` launched, one at a time for all users. A scene continues after
 * its browser is closed. Injected failures end by themselves, even if this process is killed.
 */

interface Playing {
  run: SceneRun;
  readonly end: AbortController;
  readonly cue: () => void;
  readonly cued: Promise<void>;
  finished: Promise<void>;
}

interface GuideState {
  playing: Playing | null;
}

const guideState = singleton<GuideState>('guide', () => {
  const state: GuideState = { playing: null };
  onStop('work', () => state.playing?.end.abort());
  return state;
});

/** Only the bundled ensemble has scenes. */
function requireControl(cluster: ClusterSettings): BundledControl {
  const control = cluster.bundled ? bundledControl() : null;
  if (control !== null) return control;
  throw new ApiError(
    'UNSUPPORTED',
    `Guided scenes work only on the ensemble that Zoodeck starts itself, not on ${cluster.id}.`,
  );
}

/** Some scenes need several members, and some need the sample clients. */
function playable(cluster: ClusterSettings): SceneId[] {
  const { running } = sampleClientsStatus(cluster);
  return sceneIds.filter((id) => {
    const { standalone, sample } = sceneOf(id);
    return (standalone || cluster.members.length > 1) && (running || sample !== true);
  });
}

export function guide(cluster: ClusterSettings): GuideResponse {
  requireControl(cluster);
  return { scenes: playable(cluster), run: guideState().playing?.run ?? null };
}

export async function play(cluster: ClusterSettings, scene: SceneId): Promise<GuideResponse> {
  const control = requireControl(cluster);
  if (!playable(cluster).includes(scene)) {
    const needs = sceneOf(scene).sample === true ? 'the sample clients' : 'an ensemble of several members';
    throw new ApiError('UNSUPPORTED', `This scene needs ${needs}.`);
  }
  const before = guideState().playing;
  if (before?.run.state === 'running') throw new ApiError('TOO_MANY', 'Another scene is already playing.');
  const playing = begin(scene);
  guideState().playing = playing;
  playing.finished = asPurpose(cluster.id, 'probe', () => perform(cluster, control, playing));
  return guide(cluster);
}

function begin(scene: SceneId): Playing {
  const run: SceneRun = { scene, startedAt: clock.now(), state: 'running', moments: [], fault: null };
  const { promise: cued, resolve: cue } = Promise.withResolvers<void>();
  return { run, cue, cued, end: new AbortController(), finished: Promise.resolve() };
}

async function perform(cluster: ClusterSettings, control: BundledControl, playing: Playing): Promise<void> {
  const { signal } = playing.end;
  const report: ConstructorParameters<typeof Stage>[0]['report'] = (moment) => {
    playing.run = { ...playing.run, moments: [...playing.run.moments, moment] };
  };
  let state: SceneRun['state'] = 'done';
  let fault: string | null = null;
  try {
    if (!isEnsembleServing(await clusterProber(cluster).refresh(0))) {
      throw new SceneError('A scene begins only when all members serve.');
    }
    const stage = new Stage({ cluster, control, signal, report, cued: playing.cued });
    // The previous scene may have broken the console's connection.
    const isConnected = () => (clusterSession(cluster).use().status.state === 'connected' ? true : null);
    await stage.waitFor(isConnected, 'its own session is connected');
    const script: (stage: Stage) => Promise<void> = scripts[playing.run.scene];
    await script(stage);
  } catch (error) {
    state = signal.aborted ? 'ended' : 'failed';
    if (!signal.aborted) fault = errorMessageOf(error);
  } finally {
    control.restore();
  }
  playing.run = { ...playing.run, state, fault };
}

function errorMessageOf(error: unknown): string {
  if (error instanceof SceneError) return error.message;
  consoleHost().log.error({ event: 'sceneFailed', err: error }, 'a guided scene failed');
  return (error as Error).message;
}

export function cueScene(cluster: ClusterSettings): GuideResponse {
  requireControl(cluster);
  guideState().playing?.cue();
  return guide(cluster);
}

/** Ends the scene and undoes what it did. */
export async function endScene(cluster: ClusterSettings): Promise<GuideResponse> {
  requireControl(cluster);
  const { playing } = guideState();
  playing?.end.abort();
  await playing?.finished;
  return guide(cluster);
}
