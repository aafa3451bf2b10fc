import { randomUUID } from 'node:crypto';
import { cpSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { parse, stringify } from 'yaml';
import { runToEnd } from './child';
import { type Manifest, parseManifests } from './kubernetes';
import { root } from './member';
import { cacheFolder } from './releases.ts';

export const chart = path.join(root, 'server/deploy/helm/zoodeck');

/** Runs Helm with `values`, an object or YAML text. Helm sees only the settings in `home`, and so no cluster but a test's own. */
export function helm(
  home: string,
  args: readonly string[],
  values: object | string | null = {},
): Promise<string> {
  const file = path.join(home, `values-${randomUUID()}.yaml`);
  writeFileSync(file, typeof values === 'string' ? values : stringify(values));
  const folders = ['HELM_CACHE_HOME', 'HELM_CONFIG_HOME', 'HELM_DATA_HOME'].map((name) => [name, home]);
  const env = { ...Object.fromEntries(folders), KUBECONFIG: path.join(home, 'kubeconfig') };
  return runToEnd(
    path.join(cacheFolder, 'helm/bin/helm'),
    values === null ? args : [...args, '--values', file],
    { env },
  );
}

/** The objects of a release in the namespace `apps`. */
export async function renderChart(
  home: string,
  values: object | string = {},
  release = 'zoodeck',
): Promise<Manifest[]> {
  return parseManifests(await helm(home, ['template', release, chart, '--namespace', 'apps'], values));
}

/** `helm template` does not print the notes, so a copy of the chart renders them as an object. */
export async function renderNotes(home: string, values: object): Promise<string> {
  const copy = path.join(home, 'with-notes');
  cpSync(chart, copy, { recursive: true });
  const template = 'notes: {{ include "zoodeck/templates/NOTES.txt" . | toJson }}';
  writeFileSync(path.join(copy, 'templates/show.yaml'), template);
  const args = ['template', 'zoodeck', copy, '--show-only', 'templates/show.yaml'];
  return parse(await helm(home, args, values)).notes;
}
