'use client';

import { onDemand, useOnDemand } from '@/components/ui/on-demand';
import { useFollowedExports } from '@/lib/queries/exports';

const panels = onDemand(() => import('./exports-panel'));

export function Exports() {
  const exports = useFollowedExports();
  const panel = useOnDemand(panels, exports.length > 0);
  return panel !== null && exports.length > 0 && <panel.ExportsPanel exports={exports} />;
}
