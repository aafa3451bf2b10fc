import 'server-only';
import type { Provenance, StatView } from '@/lib/api/common';
import { ApiError } from '@/lib/api/errors';
import type { Answered } from '@/lib/client/session-client';
import type { Stat } from '@/lib/protocol/data';
import { pathError } from '@/lib/protocol/path';
import { formatSessionId } from '@/lib/protocol/session-id';
import { formatZxid } from '@/lib/protocol/zxid';

export function statView(stat: Stat): StatView {
  return {
    czxid: formatZxid(stat.czxid),
    mzxid: formatZxid(stat.mzxid),
    pzxid: formatZxid(stat.pzxid),
    ctime: Number(stat.ctime),
    mtime: Number(stat.mtime),
    version: stat.version,
    cversion: stat.cversion,
    aversion: stat.aversion,
    ephemeralOwner: formatSessionId(stat.ephemeralOwner),
    dataLength: stat.dataLength,
    numChildren: stat.numChildren,
  };
}

export function provenanceOf(answered: Answered<unknown>): Provenance {
  return { member: answered.member, at: answered.at, zxid: formatZxid(answered.zxid) };
}

export function dataView(data: Uint8Array | null): string | null {
  return data === null ? null : Buffer.from(data.buffer, data.byteOffset, data.byteLength).toString('base64');
}

export function requirePath(path: string): void {
  const fault = pathError(path);
  if (fault !== null) throw new ApiError('BAD_PATH', `Not a path: ${fault}.`, { path });
}
