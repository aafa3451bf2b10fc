import { route } from '@/lib/services/http';
import { ApiError } from '@/lib/api/errors';
import { zstdRequest, zstdResponse } from '@/lib/api/values';
import { unpackedBytesMax } from '@/lib/data/values/decoded-value';
import { parseOne, requireParsed } from '@/lib/services/core/parser-pool/parse';

export const POST = route({ auth: 'people', body: zstdRequest, reply: zstdResponse }, async ({ body }) => {
  const data = requireParsed(
    await parseOne('unpackZstd', null, Buffer.from(body.data, 'base64')),
    'the value',
  );
  if (data !== null) return { data };
  throw new ApiError(
    'BAD_REQUEST',
    `The value is not valid Zstandard data, or it decompresses to more than ${unpackedBytesMax} bytes.`,
  );
});
