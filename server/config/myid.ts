import fs from 'node:fs';
import path from 'node:path';
import { readForeignFile } from '@/lib/store/files/text-file';
import type { QuorumConfig, ServerId } from '@/server/quorum/contract';
import { terminalWord } from '@/server/runtime/terminal-line';
import type { ConfigErrors } from './errors';

/** The file `myid` in dataDir, which says which of the server lines is this server's. */

export interface MyIdSource {
  readonly dataDir: string;
  /** Why dataDir is probably not the intended folder, or null. */
  readonly dataDirWarning: string | null;
  readonly settings: ReadonlyMap<string, string>;
  readonly members: QuorumConfig;
}

/** Returns the id if the configuration allows only one. The names of files and folders prove nothing. */
function onlyPossibleId({ settings, members }: MyIdSource): ServerId | null {
  const clientPort = Number(settings.get('clientPort'));
  const servers = [...members.servers.values()];
  const possible = servers.filter(
    ({ clientAddress }) => !(clientPort > 0) || clientAddress === null || clientAddress.port === clientPort,
  );
  const [only] = possible;
  if (only === undefined || possible.length > 1) return null;
  return servers.length === 1 || only.clientAddress !== null ? only.serverId : null;
}

function writeCommand(dataDir: string, id: ServerId | 'N'): string {
  const write = `echo ${id} > ${terminalWord(path.join(dataDir, 'myid'))}`;
  if (fs.existsSync(dataDir)) return write;
  // cmd.exe and PowerShell have no common way to join two commands.
  if (process.platform === 'win32') return `\nmkdir ${terminalWord(dataDir)}\n${write}`;
  return `mkdir -p ${terminalWord(dataDir)} && ${write}`;
}

/** The command comes last, so that it can be copied without punctuation. */
function howToWrite(source: MyIdSource): string {
  const { dataDir, dataDirWarning, members } = source;
  if (dataDir === '') return '';
  if (dataDir.split(path.sep).includes('~'))
    return ' In dataDir, ~ does not mean your home folder: write the full path.';
  if (dataDirWarning !== null) return ` ${dataDirWarning}`;
  const id = onlyPossibleId(source);
  const command = writeCommand(dataDir, id ?? 'N');
  if (id !== null) return ` Run: ${command}`;
  const ids = [...members.servers.keys()].sort((left, right) => left - right).join(', ');
  return ` Each member needs its own dataDir, and the number of the line with its address and ports (${ids}). Run this with that number for N: ${command}`;
}

/** Some editors add this extension, and some file managers hide it. */
function howToRename(file: string): string | null {
  const text = `${file}.txt`;
  if (!fs.existsSync(text)) return null;
  const move = process.platform === 'win32' ? 'move' : 'mv';
  return ` The folder has myid.txt, but the name must have no extension. Run: ${move} ${terminalWord(text)} ${terminalWord(file)}`;
}

/** Returns null if the file is missing, which is an error only for an ensemble member. */
export function readMyId(source: MyIdSource, isEnsemble: boolean, faults: ConfigErrors): ServerId | null {
  const file = path.join(source.dataDir, 'myid');
  let text: string;
  try {
    // Only the first line counts, as in Apache. Whitespace around the number is allowed.
    text = readForeignFile(file)
      .split(/\r\n|\n|\r/, 1)[0]!
      .trim();
  } catch (error) {
    const isMissing = (error as NodeJS.ErrnoException).code === 'ENOENT';
    if (!isMissing) faults.add(`${file} cannot be read: ${(error as Error).message}.`);
    else if (isEnsemble)
      faults.add(
        `${file} is missing: it must hold this server's number, the N of its server.N line.${howToRename(file) ?? howToWrite(source)}`,
      );
    return null;
  }
  const serverId = /^\+?\d{1,15}$/.test(text) ? Number(text) : NaN;
  if (serverId >= 0 && serverId <= 255) return serverId;
  faults.add(
    `${file} holds "${text.slice(0, 40)}": it must be one whole number from 0 to 255.${howToWrite(source)}`,
  );
  return null;
}
