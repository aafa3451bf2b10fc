import 'server-only';
import type { DeclaredSides, SideDeclarations } from '@/lib/data/compare/side-encodings';
import { declarationsOf } from '@/lib/services/core/clusters/encodings';
import { findCluster } from '@/lib/services/core/clusters/find';
import { rootOf, type Side, type Sides } from './side';

/** A backup and a point in time have the encodings that are declared for their cluster now. */
function declarationsOfSide({ state, holdsText }: Side): SideDeclarations | null {
  if (state.side.kind === 'upload') return holdsText?.() === true ? { root: '/', declarations: [] } : null;
  return { root: rootOf(state), declarations: declarationsOf(findCluster(state.side.cluster)) };
}

/** Valid after the sides are read. */
export const declaredSidesOf = ({ left, right }: Sides): DeclaredSides => ({
  left: declarationsOfSide(left),
  right: declarationsOfSide(right),
});
