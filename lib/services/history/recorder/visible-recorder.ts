import 'server-only';
import type { RecorderView } from '@/lib/api/recorder';
import { memberName } from '@/lib/base/connection-string';
import type { ClusterSettings } from '@/lib/config/settings';
import { currentPermissions } from '@/lib/services/core/access/decide';
import { findQuorumAddresses } from './quorum-addresses';
import { clusterRecorder } from './recorder';
import { snapshotHistoryState } from './snapshot-history';

/** For a user who sees only part of the tree: the numbers would reveal something about the rest. */
function withoutFigures(view: RecorderView): RecorderView {
  const cost = { znodes: null, bytes: null };
  const kept = view.kept && { ...view.kept, changes: 0, bytes: 0 };
  return { ...view, reason: null, addresses: [], subtrees: [], cost, kept };
}

export async function visibleRecorder(cluster: ClusterSettings): Promise<RecorderView> {
  const view = await recorderView(cluster);
  return currentPermissions(cluster.id).hasAll('read') ? view : withoutFigures(view);
}

/** For a recorder that is off, also shows where it would connect. */
async function recorderView(cluster: ClusterSettings): Promise<RecorderView> {
  const view = clusterRecorder(cluster).view();
  const state = snapshotHistoryState(cluster);
  if (state !== null) return { ...view, state };
  if (view.state !== 'off') return view;
  const quorum = await findQuorumAddresses(cluster);
  if (quorum === null) return view;
  const likely = quorum.fault === 'unnamed' ? await clusterRecorder(cluster).search.preview() : [];
  if (likely.length > 0) return { ...view, addresses: likely.map(memberName) };
  const source = quorum.fault === null ? 'leader' : 'watch';
  return { ...view, source, fault: quorum.fault, addresses: quorum.addresses.map(memberName) };
}
