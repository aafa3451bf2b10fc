import 'server-only';
import type { Member } from '@/lib/base/connection-string';
import { memberUrlOf } from '@/lib/config/member-url';
import { localize } from '@/lib/i18n/localize';
import { unprovenMonitor } from '@/lib/services/core/probes/sources/admin-server';
import { srvrReader } from '@/lib/services/core/probes/sources/ask-srvr';
import { EndpointProof, type Rejection } from '@/lib/services/core/probes/sources/endpoint-proof';
import { unprovenMetrics } from '@/lib/services/core/probes/sources/prometheus';
import type { Outcome, TestContext } from './session-test';

/** The connection test's look at the HTTP endpoints, which replace the words that a member refuses. */

export type WordOutcomes = readonly [mntr: Outcome, conf: Outcome];

async function stateOf(
  { cluster, dialer }: TestContext,
  member: Member,
  endpoint: 'adminServer' | 'metricsProvider',
): Promise<'own' | Rejection> {
  const url = memberUrlOf(cluster[endpoint], cluster.members, member);
  if (url === null) return 'silent';
  const read = async () => ({
    result: await (endpoint === 'adminServer'
      ? unprovenMonitor({ member, dialer, adminServer: url })
      : unprovenMetrics(url, dialer)),
  });
  const askSrvr = srvrReader(member, dialer);
  const reply = await new EndpointProof().read({ url, read, askSrvr }, await askSrvr());
  return typeof reply === 'string' ? reply : 'own';
}

/** Returns the outcomes of `mntr` and `conf`, without the warnings that the member's endpoints make untrue. */
export async function withEndpoints(
  context: TestContext,
  member: Member,
  words: WordOutcomes,
): Promise<WordOutcomes> {
  const [mntr, conf] = words;
  if (mntr.status !== 'warning' && conf.status !== 'warning') return words;
  const admin = await stateOf(context, member, 'adminServer');
  if (admin === 'own') {
    const replaced = (outcome: Outcome, word: string): Outcome =>
      outcome.status === 'warning'
        ? { status: 'ok', message: localize('connectionTest.endpoint.adminServer', { word }) }
        : outcome;
    return [replaced(mntr, 'mntr'), replaced(conf, 'conf')];
  }
  if (mntr.status !== 'warning') return words;
  if ((await stateOf(context, member, 'metricsProvider')) === 'own')
    return [{ status: 'ok', message: localize('connectionTest.endpoint.prometheus') }, conf];
  if (admin !== 'foreign') return words;
  return [{ ...mntr, message: localize('connectionTest.endpoint.foreign') }, conf];
}
