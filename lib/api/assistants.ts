import { z } from 'zod';

/** POST /api/mcp: one message of the Model Context Protocol. Its SDK checks the rest (docs/use/assistants.md). */
export const mcpMessage = z.looseObject(
  { jsonrpc: z.literal('2.0') },
  {
    error: ({ input }) =>
      Array.isArray(input) ? 'JSON-RPC batches are not supported; send one message' : undefined,
  },
);
