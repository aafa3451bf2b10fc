import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { consoleResponse } from '@/lib/api/console';
import { apiUrl } from '@/lib/queries/api';
import { startConsole, type RunningConsole } from '../support/console';
import { startChild } from '../support/child';
import { startFakeMember } from '../support/fake-member';
import { root } from '../support/member';
import type { Line } from './console-line';
import { cpuMs } from './proc';

/**
 * Measures the cost of an idle console that samples and checks many clusters, with alerts on. A second program only
 * sends the same requests; its CPU usage is the baseline for the machine's speed.
 */

const clusters = 30;
const membersEach = 3;
const settleMs = 60_000;
const measuredMs = 120_000;
const overAskingMax = 5;

const answers = new URL('../lib/services/core/command-output/apache-3.8.0/', import.meta.url);
const recorded = (name: string) => readFileSync(new URL(`${name}.txt`, answers));
const texts = new Map([
  ['mntr', recorded('follower-mntr')],
  ['srvr', recorded('leader-srvr')],
]);
const refusal = (word: string) =>
  Buffer.from(`${word} is not executed because it is not in the whitelist.\n`);

async function processOf(console: RunningConsole) {
  const reply = await fetch(`${console.url}${apiUrl('GET console')}`);
  return consoleResponse.parse(await reply.json()).process;
}

/** Fake members replay recorded Apache responses, so that their own work does not count. */
async function startMembers(onAnswer: (text: Buffer) => void = () => undefined) {
  const answer = (word: string) => {
    const text = texts.get(word) ?? refusal(word);
    onAnswer(text);
    return text;
  };
  const members = await Promise.all(
    Array.from({ length: clusters * membersEach }, () => startFakeMember(answer)),
  );
  const ports = members.map(({ member }) => member.port);
  return { ports, stop: () => Promise.all(members.map((member) => member.stop())) };
}

async function startOnlyAsking() {
  const members = await startMembers();
  const script = path.join(root, 'tests/bench/only-asks.mjs');
  const child = startChild(process.execPath, [script, ...members.ports.map(String)]);
  const stop = async () => {
    await child.stop();
    await members.stop();
  };
  return { pid: child.pid, stop };
}

function configOf(ports: readonly number[], alertsTo: string): string {
  const lines = Array.from({ length: clusters }, (_, index) => {
    const own = ports.slice(index * membersEach, (index + 1) * membersEach);
    return `  - id: c${index}\n    connect: ${own.map((port) => `127.0.0.1:${port}`).join(',')}`;
  });
  return `alerts:\n  - type: webhook\n    url: ${alertsTo}\nclusters:\n${lines.join('\n')}\n`;
}

export async function benchRest(): Promise<Line[]> {
  let requests = 0;
  let bytes = 0;
  const members = await startMembers((text) => {
    requests += 1;
    bytes += text.length;
  });
  const sink = createServer((request, response) => request.resume().on('end', () => response.end()));
  await new Promise<void>((resolve) => sink.listen(0, '127.0.0.1', resolve));
  const url = `http://127.0.0.1:${(sink.address() as AddressInfo).port}/`;
  const running = await startConsole({ config: configOf(members.ports, url) });
  const peer = await startOnlyAsking();
  try {
    await sleep(settleMs);
    await processOf(running);
    const peerBefore = cpuMs(peer.pid);
    requests = bytes = 0;
    await sleep(measuredMs);
    const asking = (cpuMs(peer.pid) - peerBefore) / measuredMs;
    const { cpu, residentBytes } = await processOf(running);
    const perMinute = 60_000 / measuredMs / members.ports.length;
    const mib = residentBytes / 2 ** 20;
    const label = `${clusters} clusters of ${membersEach} members at rest`;
    return [
      {
        what: `${label}: requests and bytes a member and minute`,
        value: `${(requests * perMinute).toFixed(0)}, ${((bytes * perMinute) / 1_000).toFixed(0)} kB`,
        limit: '14',
        good: requests * perMinute <= 14,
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
    sink.close();
    await members.stop();
  }
}
