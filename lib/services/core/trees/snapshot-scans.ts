import 'server-only';
import { copyProviders } from './source';

/** The process of a read-only snapshot serves its tree as a recorder does. */
export function scanSnapshotsDirectly(): void {
  copyProviders().set('snapshot', ({ snapshot }) => snapshot?.copySocket ?? null);
}
