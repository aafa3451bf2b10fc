import 'server-only';
import type { HeartbeatView } from '@/lib/api/alerts';
import type { ProblemOf } from '@/lib/api/problems';
import { minuteMs } from '@/lib/base/duration';
import { clock } from '@/lib/config/clock';
import type { HeartbeatSettings } from '@/lib/config/alert-targets';
import { consoleHost, onStop } from '@/lib/config/host';
import { onSettingsChange } from '@/lib/config/live-settings';
import { isSameSetting } from '@/lib/config/same-setting';
import { singleton } from '@/lib/config/singleton';
import { isActive } from '@/lib/config/standby';
import { every } from '@/lib/services/core/periodic/every';
import { taskStates } from '@/lib/services/core/periodic/tasks';
import { sampledAt } from '@/lib/services/ensemble/metrics/sampler';
import { requestTarget } from './request';
import { failureOf } from './results';

/** Requests the heartbeat URL while the console does its work, so that another system notices when it no longer does. */

/** The pause after the first failure, and while the console does not work. */
const retryMs = 10_000;
/** A single lost request is no problem. */
const failuresMin = 2;
const roundsMissedMax = 3;

/** An unreachable cluster does not stop the heartbeat, and neither does one stuck cluster: the console reports both itself. */
function isWorking(): boolean {
  const { clusters, sampleEveryMs } = consoleHost().settings;
  const now = clock.now();
  const isWithin = (at: number | null, ms: number): boolean => at !== null && Math.abs(now - at) <= ms;
  const alertedAt = taskStates().find(({ name }) => name === 'alerts')?.lastSuccessAt ?? null;
  const probedWithinMs = Math.max(minuteMs, roundsMissedMax * sampleEveryMs);
  const probes = clusters.length === 0 || clusters.some(({ id }) => isWithin(sampledAt(id), probedWithinMs));
  return probes && isWithin(alertedAt, minuteMs);
}

interface State extends Pick<HeartbeatView, 'sentAt' | 'failing'> {
  readonly settings: HeartbeatSettings | undefined;
  failures: number;
  isPaused: boolean;
}

const newState = (): State => ({
  settings: consoleHost().settings.heartbeat,
  sentAt: null,
  failing: null,
  failures: 0,
  isPaused: false,
});

const current = singleton('heartbeatState', () => ({ state: newState() }));

async function beat(state: State): Promise<void> {
  const { settings } = state;
  // A replaced console's heartbeat would hide the failure of its successor.
  state.isPaused = !isActive() || !isWorking();
  if (settings === undefined || state.isPaused) return;
  const { url, method } = settings;
  const failure = await requestTarget(url.reveal(), { method, readsReply: false }).then(
    () => null,
    failureOf,
  );
  const now = clock.now();
  state.failures = failure === null ? 0 : state.failures + 1;
  state.failing = failure && { since: Math.min(state.failing?.since ?? now, now), failure };
  if (failure === null) state.sentAt = now;
  // The original error may quote the URL.
  else throw new Error(`the heartbeat was not accepted (${Object.values(failure).join(', ')})`);
}

function pauseMs({ settings, isPaused, failures }: State): number | null {
  if (settings === undefined) return null;
  if (isPaused || failures === 1) return retryMs;
  return failures === 0 ? settings.everyMs : Math.min(settings.everyMs, minuteMs);
}

const heartbeatLoop = singleton('heartbeatLoop', () => {
  const own = current();
  const loop = every(
    'heartbeat',
    () => pauseMs(own.state),
    () => beat(own.state),
    { hasOwnProblem: true },
  );
  if (!loop.isIdle) loop.runIn(0);
  onSettingsChange(() => {
    if (isSameSetting(own.state.settings, consoleHost().settings.heartbeat)) return;
    own.state = newState();
    loop.runIn(0);
  });
  onStop('work', () => {
    loop.stop();
    heartbeatLoop.drop();
  });
  onStop('caches', current.drop);
  return loop;
});

export function startHeartbeat(): void {
  heartbeatLoop();
}

/** The path and the query of the URL are never shown, because they are its secret. */
export function heartbeatView(showsHost: boolean): HeartbeatView | null {
  const { settings, sentAt, failing, isPaused } = current().state;
  if (settings === undefined) return null;
  const host = showsHost && !settings.hasSecretUrl ? new URL(settings.url.reveal()).host : null;
  return { host, everySeconds: settings.everyMs / 1_000, isPaused, sentAt, failing };
}

/** Whether the last request succeeded, or none is needed. */
export function isHeartbeatAccepted(): boolean {
  const { settings, sentAt, failing } = current().state;
  return settings === undefined || (sentAt !== null && failing === null);
}

export function heartbeatProblems(): ProblemOf<'heartbeatFailing'>[] {
  const { failing, failures } = current().state;
  if (failing === null || failures < failuresMin) return [];
  const common = { tone: 'warn', member: null, against: null, isCertain: true } as const;
  return [
    { ...common, kind: 'heartbeatFailing', since: failing.since, value: failures, words: failing.failure },
  ];
}
