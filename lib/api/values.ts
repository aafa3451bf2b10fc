import { z } from 'zod';

/** POST /zstd decompresses a value for a page, because browsers have no decoder for Zstandard. */
const base64 = z.base64().max(8 * 1_048_576);

export const zstdRequest = z.object({ data: base64 });
export const zstdResponse = z.object({ data: z.string() });
