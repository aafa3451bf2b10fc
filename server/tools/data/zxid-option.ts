import { InvalidArgumentError } from 'commander';
import { parseZxid } from '@/lib/protocol/zxid';

/** The default of an option that limits the transactions. */
export const zxidMax = (1n << 63n) - 1n;

export function zxidOf(text: string): bigint {
  const zxid = parseZxid(text.startsWith('0x') ? text : `0x${text}`);
  if (zxid === null) throw new InvalidArgumentError('It must be a zxid in hexadecimal, such as 0x5000001a3.');
  return zxid;
}
