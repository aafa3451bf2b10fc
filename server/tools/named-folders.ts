import fs from 'node:fs';
import { parseProperties } from '@/lib/base/properties';
import { readZooCfg } from '@/lib/store/files/text-file';
import { attempt } from '@/server/runtime/proc-files';
import type { ProcessTable } from '@/server/runtime/process-table';
import type { ServerProcess } from './running-servers';

/** Reads the data folders of a running server from its arguments or its zoo.cfg, as that process resolves them. */

export interface NamedFolders {
  /** Each has several paths if its name depends on the file's encoding. */
  readonly dataDir: readonly string[];
  readonly dataLogDir: readonly string[];
  /** When the zoo.cfg last changed. 0 for arguments. */
  readonly changedMs: number;
}

function namesInFile(file: string): NamedFolders {
  // Java reads the file as ISO-8859-1.
  const readings = [readZooCfg(file), fs.readFileSync(file, 'latin1')].map((text) => parseProperties(text));
  const valuesOf = (key: string): string[] => readings.flatMap((one) => one.get(key)?.trim() || []);
  const dataDir = valuesOf('dataDir');
  const dataLogDir = valuesOf('dataLogDir');
  // Unlike mtime, ctime also shows that an older file was moved here.
  const changedMs = Math.max(fs.statSync(file).ctimeMs, fs.lstatSync(file).ctimeMs);
  return { dataDir, dataLogDir: dataLogDir.length > 0 ? dataLogDir : dataDir, changedMs };
}

/** `given` is a zoo.cfg, or PORT DATADIR and further numbers. Returns null if a folder is unknown. */
export function namedFolders(
  { pid, configFile }: ServerProcess,
  given: readonly string[],
  table: ProcessTable,
): NamedFolders | null {
  // `ps` does not separate those numbers from the folder.
  const folder = given.slice(1, 2).flatMap((name) => [name, name.replace(/( \d+){1,2}$/, '')]);
  const names =
    configFile === null
      ? { dataDir: folder, dataLogDir: folder, changedMs: 0 }
      : attempt(() => namesInFile(configFile));
  if (names === null) return null;
  const resolve = (list: readonly string[]): string[] =>
    [...new Set(list)].flatMap((name) => table.fileOf(pid, name) ?? []);
  const dataDir = resolve(names.dataDir);
  const dataLogDir = resolve(names.dataLogDir);
  return dataDir.length === 0 || dataLogDir.length === 0 ? null : { ...names, dataDir, dataLogDir };
}
