import fs from 'node:fs';
import path from 'node:path';
import { reportsOn } from '@/server/tools/recover/inspect';
import type { MemberReport } from '@/server/tools/recover/inspect-report';
import type { Write, ZnodeReader } from './writes';

/** An ensemble on which accidents happen: simulated members, or Apache's. A stopped member's files are real folders. */

export interface Place {
  readonly id: number;
  readonly config: string;
  readonly dataDir: string;
  readonly logDir: string;
}

export interface Stage {
  readonly home: string;
  readonly places: readonly Place[];
  isRunning(id: number): boolean;
  start(ids: readonly number[]): Promise<void>;
  /** Kills the processes. */
  stop(ids: readonly number[]): Promise<void>;
  /** Rejects unless all running members come to serve. They must be a quorum. */
  waitUntilServing(): Promise<void>;
  leader(): Promise<number>;
  /** Returns the writes that succeeded. */
  write(writes: readonly Write[]): Promise<Write[]>;
  /** Only the leader logs the write. Then all members stop. */
  crashDuring(write: Write): Promise<void>;
  /** `viaConfig`: by zoo.cfg, and not by the folders. */
  inspect(ids: readonly number[], viaConfig: boolean): Promise<MemberReport[]>;
  /** Runs `zkData recover verify` on the running members, with these options. */
  verify(options: readonly string[]): Promise<boolean>;
  read<Result>(id: number, use: (reader: ZnodeReader) => Promise<Result>): Promise<Result>;
}

export const foldersOf = ({ dataDir, logDir }: Place): string[] =>
  [...new Set([dataDir, logDir])].map((top) => path.join(top, 'version-2'));

export function filesOf(place: Place, pattern: RegExp): string[] {
  const zxidOf = (file: string): bigint => BigInt(`0x${path.basename(file).split('.')[1]}`);
  return foldersOf(place)
    .flatMap((folder) =>
      fs.existsSync(folder) ? fs.readdirSync(folder).map((name) => path.join(folder, name)) : [],
    )
    .filter((file) => pattern.test(path.basename(file)))
    .sort((a, b) => (zxidOf(a) < zxidOf(b) ? -1 : 1));
}

export const inspectPlaces = (places: readonly Place[], viaConfig: boolean): Promise<MemberReport[]> =>
  reportsOn(
    places.map((place) => (viaConfig ? place.config : place.dataDir)),
    viaConfig ? {} : { logDir: places.map(({ logDir }) => logDir) },
  );
