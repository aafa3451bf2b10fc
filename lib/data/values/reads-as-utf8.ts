import { isAscii } from 'node:buffer';
import { keepsAscii, type Encoding } from '@/lib/base/encodings';

/** Whether the declared encoding makes no difference to these bytes, so that the faster ways for UTF-8 apply. */
export const readsAsUtf8 = (bytes: Uint8Array, encoding: Encoding): boolean =>
  encoding === 'utf-8' || (keepsAscii(encoding) && isAscii(bytes));
