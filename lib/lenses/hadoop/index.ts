import type { Lens } from '../lens';
import { electionReport, usualParents } from './election';
import { storeReport } from './store';

const isElection = (name: string): boolean =>
  name === 'ActiveStandbyElectorLock' || name === 'ActiveBreadCrumb';

export const hadoop: Lens = {
  system: 'hadoop',
  name: 'Hadoop',
  rootAt: (path, names) =>
    names.some(isElection) || (names.includes('RMAppRoot') && names.includes('RMVersionNode')) ? path : null,
  usualNames: [...usualParents, 'rmstore'],
  owns: 'all',
  // An orderly stop removes both the lock and the breadcrumb.
  emptyBelow: usualParents,
  async report(reader, root, wasSeen) {
    const names = await reader.withoutRole().children(root);
    return names.includes('RMAppRoot') ? storeReport(reader, root) : electionReport(reader, root, wasSeen);
  },
};
