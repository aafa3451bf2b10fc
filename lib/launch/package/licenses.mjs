// Collects the licences of the packages that the sources import, and of their transitive dependencies.
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import ts from 'typescript';

const shippedFolders = ['app', 'components', 'lib', 'server'];

export function writeLicenses(root, target) {
  const names = new Set(['next', 'react', 'react-dom']);
  for (const folder of shippedFolders) {
    const files = readdirSync(path.join(root, folder), { recursive: true });
    for (const file of files.filter((name) => /(?<!\.d)\.tsx?$/.test(name))) {
      const { importedFiles } = ts.preProcessFile(readFileSync(path.join(root, folder, file), 'utf8'), true);
      for (const { fileName } of importedFiles) names.add(/^(@[^/]+\/)?[^/]+/.exec(fileName)?.[0]);
    }
  }
  // `names` grows during the loop, so it also visits transitive dependencies.
  const texts = new Map();
  for (const name of names) {
    const folder = path.join(root, 'node_modules', name ?? '');
    if (!name || !existsSync(path.join(folder, 'package.json'))) continue;
    const { version, license, dependencies } = JSON.parse(
      readFileSync(path.join(folder, 'package.json'), 'utf8'),
    );
    for (const dependency of Object.keys(dependencies ?? {})) names.add(dependency);
    const file = readdirSync(folder).find((entry) => /^(licen[cs]e|copying)/i.test(entry));
    const text =
      file === undefined ? `Licence: ${license}` : readFileSync(path.join(folder, file), 'utf8').trim();
    texts.set(text, [...(texts.get(text) ?? []), `${name} ${version}`]);
  }
  const parts = [...texts].map(([text, packages]) => `${packages.sort().join(', ')}\n\n${text}\n`);
  writeFileSync(target, parts.sort().join(`\n${'-'.repeat(80)}\n\n`));
}
