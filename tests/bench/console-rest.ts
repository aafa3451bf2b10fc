import { setTimeout as sleep } from 'node:timers/promises';
import { consoleResponse } from '@/lib/api/console';
import { apiUrl } from '@/lib/queries/api';
import { startConsole, type RunningConsole } from '../support/console';
import { startMember } from '../support/member';
import type { Line } from './console-line';
import { configOf, startAlertSink, startOnlyAsking } from './fleet-parts';
import { cpuMs } from './proc';
import { recordReplies, startStandIns } from './stand-ins';

/**
 * Measures the cost of an idle console that samples and checks many clusters, with alerts on. A second program only
 * sends the same four-letter words; its CPU usage is the baseline for the machine's speed.
 */

const clusters = 30;
const membersEach = 3;
const settleMs = 60_000;
const measuredMs = 120_000;
const overAskingMax = 5;

async function processOf(console: RunningConsole) {
  const reply = await fetch(`${console.url}${apiUrl('GET console')}`);
  return consoleResponse.parse(await reply.json()).process;
}

export async function benchRest(): Promise<Line[]> {
  const recording = await recordReplies(membersEach);
  const member = await startMember('zoodeck');
  const options = { recording, clusters, sessionPort: member.port };
  const [own, peers, sink] = await Promise.all([
    startStandIns(options),
    startStandIns(options),
    startAlertSink(),
  ]);
  const running = await startConsole({ config: configOf(own, sink.url) });
  const peer = startOnlyAsking(peers);
  try {
    await sleep(settleMs);
    await processOf(running);
    const peerBefore = cpuMs(peer.pid);
    const before = own.traffic();
    await sleep(measuredMs);
    const asking = (cpuMs(peer.pid) - peerBefore) / measuredMs;
    const { cpu, residentBytes } = await processOf(running);
    const perMinute = 60_000 / measuredMs / (clusters * membersEach);
    const [words = 0, replies = 0, bytes = 0] = (['words', 'replies', 'bytes'] as const).map(
      (name) => (own.traffic()[name] - before[name]) * perMinute,
    );
    const mib = residentBytes / 2 ** 20;
    const label = `${clusters} clusters of ${membersEach} members at rest`;
    return [
      {
        what: `${label}: four-letter words, their replies, and requests of the probe a member and minute`,
        value: `${words.toFixed(0)}, ${(bytes / 1_000).toFixed(0)} kB, ${replies.toFixed(0)}`,
        limit: '14 words, 19 requests',
        good: words <= 14 && replies <= 19,
      },
      {
        what: `${label}: processor time`,
        value: `${(cpu * 100).toFixed(1)} % of a core`,
        limit: `${overAskingMax} times only asking: ${(asking * overAskingMax * 100).toFixed(1)} %`,
        good: cpu <= overAskingMax * asking,
      },
      { what: `${label}: memory`, value: `${mib.toFixed(0)} MiB`, limit: '250 MiB', good: mib <= 250 },
    ];
  } finally {
    await Promise.all([running.stop(), peer.stop()]);
    for (const { stop } of [own, peers, sink]) stop();
    await member.stop();
  }
}
