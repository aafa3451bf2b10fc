import { createReadStream } from 'node:fs';
import path from 'node:path';
import { Readable } from 'node:stream';
import type { JobView } from '@/lib/api/jobs';
import type { UploadView } from '@/lib/api/transfer';
import { startConsole, type RunningConsole } from '../support/console';
import { mntr } from '../support/four-letter';
import { memberKinds, startMember, type Member, type MemberKind } from '../support/member';
import { removeDir, tempDir } from '../support/temp';
import { until } from '../support/wait';
import { backupOf } from './backups';
import type { Line } from './console-line';
import { apacheHeapMb } from './memory';
import { peakResidentMb } from './proc';

/** Measures the time and peak memory of restoring a backup of any size through the console. */

const cluster = 'bench';
const memoryMaxMb = 512;

async function onConsole(
  kind: MemberKind,
  work: (running: RunningConsole, member: Member) => Promise<Line[]>,
): Promise<Line[]> {
  const member = await startMember(kind, { heapMb: apacheHeapMb });
  const config = `clusters:\n  - id: ${cluster}\n    connect: ${member.address}\n`;
  const running = await startConsole({ config });
  try {
    return await work(running, member);
  } finally {
    await running.stop();
    await member.stop();
  }
}

export type Ask = <Reply>(name: string, init?: RequestInit) => Promise<Reply>;

export function askedOf(running: RunningConsole): Ask {
  return async <Reply>(name: string, init: RequestInit = {}): Promise<Reply> => {
    const response = await fetch(`${running.url}/api/clusters/${cluster}/${name}`, init);
    if (!response.ok) throw new Error(await response.text());
    return (await response.json()) as Reply;
  };
}

/** Uploads the file and returns the upload id. */
export async function uploaded(ask: Ask, file: string): Promise<string> {
  const { id } = await ask<UploadView>('uploads', {
    method: 'POST',
    headers: { 'content-type': 'application/octet-stream' },
    duplex: 'half',
    body: Readable.toWeb(createReadStream(file)) as BodyInit,
  } as RequestInit);
  return id;
}

function lineOf(what: string, ms: number, running: RunningConsole): Line {
  const peak = peakResidentMb(running.child.pid);
  return {
    what,
    value: `${(ms / 1_000).toFixed(0)} s, ${peak.toFixed(0)} MiB`,
    limit: `${memoryMaxMb} MiB`,
    good: peak <= memoryMaxMb,
  };
}

const named = (nodes: number): string => `${nodes.toLocaleString('en')} znodes`;

/** A backup of each server is imported into the other one. */
export async function benchRestore(nodes: number, kinds: readonly MemberKind[]): Promise<Line[]> {
  const lines: Line[] = [];
  for (const kind of kinds) lines.push(...(await restoreInto(kind, nodes)));
  return lines;
}

async function restoreInto(kind: MemberKind, nodes: number): Promise<Line[]> {
  const dir = await tempDir('bench-restore');
  const file = path.join(dir, 'backup.jsonl.gz');
  const from = memberKinds.find((other) => other !== kind)!;
  process.stderr.write(`making ${named(nodes)} on ${from} and a backup of them …\n`);
  const saved = await backupOf(from, nodes, file);
  const which = `${named(nodes)} of ${from} into ${kind}`;
  const lines = await onConsole(kind, async (running, member) => {
    const ask = askedOf(running);
    const json = (body: object): RequestInit => ({
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(body),
    });
    const ended = (id: string, moving: string) =>
      until(
        `no longer ${moving}`,
        async () => {
          const view = await ask<JobView>(`jobs/${id}`);
          return view.state === moving ? undefined : view;
        },
        3_600_000,
        500,
      );
    process.stderr.write('uploading and planning …\n');
    let began = performance.now();
    const upload = await uploaded(ask, file);
    const wish = { kind: 'import', path: '/m', upload, overwrite: true, prune: false };
    const { id } = await ask<JobView>('jobs', json(wish));
    const plan = await ended(id, 'planning');
    if (plan.items !== saved) throw new Error(`planned ${JSON.stringify(plan)}`);
    const planned = lineOf(`plan to restore ${which}: time, peak memory`, performance.now() - began, running);
    process.stderr.write(`${planned.value}; restoring …\n`);
    began = performance.now();
    await ask(`jobs/${id}`, json({}));
    const done = await ended(id, 'running');
    const took = performance.now() - began;
    const count = Number((await mntr(member.port)).get('znode_count'));
    if (done.state !== 'done' || count < saved) throw new Error(`${count} znodes, ${JSON.stringify(done)}`);
    return [planned, lineOf(`restore of ${which}: time, peak memory`, took, running)];
  });
  await removeDir(dir);
  return lines;
}
