import { z } from 'zod';

/** POST /api/mcp: one message of the Model Context Protocol. Its SDK checks the rest (docs/assistants.md). */
export const mcpMessage = z.looseObject({ jsonrpc: z.literal('2.0') });
