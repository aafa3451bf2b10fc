import fs from 'node:fs';
import path from 'node:path';
import { parseProperties } from '@/lib/base/properties';
import { readForeignFile } from '@/lib/store/files/text-file';
import { findDataFolder } from '@/server/config/data-folder';
import { hasNamesOf, namesIn } from '@/server/source/data-files';
import { configuredMembers, type ListedMember } from '@/server/source/members';
import type { GivenFolders } from '@/server/source/places';
import type { DataFile, Folders } from '@/server/storage/files';
import type { MemberReport } from './inspect-report';

/** A member's settings and files. Unlike a source, a member may have no files. */

export interface MemberSettings extends GivenFolders {
  readonly maxBuffer: number | undefined;
  /** Apache ignores jute.maxbuffer in zoo.cfg. */
  readonly isMaxBufferInZooCfg?: boolean;
  readonly clientPort?: number | undefined;
  readonly hasNoPeers?: boolean;
  readonly voters: MemberReport['voters'];
  readonly observerIds?: MemberReport['observerIds'];
}

/** The files that the server has after all repairs, under the paths at which they can be read now. */
export interface MemberFiles extends Folders {
  readonly snapshots: readonly DataFile[];
  readonly logs: readonly DataFile[];
  /** The folder with currentEpoch and acceptedEpoch. */
  readonly epochDir: string;
  readonly myidFile: string;
}

export const existingFolders = ({ snapDir, logDir }: Folders): string[] =>
  [...new Set([snapDir, logDir])].filter((folder) => fs.existsSync(folder));

/** Copies, and folders that were moved aside, as the steps of a recovery leave them. */
export function asideFoldersOf({ snapDir }: Folders): string[] {
  const dataDir = path.dirname(snapDir);
  try {
    const folders = namesIn(dataDir).filter((name) => name.startsWith('version-2.'));
    const others = folders.map((name) => path.join(dataDir, name)).filter((folder) => folder !== snapDir);
    return others.filter((folder) => hasNamesOf(folder, 'snapshot') || hasNamesOf(folder, 'log')).sort();
  } catch {
    // The member's own folder can be read without these.
    return [];
  }
}

export function membership(members: readonly ListedMember[]): Pick<MemberReport, 'voters' | 'observerIds'> {
  return {
    voters: members.flatMap(({ isObserver, ...voter }) => (isObserver ? [] : [voter])),
    observerIds: members.flatMap(({ isObserver, id }) => (isObserver ? [id] : [])),
  };
}

const textOrEmpty = (file: string): string => (fs.existsSync(file) ? readForeignFile(file) : '');

function positiveInteger(text: string | undefined): number | undefined {
  const count = Number(text);
  return Number.isSafeInteger(count) && count > 0 ? count : undefined;
}

/** Returns null if the text is not a zoo.cfg. */
export function settingsIn(text: string, file: string): MemberSettings | null {
  const dataDir = findDataFolder(text, 'dataDir')?.path;
  if (dataDir === undefined) return null;
  const properties = parseProperties(text);
  const javaEnv = textOrEmpty(path.join(path.dirname(file), 'java.env'));
  const flag = positiveInteger([...javaEnv.matchAll(/^[^#\n]*-Djute\.maxbuffer=(\w+)/gm)].at(-1)?.[1]);
  const key = positiveInteger(properties.get('jute.maxbuffer'));
  const members = configuredMembers(text, file);
  return {
    dataDir,
    dataLogDir: findDataFolder(text, 'dataLogDir')?.path,
    maxBuffer: flag ?? key,
    isMaxBufferInZooCfg: flag === undefined && key !== undefined,
    isConfigured: true,
    clientPort: positiveInteger(properties.get('clientPort')),
    hasNoPeers: members.length === 0 && !properties.has('dynamicConfigFile'),
    ...membership(members),
  };
}
