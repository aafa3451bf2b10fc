import 'server-only';
import { ApiError } from '@/lib/api/errors';
import type { IdentityAnswer, IdentityQuestion, ManagedClustersResponse } from '@/lib/api/managed-clusters';
import { reapplySettings } from '@/lib/config/live-settings';
import { currentAuditContext } from '@/lib/services/core/audit/context';
import { findCluster } from '@/lib/services/core/clusters/find';
import { identityQuestions } from '@/lib/services/core/identity/questions';
import { submit } from '@/lib/services/core/identity/recognize';
import { noteAudit, requireNoWork } from './changes';
import { listManagedClusters } from './views';

function findQuestion(id: string, ensemble: string): IdentityQuestion {
  const open = identityQuestions(id);
  const question = open.find((one) => one.ensemble === ensemble);
  if (question !== undefined) return question;
  const others =
    open.length === 0 ? 'It has none.' : `It asks about ${open.map((one) => one.ensemble).join(', ')}.`;
  throw new ApiError(
    'UNKNOWN_QUESTION',
    `The cluster ${id} has no open question about the ensemble "${ensemble}". ${others}`,
  );
}

/** Clusters from the file can be answered for too, because the answer changes no setting. */
export async function answerIdentity(
  cluster: string,
  { ensemble, answer }: IdentityAnswer,
): Promise<ManagedClustersResponse> {
  const { id } = findCluster(cluster);
  currentAuditContext().cluster = id;
  await reapplySettings((next) => {
    const question = findQuestion(id, ensemble);
    noteAudit({ answer, other: question.id, connect: question.connect });
    // The cluster starts again with the other ensemble's data.
    if (answer === 'same' && question.pausesWork) requireNoWork(id);
    return submit({ answer: { id, identity: ensemble, isSame: answer === 'same' } }, next);
  });
  return listManagedClusters();
}
