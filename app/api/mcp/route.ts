import { mcpMessage } from '@/lib/api/assistants';
import { answerAssistant } from '@/lib/services/assistants/server';
import { parsed, rawRoute, readBody } from '@/lib/services/http';

export const runtime = 'nodejs';
export const dynamic = 'force-dynamic';

export const POST = rawRoute(
  'people',
  async (request) => answerAssistant(request, parsed(mcpMessage, await readBody(request), 'body')),
  { body: mcpMessage, type: 'application/json' },
);
