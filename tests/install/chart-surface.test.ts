import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { expectReleaseKept } from '../releases/surface/store';
import { surfaceBreaks, type Surface } from '../releases/surface/surface';
import { chart, helm } from '../support/helm';
import { parseManifests, type Manifest } from '../support/kubernetes';
import { removeDir, tempDir } from '../support/temp';

// Kubernetes refuses an upgrade that changes an immutable field, and a renamed StatefulSet gets new volumes.
let folder: string;
beforeAll(async () => {
  folder = await tempDir('chart-surface');
});
afterAll(() => removeDir(folder));

const immutableFields: Readonly<Record<string, readonly string[]>> = {
  StatefulSet: [
    'selector',
    'serviceName',
    'podManagementPolicy',
    'volumeClaimTemplates',
    'revisionHistoryLimit',
  ],
  Service: ['clusterIP', 'ipFamilies', 'loadBalancerClass'],
};

const custom = {
  persistence: { size: '7Gi', storageClass: 'fast' },
  podLabels: { team: 'a' },
  serviceAccount: { create: true },
  networkPolicy: { enabled: true },
};
/** The values by the name of the Helm release. The stored surface depends on them, so only add entries. */
const installations = {
  zoodeck: {},
  'a-release-with-a-name-that-is-too-long-for-its-pods': {},
  members: { console: { enabled: false }, ensemble: { replicas: 1 } },
  custom: { console: { ...custom, fullnameOverride: 'ui' }, ensemble: { ...custom, fullnameOverride: 'zk' } },
};

/** Each field is wrapped in a list, which is compared as a whole: a selector cannot even gain a label. */
const fieldsOf = ({ kind, spec }: Manifest): object =>
  Object.fromEntries((immutableFields[kind] ?? []).map((field) => [field, [spec[field] ?? null]]));

async function surfaceOf(source: string): Promise<Surface> {
  const fixed: Record<string, object> = {};
  for (const [release, values] of Object.entries(installations))
    for (const manifest of parseManifests(await helm(folder, ['template', release, source], values)))
      fixed[`${release}: ${manifest.kind} ${manifest.metadata.name}`] = fieldsOf(manifest);
  return { fixed };
}

test('the chart keeps the objects and the immutable fields of the last release', async () => {
  expectReleaseKept('chart', await surfaceOf(chart));
});

test.each([
  ['volumeClaimTemplates changed', /10Gi/g, '20Gi'],
  ['podManagementPolicy changed', /Parallel/g, 'OrderedReady'],
  ['selector changed', /^ {4}matchLabels:/gm, '$&\n      planted: label\n'],
  ['clusterIP changed', /clusterIP: None/g, ''],
  ['was removed', /kind: StatefulSet/g, 'kind: Deployment'],
])('a planted change is reported as "%s"', async (message, pattern, replacement) => {
  const copy = path.join(folder, message);
  cpSync(chart, copy, { recursive: true });
  for (const entry of readdirSync(copy, { recursive: true, withFileTypes: true })) {
    const file = path.join(entry.parentPath, entry.name);
    if (entry.isFile()) writeFileSync(file, readFileSync(file, 'utf8').replace(pattern, replacement));
  }
  expect(surfaceBreaks(await surfaceOf(chart), await surfaceOf(copy))).toContainEqual(
    expect.stringContaining(message),
  );
});
