import { once } from 'node:events';
import {
  isJSONRPCRequest,
  ProtocolError,
  ProtocolErrorCode,
  StreamableHTTPClientTransport,
  type JSONRPCMessage,
} from '@modelcontextprotocol/client';
import { StdioServerTransport } from '@modelcontextprotocol/server/stdio';
import type { ApiErrorBody } from '@/lib/api/errors';
import { out, printError } from '@/lib/command/output';

/** Relays MCP messages between stdio and a console. The console implements the tools and all checks. */

/** Longer than any tool's timeout, and shorter than the clients'. */
const timeoutMs = 50_000;

interface RpcErrorBody {
  readonly error: { readonly code: number; readonly message: string; readonly data?: unknown };
}

async function refusalOf(response: Response): Promise<Error> {
  const body = (await response.json().catch(() => null)) as Partial<ApiErrorBody | RpcErrorBody> | null;
  const error = body?.error;
  // Clients choose another protocol revision by the error's code and data.
  if (typeof error?.code === 'number')
    return new ProtocolError(error.code, error.message, 'data' in error ? error.data : undefined);
  const message =
    error?.message ??
    `${response.url} answered with status ${response.status}. Check --url, and that a proxy lets tokens pass.`;
  return new Error(
    response.status === 401 ? `${message} Set ZOODECK_TOKEN to a token from "zoodeck token add".` : message,
  );
}

/** Does not follow redirects, so that the token is only sent to this URL. */
async function fetchFromConsole(url: string | URL, init?: RequestInit): Promise<Response> {
  const response = await fetch(url, {
    ...init,
    redirect: 'manual',
    signal: AbortSignal.timeout(timeoutMs),
  }).catch((error: Error) => {
    const why = (error.cause as Error | undefined)?.message || error.message;
    throw new Error(`The console at ${String(url)} does not answer (${why}). Start it, or correct --url.`);
  });
  if (response.ok || init?.method !== 'POST') return response;
  throw await refusalOf(response);
}

/** Resolves when the input has ended and all responses are written. Rejects if one cannot be written. */
export async function relay(endpoint: URL, token: string): Promise<void> {
  const headers: Record<string, string> = token === '' ? {} : { authorization: `Bearer ${token}` };
  const remote = new StreamableHTTPClientTransport(endpoint, {
    requestInit: { headers },
    fetch: fetchFromConsole,
  });
  const local = new StdioServerTransport();
  const output = Promise.withResolvers<never>();
  // The SDK's transport stops writing when the input ends, which would lose the last responses.
  const write = (message: JSONRPCMessage): void =>
    void out.deliver(`${JSON.stringify(message)}\n`).catch(output.reject);
  remote.onmessage = (message) => {
    const version = 'result' in message ? message.result['protocolVersion'] : undefined;
    if (typeof version === 'string') remote.setProtocolVersion(version);
    write(message);
  };
  local.onerror = () => printError('A line of the input is not a valid JSON-RPC message.');
  local.onmessage = (sent) => {
    remote.send(sent).catch((failure: Error) => {
      const { message } = failure;
      const { code, data } =
        failure instanceof ProtocolError
          ? failure
          : { code: ProtocolErrorCode.InternalError, data: undefined };
      printError(message);
      if (isJSONRPCRequest(sent)) write({ jsonrpc: '2.0', id: sent.id, error: { code, message, data } });
    });
  };
  await remote.start();
  await local.start();
  await Promise.race([output.promise, once(process, 'beforeExit')]);
}
