import 'server-only';
import { type Member, memberName } from '@/lib/base/connection-string';
import { shellLine } from '@/lib/base/shell-line';
import type { LocalizedText } from '@/lib/base/localized-text';
import { bundledControl } from '@/lib/config/bundled-control';
import type { ClusterSettings } from '@/lib/config/settings';
import { isHopError } from '@/lib/connect/tunnel/hop-error';
import { localize } from '@/lib/i18n/localize';
import { fetchOutbound } from '@/lib/services/core/http/outbound';
import { possibleProxyRefusal } from '@/lib/connect/http/outbound-client';
import { proxyErrorIn } from '@/lib/connect/http/proxy-error';
import { fillPlaceholders, type Placeholders } from './command';
import { reason } from './reasons';
import type { RestartOutcome } from './rolling';
import { type Exit, runLocally, runOnMember, type CommandControl } from './run-command';

const outputMax = 4_000;
const lastLineMax = 200;

export interface Target {
  readonly member: Member;
  readonly values: Placeholders;
}

/** Returns why it failed, or null. */
async function attempt(
  cluster: ClusterSettings,
  { member, values }: Target,
  running: CommandControl,
): Promise<LocalizedText | null> {
  const { restart } = cluster;
  switch (restart.way) {
    case 'person':
      return null;
    case 'bundled':
      if (bundledControl()?.stop(memberName(member), 0) === true) return null;
      return localize('restarts.failures.notOwnProcess');
    case 'console':
      return exitFailure(
        await runLocally(fillPlaceholders(restart.run, values).words, restart.folder, running),
      );
    case 'ssh': {
      const target = { host: member.host, user: restart.user, port: restart.port };
      const line = shellLine(fillPlaceholders(restart.run, values).words);
      return exitFailure(await runOnMember(cluster, target, line, running));
    }
    case 'webhook': {
      const url = fillPlaceholders([restart.url.reveal()], values).words[0]!;
      const { ok, status, body } = await fetchOutbound(url, {
        method: 'POST',
        headers: { 'content-type': 'application/json' },
        body: JSON.stringify({
          cluster: cluster.id,
          member: memberName(member),
          ...values,
          port: member.port,
        }),
        signal: running.signal,
      });
      await body?.cancel();
      const refusal = possibleProxyRefusal(url, status);
      if (refusal !== null) throw refusal;
      return ok ? null : localize('restarts.failures.webhook', { status });
    }
  }
}

function exitFailure(exit: Exit): LocalizedText | null {
  if (exit === 0) return null;
  return localize(`restarts.failures.${typeof exit === 'string' ? 'signal' : 'exitCode'}`, { exit });
}

/** These error codes prove that the restart was not started. */
const notStarted = ['ENOENT', 'EACCES', 'ECONNREFUSED', 'ENOTFOUND'];

export async function restartMember(
  cluster: ClusterSettings,
  target: Target,
  seconds: number,
): Promise<RestartOutcome> {
  const member = memberName(target.member);
  const signal = AbortSignal.timeout(seconds * 1000);
  let output = '';
  const print = (text: string): void => void (output = (output + text).slice(-outputMax));
  try {
    const failure = await attempt(cluster, target, { signal, print });
    if (failure === null) return { output, fault: null };
    const line = output.trim().split('\n').at(-1)!.slice(0, lastLineMax);
    const why = line === '' ? failure : localize('restarts.failures.withOutput', { why: failure, line });
    return { output, fault: reason('commandFailed', { member, why }) };
  } catch (error) {
    if (isHopError(error)) {
      const { is: why, next } = error.explained;
      return { output, fault: { ...reason('commandFailed', { member, why }), next } };
    }
    if (signal.aborted) {
      const { is: why, next: advice } = reason('commandRuns', { member });
      return { output, fault: reason('notBack', { member, seconds, why, advice }), mayAct: true };
    }
    const ofProxy = proxyErrorIn(error);
    if (ofProxy !== undefined) {
      // A proxy also responds with these if it loses the connection after it has passed the request on.
      const mayAct = ofProxy.why === 'proxyOrTarget' && ['502', '504'].includes(ofProxy.detail);
      return { output, fault: reason('commandFailed', { member, why: ofProxy.message }), mayAct };
    }
    const { code = '', message } = ((error as Error).cause ?? error) as NodeJS.ErrnoException;
    const fault = reason('commandFailed', { member, why: message || code });
    return { output, fault, mayAct: !notStarted.includes(code) };
  }
}
