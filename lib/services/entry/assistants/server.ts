import 'server-only';
import {
  createMcpHandler,
  isLegacyRequest,
  McpServer,
  WebStandardStreamableHTTPServerTransport,
  type CallToolResult,
} from '@modelcontextprotocol/server';
import { ApiError, isApiError } from '@/lib/api/errors';
import { lengthsFirst } from '@/lib/api/lengths-first';
import { consoleHost } from '@/lib/config/host';
import { singleton } from '@/lib/config/singleton';
import { currentActor } from '@/lib/services/core/access/actor';
import { currentAuditContext } from '@/lib/services/core/audit/context';
import { noteRefusal } from '@/lib/services/core/audit/requests';
import { answerText, dataNotice, failureAnswer } from './answer';
import { clientTools } from './client-tools';
import { clusterTools } from './cluster-tools';
import { isRecord, lenient } from './lenient';
import { proposeChange } from './propose';
import type { Call, Tool } from './tool';
import { treeTools } from './tree-tools';
import { asDiskRefusal } from '@/lib/services/core/disk/refusal';

/** Each request gets its own MCP server, so no session outlives a token or keeps revoked permissions. */

const tools: Readonly<Record<string, Tool>> = {
  ...clusterTools,
  ...treeTools,
  ...clientTools,
  propose_change: proposeChange,
};

const instructions = `Zoodeck is a console for ZooKeeper. Call "clusters" first, and "health" if something seems wrong. No tool changes a cluster. Answers are JSON, and their top-level "next" says how to go on. ${dataNotice}`;

/** The limit of concurrent calls, across all assistants. */
const callsMax = 16;

function knownError(thrown: unknown): ApiError {
  const error = asDiskRefusal(thrown);
  if (isApiError(error)) return error;
  consoleHost().log.error({ event: 'toolFailed', err: error }, 'a tool of an assistant failed');
  return new ApiError('INTERNAL', 'An internal error occurred. See the console log for details.');
}

const toolCalls = singleton('toolCalls', () => ({ running: 0 }));

async function resultOf(tool: Tool, input: unknown, call: Call): Promise<CallToolResult> {
  const calls = toolCalls();
  calls.running += 1;
  try {
    if (calls.running > callsMax)
      throw new ApiError('TOO_MANY', `${callsMax} calls are running; wait for one.`);
    return { content: [{ type: 'text', text: answerText(await tool.run(input, call)) }] };
  } catch (error) {
    noteRefusal(currentAuditContext(), error, currentActor());
    const { code, message } = knownError(error);
    return { isError: true, content: [{ type: 'text', text: answerText(failureAnswer(code, message)) }] };
  } finally {
    calls.running -= 1;
  }
}

function consoleUrl({ headers, url }: Request): string {
  const { access, basePath } = consoleHost().settings;
  const { protocol, host } = new URL(url);
  return access.publicUrl ?? `${protocol}//${headers.get('host') ?? host}${basePath}`;
}

function serverFor(request: Request): McpServer {
  const server = new McpServer(
    { name: 'zoodeck', version: consoleHost().version },
    { instructions, maxToolInputElements: 200, capabilities: { tools: { listChanged: false } } },
  );
  const call = { url: consoleUrl(request), signal: request.signal };
  for (const [name, tool] of Object.entries(tools)) {
    const annotations = {
      readOnlyHint: tool.proposes !== true,
      destructiveHint: false,
      openWorldHint: false,
    };
    server.registerTool(
      name,
      { description: tool.description, inputSchema: lengthsFirst(tool.input), annotations },
      (input) => resultOf(tool, input, call),
    );
  }
  return server;
}

const withoutNulls = (fields: object): Record<string, unknown> =>
  Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== null));

function lenientMessage({ params, ...message }: Readonly<Record<string, unknown>>): unknown {
  if (!isRecord(params)) return params === null || params === undefined ? message : { ...message, params };
  const given = withoutNulls(params);
  const name = String(given['name']);
  if (message['method'] === 'tools/call' && Object.hasOwn(tools, name))
    given['arguments'] = lenient(tools[name]!.input, given['arguments'] ?? {});
  return { ...message, params: given };
}

/** The SDK insists that clients also accept an event stream, although the console always answers in JSON. */
function acceptingBoth({ url, method, headers, signal }: Request): Request {
  const changed = new Headers(headers);
  if (/^$|application\/(json|\*)|\*\/\*/i.test(headers.get('accept') ?? ''))
    changed.set('accept', 'application/json, text/event-stream');
  return new Request(url, { method, headers: changed, signal });
}

/** The revisions before 2026-07-28, which begin with `initialize`. The SDK's own fallback would answer with a stream. */
async function answerLegacy(request: Request, parsedBody: unknown): Promise<Response> {
  const server = serverFor(request);
  const transport = new WebStandardStreamableHTTPServerTransport({ enableJsonResponse: true });
  await server.connect(transport);
  return transport.handleRequest(request, { parsedBody }).finally(() => server.close());
}

export async function answerAssistant(
  sent: Request,
  message: Readonly<Record<string, unknown>>,
): Promise<Response> {
  if (!consoleHost().settings.mcp)
    throw new ApiError(
      'TURNED_OFF',
      'This console does not answer assistants. Add "mcp: true" to its configuration and restart it.',
    );
  const request = acceptingBoth(sent);
  const parsedBody = lenientMessage(message);
  if (await isLegacyRequest(request, parsedBody)) return answerLegacy(request, parsedBody);
  const handler = createMcpHandler(() => serverFor(request), { legacy: 'reject' });
  // Closing also ends a subscription, which would outlive the token and never report anything.
  return handler.fetch(request, { parsedBody }).finally(() => handler.close());
}
