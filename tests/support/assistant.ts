import { Client } from '@modelcontextprotocol/sdk/client/index.js';
import type { Transport } from '@modelcontextprotocol/sdk/shared/transport.js';

/** The official MCP client, acting as an assistant. */

export interface Reported {
  readonly text: string;
  readonly isError: boolean;
  readonly next?: string;
  // oxlint-disable-next-line typescript/no-explicit-any -- each test knows the shape it asked for
  readonly data: any;
}

export interface Assistant {
  readonly client: Client;
  call(tool: string, input?: Record<string, unknown>): Promise<Reported>;
}

export async function assistantOn(transport: Transport): Promise<Assistant> {
  const client = new Client({ name: 'test', version: '1' });
  await client.connect(transport);
  return {
    client,
    async call(name, input = {}) {
      const { content, isError } = await client.callTool({ name, arguments: input });
      const [{ text }] = content as [{ text: string }];
      // The SDK itself rejects invalid arguments, in plain text.
      return { text, isError: isError === true, ...(text.startsWith('{') && JSON.parse(text)) };
    },
  };
}
