import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { awaitReading } from '../stage/reading';
import { scaleMin } from '../stage/sizes';
import { startProductionStage, type ProductionStage } from '../stage/stage';
import { startStageConsole, type StageConsole } from '../stage/stage-console';
import { startChild } from '../support/child';
import { ConsoleApi } from '../support/console-api';
import { root } from '../support/member';
import { startWebhook, type Webhook } from '../support/webhook';
import type { Line } from './console-line';
import { peakResidentMb } from './proc';
import { findingLines } from './production-findings';
import { outageLines } from './production-outages';
import { searchLines } from './production-search';
import { startReadCounter, type ReadCounter } from './read-counter';

/** Measures what the production stage costs a console. It uses only the HTTP API, so it also runs earlier releases. */

export interface ProductionOptions {
  readonly scale: number;
  readonly rounds: number;
  readonly restSeconds: number;
  readonly waitSeconds: number;
  /** A built checkout of an earlier release. */
  readonly baseline?: string;
  readonly unrestricted?: boolean;
  readonly outages?: boolean;
}

const limits = { readingMs: 120_000, readsPerSecond: 100, memoryMb: 400, replyMs: 250 };

const figure = (value: number): string => Math.round(value).toLocaleString('en');
const withoutLimit = (what: string, value: string): Line => ({ what, value, limit: '', good: true });
const atMost = (what: string, value: number, limit: number, unit: string): Line => ({
  what,
  value: `${figure(value)}${unit}`,
  limit: `${limit}${unit}`,
  good: value <= limit,
});

function readingLines(wrong: readonly string[], tookMs: number, counter: ReadCounter): Line[] {
  const line = atMost('the first complete reading', tookMs / 1_000, limits.readingMs / 1_000, ' s');
  const { reads, requests, bytes } = counter.take();
  return [
    wrong.length === 0
      ? line
      : { ...line, value: `not reached in ${line.value}: ${wrong.join('; ')}`, good: false },
    withoutLimit('its reads; requests; MiB', [reads, requests, bytes / 2 ** 20].map(figure).join('; ')),
  ];
}

async function restLines(counter: ReadCounter, seconds: number): Promise<Line[]> {
  // The requests before may have made the console read more often for a while.
  await sleep(seconds * 250);
  counter.take();
  await sleep(seconds * 1_000);
  const { reads, requests, bytes } = counter.take();
  return [
    atMost('reads a second without an open page', reads / seconds, limits.readsPerSecond, ''),
    withoutLimit(
      'their requests; KiB a second',
      `${(requests / seconds).toFixed(1)}; ${figure(bytes / 1_024 / seconds)}`,
    ),
  ];
}

async function measure(
  stage: ProductionStage,
  shown: StageConsole,
  counter: ReadCounter,
  hook: Webhook,
  options: ProductionOptions,
): Promise<Line[]> {
  const { url, child } = shown.running;
  const withinMs = options.waitSeconds * 1_000;
  const probe = startChild(process.execPath, [
    path.join(root, 'tests/bench/health-probe.ts'),
    `${url}/api/health`,
  ]);
  const lines: Line[] = [];
  const add = (more: readonly Line[]): void => {
    for (const { what, value } of more) console.error(`  ${what}: ${value}`);
    lines.push(...more);
  };
  try {
    const cookie = await shown.logIn('operator');
    const api = new ConsoleApi(url).withCookie(cookie);
    const wrong = await awaitReading(api, stage.model, withinMs);
    add(readingLines(wrong, performance.now() - shown.startedAt, counter));
    add(await restLines(counter, options.restSeconds));
    add(await searchLines(api, cookie, stage.model));
    add(await findingLines(api, stage, options.rounds, withinMs));
    if (options.outages) add(await outageLines(stage, hook, counter));
    if (!probe.running())
      throw new Error(`/api/health stopped answering:\n${probe.output()}\n${child.output()}`);
    const slowestMs = Number(probe.output().trim().split('\n').at(-1));
    add([
      atMost('peak resident memory', peakResidentMb(child.pid), limits.memoryMb, ' MiB'),
      atMost('the slowest reply of /api/health', slowestMs, limits.replyMs, ' ms'),
    ]);
    return lines;
  } finally {
    await probe.kill();
  }
}

async function columnOf(
  stage: ProductionStage,
  options: ProductionOptions,
  checkout?: string,
): Promise<Line[]> {
  const counter = await startReadCounter(stage.ensemble.members);
  const hook = await startWebhook();
  try {
    const isUnrestricted = checkout !== undefined || options.unrestricted;
    const shown = await startStageConsole(counter.connect, { checkout, isUnrestricted, webhook: hook.url });
    return await measure(stage, shown, counter, hook, options).finally(() => shown.running.stop());
  } finally {
    await Promise.all([counter.stop(), hook.stop()]);
  }
}

function tableOf(columns: ReadonlyMap<string, readonly Line[]>): string {
  const all = [...columns.values()];
  const row = (cells: readonly string[]): string => `| ${cells.join(' | ')} |`;
  const cellOf = ({ value, good }: Line): string => `${value}${good ? '' : ' ✗'}`;
  return [
    row(['production stage', ...columns.keys(), 'limit']),
    row(['---', ...all.map(() => '---:'), '---:']),
    ...all[0]!.map(({ what, limit }, at) => row([what, ...all.map((lines) => cellOf(lines[at]!)), limit])),
  ].join('\n');
}

export async function benchProduction(options: ProductionOptions): Promise<string> {
  const tenth = Number((options.scale / 10).toPrecision(6));
  const checkouts =
    options.baseline === undefined ? [undefined] : [undefined, path.resolve(options.baseline)];
  const columns = new Map<string, Line[]>();
  for (const scale of tenth < scaleMin ? [options.scale] : [tenth, options.scale]) {
    const stage = await startProductionStage({ scale });
    try {
      for (const checkout of checkouts) {
        const title = checkout === undefined ? `scale ${scale}` : `scale ${scale}, baseline without masks`;
        console.error(`production, ${title}`);
        columns.set(title, await columnOf(stage, options, checkout));
      }
    } finally {
      await stage.stop();
    }
  }
  return tableOf(columns);
}
