import { readdirSync, statSync } from 'node:fs';
import path from 'node:path';

/**
 * The sources whose changes hot reload would miss: the launcher and the other bundles are loaded once, and a singleton
 * keeps the code of every module that it was created with.
 */

const folders = ['lib', 'server'];
const rootFiles = ['instrumentation.ts', 'next.config.js', 'postcss.config.mjs', 'package-lock.json'];
/** Leaves out the swap and backup files of editors. */
const sourceFile = /\/[^./][^/]*\.(ts|tsx|mjs|json)$/;
/** Only pages use these. A test checks that no bundle or service imports them. */
const pageCode =
  /^lib\/(queries\/|i18n\/terms\/|i18n\/(en|zh-CN)\/(?!server\/|changes\.|faults|overview|problems|refusal-page|routes|start-page))/;

/** `file` is relative to the checkout, with forward slashes. */
export function needsRestart(file: string): boolean {
  if (rootFiles.includes(file)) return true;
  return folders.includes(file.split('/')[0]!) && sourceFile.test(file) && !pageCode.test(file);
}

function filesBelow(root: string, folder: string): string[] {
  try {
    return readdirSync(path.join(root, folder), { withFileTypes: true }).flatMap((entry) =>
      entry.isDirectory() ? filesBelow(root, `${folder}/${entry.name}`) : [`${folder}/${entry.name}`],
    );
  } catch {
    // The folder was removed during the scan, as when git switches branches.
    return [];
  }
}

/**
 * Maps each source to a text that changes with it. Polling is used because a file watcher can lose files that an
 * editor replaces.
 */
export function sourceVersions(root: string): Map<string, string> {
  const versions = new Map<string, string>();
  for (const file of [...rootFiles, ...folders.flatMap((folder) => filesBelow(root, folder))]) {
    const stats = needsRestart(file) ? statSync(path.join(root, file), { throwIfNoEntry: false }) : undefined;
    if (stats !== undefined) versions.set(file, `${stats.size} ${stats.mtimeMs}`);
  }
  return versions;
}

/** Returns the files that were changed, added or removed. */
export function changedSources(before: Map<string, string>, after: Map<string, string>): string[] {
  const files = new Set([...before.keys(), ...after.keys()]);
  return [...files].filter((file) => before.get(file) !== after.get(file));
}
