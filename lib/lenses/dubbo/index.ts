import { parentPath } from '@/lib/protocol/path';
import { looksLikeInstances, rootOfInstance } from '../curator/discovery';
import { discoveryReport } from '../curator/discovery-report';
import type { Lens } from '../lens';
import { categories } from './read-interface';
import { registryReport } from './registry';

const isInterface = (names: readonly string[]): boolean =>
  names.length > 0 &&
  names.every((name) => (categories as readonly string[]).includes(name)) &&
  (names.includes('providers') || names.includes('consumers'));

/** Dubbo registers by interface, by application, or both. */
export const dubbo: Lens = {
  system: 'dubbo',
  name: 'Dubbo',
  rootAt: (path, names) =>
    path !== '/' && (isInterface(names) || looksLikeInstances(names)) ? parentPath(path) : null,
  rootOfLeaf: rootOfInstance('dubbo'),
  usualNames: ['dubbo', 'services'],
  owns: 'all',
  sharesNames: true,
  report: async (reader, root, wasSeen, memory) =>
    (await registryReport(reader, root)) ?? discoveryReport(reader, root, 'dubbo', wasSeen, memory),
};
