import { parentPath } from '@/lib/protocol/path';
import type { Lens } from '../lens';
import { discoveryReport, looksLikeInstances } from './discovery';
import { isLatch, isLongQueue, isQueue, latchReport, queueReport } from './recipes';

export const curator: Lens = {
  system: 'curator',
  name: 'Curator',
  rootAt(path, names) {
    if (isLatch(names) || isQueue(names)) return path;
    return looksLikeInstances(names) && path !== '/' ? parentPath(path) : null;
  },
  owns: 'all',
  numbered: 'queue-',
  countsLongLists: (path, root) => path === root,
  readsMax: 10_000,
  async report(look, root, wasSeen) {
    const names = await look.children(root);
    if (names === null) return (await isLongQueue(look, root)) ? queueReport(look, root) : null;
    if (isLatch(names)) return latchReport(look, root, names);
    return isQueue(names) ? queueReport(look, root) : discoveryReport(look, root, 'curator', wasSeen);
  },
};

/** Spring Cloud Zookeeper registers its applications with Curator. */
export const springcloud: Lens = {
  system: 'springcloud',
  name: 'Spring Cloud',
  rootAt: (path, names) => (looksLikeInstances(names) && path !== '/' ? parentPath(path) : null),
  owns: 'all',
  readsMax: 10_000,
  report: (look, root, wasSeen) => discoveryReport(look, root, 'springcloud', wasSeen),
};
