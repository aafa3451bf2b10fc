import { readFileSync } from 'node:fs';
import path from 'node:path';
import type { BundledFailure } from '@/lib/api/start';
import { bundledAddresses, type BundledPlan, ensembleMembers, peerPortOffset } from '@/lib/config/bundled';
import { defaults } from '@/lib/config/resolve';
import { memberFolder } from './bundled-ensemble';
import { singleFolder } from './bundled-server';
import { suggestedPortOffset, takenPortOf } from './ports';
import { pidName } from './server-process';
import { keepsItsPorts } from './zoo-cfg';

/** Finds the ports on which the stopped bundled servers start. */

export type PortFailure = Exclude<BundledFailure, { reason: 'failed' }>;

/** Election ports are 1000 above the others, so ten ensembles fit side by side. */
const plansTried = 10;

export const planAt = (serverPort: number): BundledPlan => ({
  kind: 'ensemble',
  serverPort,
  peerPort: serverPort + peerPortOffset,
});

export const usesPort = (plan: BundledPlan, ports: readonly number[]): boolean =>
  bundledAddresses(plan).some(({ port }) => ports.includes(port));

function textOf(file: string): string | null {
  try {
    return readFileSync(file, 'utf8');
  } catch {
    return null;
  }
}

function isRunning(pid: number): boolean {
  try {
    return pid > 0 && process.kill(pid, 0);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM';
  }
}

/** A member that someone has replaced with `zkServer.sh start` has its port, and Apache's server locks no folder. */
function usedFolder(folders: readonly string[]): PortFailure | null {
  for (const folder of folders) {
    const pid = Number(textOf(path.join(folder, pidName)));
    if (isRunning(pid)) return { reason: 'folderInUse', folder, pid };
  }
  return null;
}

/** Returns the first client port with which the servers last ran in this data folder, or null if they never have. */
export function lastServerPort(plan: BundledPlan, dataDir: string): number | null {
  const folder =
    plan.kind === 'single' ? singleFolder(dataDir) : memberFolder(dataDir, ensembleMembers(plan)[0]!);
  const config = textOf(path.join(folder, 'zoo.cfg'));
  // A reconfiguration moves the port to a file of its own, and then it cannot change.
  return config === null ? null : Number(/^clientPort=(\d+)/m.exec(config)?.[1] ?? plan.serverPort);
}

export interface PortChoice {
  /** The ports that the servers had last. */
  readonly plan: BundledPlan;
  readonly dataDir: string;
  readonly mayMove: boolean;
  readonly hasYielded: boolean;
  /** The local ports of the console's other clusters, which may be down at the moment. */
  readonly reserved: readonly number[];
}

/** Prefers the last ports, because clients know them. */
export async function choosePorts(choice: PortChoice): Promise<BundledPlan | PortFailure> {
  const { plan, dataDir, hasYielded, reserved } = choice;
  const folders = ensembleMembers(plan).map((member) => memberFolder(dataDir, member));
  const mayMove =
    choice.mayMove && !folders.some((folder) => keepsItsPorts(textOf(path.join(folder, 'zoo.cfg'))));
  const taken = await takenPortOf(plan);
  if (taken === null && !(mayMove && hasYielded && usesPort(plan, reserved))) return plan;
  const failure = taken === null ? null : usedFolder(folders);
  if (failure !== null) return failure;
  for (let step = 0; mayMove && step < plansTried; step += 1) {
    const other = planAt(defaults.serverPort + step * suggestedPortOffset);
    if (!usesPort(other, reserved) && (await takenPortOf(other)) === null) return other;
  }
  return { reason: 'portTaken', port: taken ?? plan.serverPort };
}
