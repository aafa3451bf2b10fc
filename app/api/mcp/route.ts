import { parsed, rawRoute } from '@/lib/services/http';
import { readBody } from '@/lib/services/core/http/request-body';
import { mcpMessage } from '@/lib/api/assistants';
import { answerAssistant } from '@/lib/services/entry/assistants/server';

export const POST = rawRoute(
  'people',
  async (request) => answerAssistant(request, parsed(mcpMessage, await readBody(request), 'body')),
  { body: mcpMessage, type: 'application/json' },
);
