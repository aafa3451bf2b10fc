import { clusterRoute } from '@/lib/services/http';
import { commandRequest, commandResponse } from '@/lib/api/commands';
import { costOf } from '@/lib/api/four-letter-words';
import { runCommand } from '@/lib/services/ensemble/commands/run-command';

export const POST = clusterRoute(
  {
    // The expensive commands report on clients: their sessions, watches or connections.
    permission: ({ body }) =>
      ({ plain: 'read', expensive: 'clients', mutating: 'members' } as const)[costOf(body.word)],
    where: ({ body }) => (costOf(body.word) === 'plain' ? 'somewhere' : 'everywhere'),
    body: commandRequest,
    reply: commandResponse,
    act: ({ word }) => (costOf(word) === 'mutating' ? 'change' : 'read'),
  },
  (cluster, { body }) => runCommand(cluster, body),
);
