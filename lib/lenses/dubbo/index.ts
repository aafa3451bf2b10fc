import { isClassName } from '@/lib/api/applications/dubbo-keys';
import { dubboFolders } from '@/lib/api/applications/registry-filter';
import { nodeName, parentPath } from '@/lib/protocol/path';
import { looksLikeInstances, rootOfInstance } from '../curator/discovery';
import { discoveryReport } from '../curator/discovery-report';
import type { Lens, LensReader, Memory, Report } from '../lens';
import { decoded } from './entries';
import type { Owners } from './ownership';
import { categories } from './read-interface';
import { registryReport } from './registry';

const isInterface = (names: readonly string[]): boolean =>
  names.length > 0 &&
  names.every((name) => (categories as readonly string[]).includes(name)) &&
  (names.includes('providers') || names.includes('consumers'));

const isMapping = (path: string, names: readonly string[]): boolean =>
  nodeName(path) === 'mapping' && names.some(isClassName);

/** A registry with a group also has the instances of its applications, beside the interfaces. */
async function report(
  reader: LensReader,
  root: string,
  wasSeen: boolean,
  memory: Memory,
  owners: Owners | undefined,
): Promise<Report | null> {
  const registry = await registryReport(reader, root, wasSeen, owners);
  const taken = new Set([
    ...dubboFolders,
    ...(registry?.directory?.interfaces ?? []).map(({ name }) => name),
  ]);
  const isService = (name: string): boolean => registry === null || !taken.has(decoded(name));
  const own = await discoveryReport(
    reader,
    root,
    'dubbo',
    wasSeen && (registry === null || memory.size > 0),
    memory,
    isService,
  );
  if (registry === null || own === null) return registry ?? own;
  return {
    ...registry,
    facts: [...registry.facts, ...own.facts],
    findings: [
      ...registry.findings,
      ...own.findings.map((one) => ({ ...one, kind: `instances ${one.kind}` })),
    ],
    tables: [...registry.tables, ...own.tables],
    // The warning about any service would also match the interfaces.
    warnings: [...own.warnings.filter(({ at }) => !at.endsWith('*')), ...registry.warnings],
    names: new Map([...(registry.names ?? []), ...(own.names ?? [])]),
    memory: own.memory,
    serving: new Set([...(registry.serving ?? []), ...(own.serving ?? [])]),
  };
}

/** Dubbo registers by interface, by application, or both. */
export const dubbo: Lens = {
  system: 'dubbo',
  name: 'Dubbo',
  rootAt: (path, names) =>
    path !== '/' && (isInterface(names) || isMapping(path, names) || looksLikeInstances(names))
      ? parentPath(path)
      : null,
  rootOfLeaf: rootOfInstance('dubbo'),
  usualNames: ['dubbo', 'services'],
  owns: 'all',
  sharesNames: true,
  report,
};
