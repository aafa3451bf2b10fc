import { parentPath } from '@/lib/protocol/path';
import type { Lens } from '../lens';
import { looksLikeInstances, rootOfInstance } from './discovery';
import { discoveryReport } from './discovery-report';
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
  sharesNames: true,
  numbered: 'queue-',
  async report(reader, root, wasSeen, memory) {
    if (await isLongQueue(reader, root)) return queueReport(reader, root);
    const names = await reader.someChildren(root);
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
  sharesNames: true,
  report: (reader, root, wasSeen, memory) => discoveryReport(reader, root, 'springcloud', wasSeen, memory),
};
