import { parentPath } from '@/lib/protocol/path';
import type { Lens } from '../lens';
import { discoveryReport, looksLikeInstances, rootOfInstance } from './discovery';
import { isLatch, isLongQueue, isQueue, latchReport, queueReport } from './recipes';

export const curator: Lens = {
  system: 'curator',
  name: 'Curator',
  rootAt(path, names) {
    if (isLatch(names) || isQueue(names)) return path;
    return looksLikeInstances(names) && path !== '/' ? parentPath(path) : null;
  },
  rootOfLeaf: rootOfInstance('curator'),
  usualNames: ['services'],
  owns: 'all',
  numbered: 'queue-',
  countsLongLists: (path, root) => path === root,
  readsMax: 10_000,
  async report(reader, root, wasSeen, memory) {
    const names = await reader.children(root);
    if (names === null) return (await isLongQueue(reader, root)) ? queueReport(reader, root) : null;
    if (isLatch(names)) return latchReport(reader, root, names);
    return isQueue(names)
      ? queueReport(reader, root)
      : discoveryReport(reader, root, 'curator', wasSeen, memory);
  },
};

/** Spring Cloud Zookeeper registers its applications with Curator. */
export const springcloud: Lens = {
  system: 'springcloud',
  name: 'Spring Cloud',
  rootAt: (path, names) => (looksLikeInstances(names) && path !== '/' ? parentPath(path) : null),
  rootOfLeaf: rootOfInstance('springcloud'),
  usualNames: ['services'],
  owns: 'all',
  readsMax: 10_000,
  report: (reader, root, wasSeen, memory) => discoveryReport(reader, root, 'springcloud', wasSeen, memory),
};
