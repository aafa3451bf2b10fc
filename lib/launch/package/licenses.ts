// Collects the licence notices of the package's components (inventory.ts).
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import type { Component, LicensedComponent } from './inventory.ts';

const mitGrant = 'Permission is hereby granted, free of charge';

/** Licences that need no text, because they waive the copyright. */
const waivers: Record<string, string> = {
  'CC0-1.0': 'It is dedicated to the public domain.',
};

function filesIn(root: string, folder: string | undefined, pattern: RegExp) {
  if (folder === undefined) return [];
  const entries = readdirSync(path.join(root, folder), { withFileTypes: true });
  return entries
    .filter((entry) => entry.isFile() && pattern.test(entry.name))
    .map(({ name }) => name)
    .sort()
    .map((name) =>
      readFileSync(path.join(root, folder, name), 'utf8')
        .replaceAll('\r\n', '\n')
        .trim(),
    );
}

interface Manifest {
  licenses?: { type: string }[];
  author?: string | { name: string };
}

function manifestOf(root: string, folder: string | undefined) {
  return JSON.parse(filesIn(root, folder, /^package\.json$/)[0] ?? '{}') as Manifest;
}

/** Returns the package's licence and notice files, or else the licence in its README. */
function ownText(root: string, folder: string | undefined) {
  const files = filesIn(root, folder, /^(licen[cs]e|copying|notice|third.?party)/i);
  if (files.length > 0) return files.join('\n\n');
  const section = /^#* *licen[cs]e\b[^]*/im.exec(filesIn(root, folder, /^readme/i)[0] ?? '')?.[0];
  return section?.includes(mitGrant) ? section : undefined;
}

/** Adds the licence of a component whose lock entry or manifest has none, or an outdated form of it. */
export function withLicense(root: string, component: Component) {
  const { ref, folder } = component;
  const license =
    component.license ??
    manifestOf(root, folder)
      .licenses?.map(({ type }) => type)
      .join(' OR ') ??
    (ownText(root, folder)?.includes(mitGrant) ? 'MIT' : undefined);
  if (typeof license !== 'string') throw new Error(`The licence of ${ref} is unknown.`);
  return { ...component, license };
}

function standardTerms(root: string, { ref }: Component, license: string) {
  if (license in waivers) return waivers[license];
  const file = path.join(
    root,
    license === 'Apache-2.0' ? 'LICENSE' : `lib/launch/package/terms/${license}.txt`,
  );
  if (!existsSync(file))
    throw new Error(`${ref} has no licence file. Add the terms of ${license} as ${file}.`);
  return readFileSync(file, 'utf8')
    .replace(/APPENDIX[^]*/, '')
    .trim();
}

/** Returns the copyright lines in the comments of the component's shipped files, or else its author. */
function holdersOf(root: string, { folder, files = [], copyright }: Component) {
  if (copyright !== undefined) return [copyright];
  const lines = files
    .filter((file) => existsSync(path.join(root, file)))
    .flatMap(
      (file) => readFileSync(path.join(root, file), 'utf8').match(/(?<=^[ /*!]+)Copyright .{4,150}$/gm) ?? [],
    );
  if (lines.length > 0) return [...new Set(lines)].sort();
  const { author } = manifestOf(root, folder);
  return author ? [`Author: ${typeof author === 'string' ? author : author.name}`] : [];
}

function noticeOf(root: string, component: LicensedComponent) {
  const { folder, license } = component;
  const own = ownText(root, folder);
  if (own !== undefined) return own;
  const terms = license.replace(/[()]/g, '').split(/ AND | OR /);
  const head = [`Licence: ${license}. It comes without a licence file.`, ...holdersOf(root, component)];
  return [head.join('\n'), ...terms.map((name) => standardTerms(root, component, name))].join('\n\n');
}

function titleOf({ name, version, parent, delivery }: Component) {
  return [name, version ?? [], delivery === 'vendored' ? `(in ${parent})` : []].flat().join(' ');
}

export const noticeSeparator = `\n${'='.repeat(100)}\n\n`;

/** Returns each notice once, below the components that it applies to. */
export function licenseNotices(root: string, components: readonly LicensedComponent[]) {
  const titles = new Map<string, string[]>();
  for (const component of components) {
    const notice = noticeOf(root, component);
    titles.set(notice, [...(titles.get(notice) ?? []), titleOf(component)]);
  }
  const parts = [...titles].map(([notice, names]) => `${names.join('\n')}\n\n${notice}\n`);
  return parts.join(noticeSeparator);
}
